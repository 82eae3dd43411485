// The error or warning for a resolver option among a client's options.

import { hasBrand, resolverBrand, resolverOrigins } from '../../cross-copy.ts';
import { isSentinelSet } from '../../sentinels/types.ts';
import { resolverNames, setOnlyNames } from '../names.ts';
import type { Deployment } from '../types.ts';
import { warnIgnoredOnce } from '../warnings.ts';
import { appliedBy, setFields, type Applied, type Setting } from './applied.ts';
import { isApplied, isGroup, refuseUnapplied, wantedOption, type Wanted } from './refuse.ts';
import { wantedByUrl } from './wanted-by-url.ts';

/** A place where a user may write resolver options, although they are not applied there. */
interface Placement {
  /** The names that have an effect in this place, as options of the library or of the adapter. */
  readonly own?: readonly string[];
  /** The sentence that says where an option belongs. The default depends on how the resolver was created. */
  readonly fix?: (name: string) => string;
}

/** The names of the resolver options that are set in `options`. */
export function resolverNamesIn(options: object | null | undefined): string[] {
  return resolverNames.filter((name) => (Reflect.get(Object(options) as object, name) ?? '') !== '');
}

/**
 * Checks each resolver option in `options`, unless the resolver of `source` has the same value. Warns if ignoring it can do
 * no harm.
 *
 * @throws SwitchmasterError `INVALID_OPTION` for any other.
 */
export function checkResolverOptions(
  options: object | null | undefined,
  source: Deployment | object,
  { own = [], fix = (name) => fixFor(source, name) }: Placement = {},
): void {
  const names = resolverNamesIn(options).filter((name) => !own.includes(name)) as Setting[];
  if (!options || names.length === 0) return;
  const applied = withClientValues(appliedBy(source), options);
  const unapplied = names
    .map((setting): Wanted => {
      const advice = setting === 'commandTimeoutMs' ? timeoutFix : fix(setting);
      const reason = `It is an option of the resolver, not of the client. ${advice}`;
      return wantedOption(setting, setting, Reflect.get(options, setting), reason);
    })
    .filter(({ setting, value }) => !isApplied(setting, value, applied));
  refuseUnapplied(unapplied.flatMap(protectionIn), applied);
  for (const one of unapplied) warnIgnoredOnce(`${one.writtenAs} is ignored. ${one.fix}`);
}

const addressNames = new Set(['url', 'sentinels', 'nodes']);

/** An application may use the same names for other values, and pass its whole configuration to a client. */
const asksForProtection: Partial<Record<Setting, (value: unknown) => boolean>> = {
  mapAddress: (value) => typeof value === 'function' || isGroup(value),
  prefer: (value) => typeof value === 'function',
  guard: (value) => value === true || isGroup(value),
  hold: isGroup,
  switchOn: (value) => value === 'announcement',
  onMinority: (value) => value === 'hold',
  // Without it, durable writes would fail or wait.
  singleNode: (value) => value === true,
};

/** The parts of an option that ask for TLS, credentials, a database, a route, a protection against lost writes or `singleNode`. */
function protectionIn(option: Wanted): Wanted[] {
  const { setting, value } = option;
  if (addressNames.has(setting)) return [value].flat().flatMap((url) => wantedByUrl(url, option));
  if (setting !== 'node' && setting !== 'sentinel')
    return asksForProtection[setting]?.(value) ? [option] : [];
  return (['tls', 'username', 'password', 'credentials'] as const).map((key) => ({
    ...option,
    setting: `${setting}.${key}`,
    value: Reflect.get(Object(value) as object, key) as unknown,
  }));
}

/** A client's own credentials and database take precedence over those of its resolver. */
function withClientValues(applied: Applied, options: object): Applied {
  const { username, password, db, database, databaseId } = options as Readonly<Record<string, unknown>>;
  const node = { username: 'default', ...applied.node, ...setFields({ username, password }) };
  return { ...applied, node, database: Number(db ?? database ?? databaseId ?? applied.database) };
}

/** Moved to the resolver, a value that is meant for commands would delay the detection of a dead connection. */
const timeoutFix =
  "To limit how long a command waits, set ioredis' `commandTimeout`, node-redis' `commandOptions.timeout` or GLIDE's `requestTimeout`.";

function fixFor(source: Deployment | object, name: string): string {
  if (addressNames.has(name)) return 'Remove it, or pass it to the resolver, which supplies the address.';
  if (isSentinelSet(appliedBy(source).sentinels) && setOnlyNames.some((one) => one === name))
    return 'Move it to createSentinelSet().';
  if (typeof source === 'string')
    return `Move it to the first argument, and write { url, ${name} } there instead of the URL.`;
  return hasBrand(source, resolverBrand)
    ? `Move it to ${resolverOrigins.get(source)?.place ?? 'createResolver()'}.`
    : "Move it to the first argument, which has the resolver's options.";
}
