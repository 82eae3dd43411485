import { isDeepStrictEqual } from 'node:util';
import { SwitchmasterError } from '../../errors.ts';
import { setFields, type Applied, type Setting } from './applied.ts';

/** A setting that an option or a variable asks for. */
export interface Wanted {
  readonly setting: Setting;
  /** A falsy value asks for nothing, `true` for any value, and an object for its fields. */
  readonly value: unknown;
  /** The option or the variable. The error never shows the value. */
  readonly writtenAs: string;
  /** Sentences that say what to write instead. */
  readonly fix: string;
}

export function wantedOption(name: string, setting: Setting, value: unknown, fix: string): Wanted {
  return { setting, value, writtenAs: quoted(name), fix };
}

/** @throws SwitchmasterError `INVALID_OPTION`, naming all that is wanted and not applied. It ends with `otherwise`. */
export function refuseUnapplied(wanted: readonly Wanted[], applied: Applied, ...otherwise: string[]): void {
  const namesByFix = new Map<string, Set<string>>();
  for (const { setting, value, writtenAs, fix } of wanted) {
    const isUnused = applied.standalone === true && setting.startsWith('sentinel.');
    if (value && !isUnused && !isApplied(setting, value, applied))
      namesByFix.getOrInsert(fix, new Set()).add(writtenAs);
  }
  const refusals = [...namesByFix].map(([fix, names]) => refusal([...names], fix));
  if (refusals.length > 0)
    throw new SwitchmasterError('INVALID_OPTION', [...refusals, ...otherwise].join(' '));
}

/** Refuses options that are never applied in their place. Does nothing if there are none. */
export function refuseOptions(names: readonly string[], fix: string): void {
  if (names.length > 0) throw new SwitchmasterError('INVALID_OPTION', refusal(names.map(quoted), fix));
}

export function isApplied(setting: Setting, value: unknown, applied: Applied): boolean {
  if (setting === 'database' && applied.database === 'any') return true;
  const fieldOf = (group: unknown, key: string): unknown => Reflect.get(Object(group) as object, key);
  const path = setting.split('.');
  return includes(path.reduce(fieldOf, applied), value, path.at(-1));
}

function includes(applied: unknown, wanted: unknown, key?: string): boolean {
  if (wanted === true) return Boolean(applied);
  if (!isGroup(applied) || !isGroup(wanted)) return isDeepStrictEqual(applied, wanted);
  const fields = Object.entries(setFields(wanted));
  // A further TLS option, such as `rejectUnauthorized: false`, can undo those that are wanted.
  if (key === 'tls' && fields.length > 0) return isDeepStrictEqual(applied, wanted);
  return fields.every(([name, value]) => includes(Reflect.get(applied, name), value, name));
}

export function isGroup(value: unknown): value is object {
  return Object.prototype.toString.call(value) === '[object Object]';
}

const quoted = (name: string): string => `\`${name}\``;

export function refusal(names: readonly string[], fix: string): string {
  return `${names.join(', ')} cannot be applied. ${fix}`;
}
