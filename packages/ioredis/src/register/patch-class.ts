import { formatAddress, type ResolverOptions } from '@switchmaster/core';
import type { ResolverLease } from '@switchmaster/core/adapter';
import {
  checkResolverOptions,
  debug,
  defaultCommandTimeoutMs,
  hookOptionNames,
  needsHook,
  pickHookOptions,
  renameOptionsInError,
  warnIgnoredOnce,
} from '@switchmaster/core/internal';
import { hookConstructor } from '../constructor-hook.ts';
import type { Client, RedisClass } from '../internals.ts';
import { roleOf } from '../options.ts';
import { libraryNames, optionNames, resolverOptions, sentinelAddresses } from '../sentinel-options.ts';
import { checkHookedClient, checkUnhookedClient } from '../wanted.ts';
import { sourceFor } from './leases.ts';
import { SentinelConnector, type SentinelClientOptions } from './sentinel-connector.ts';

/** A client whose constructor has parsed the options, and not yet used them. */
interface ConstructingClient extends Client {
  readonly options: SentinelClientOptions & { Connector?: unknown };
}

export type Log = (line: string) => void;

/**
 * Marks a patched class, for all copies of this package. The property is `true` once a client has been created from the
 * class.
 */
const patched: unique symbol = Symbol.for('switchmaster.patched');

/** Whether a class was patched, and no client was created from it since. */
export function isUnused({ prototype }: RedisClass): boolean {
  return Reflect.get(prototype, patched) === false;
}

/** Makes every later client of the class follow the master, if it has the option `sentinels`. */
export function patchClass(Class: RedisClass, library: string, log: Log): void {
  const { prototype } = Class;
  if (patched in prototype) return;
  const { parseOptions } = prototype;
  hookConstructor(Class);
  Object.assign(prototype, {
    [patched]: false,
    parseOptions(this: ConstructingClient, ...args: unknown[]): void {
      Reflect.set(prototype, patched, true);
      parseOptions.apply(this, args);
      replaceConnector(this, args, library, log);
    },
  });
}

const placement = {
  // `checkHookedClient()` checks `url`, without a warning.
  own: [...libraryNames, ...hookOptionNames, 'url'],
  fix: (): string =>
    'The preload hook does not take it. Use createRedis(), and pass it in the first argument.',
};

function replaceConnector(
  client: ConstructingClient,
  args: readonly unknown[],
  library: string,
  log: Log,
): void {
  const { options } = client;
  // A duplicate inherits the connector, but may have other options.
  if (options.Connector === SentinelConnector) delete options.Connector;
  if (options.Connector) return debug?.(`hook: leave a client of ${library} alone: it has a \`Connector\``);
  if (!options.sentinels) {
    checkUnhookedClient(options);
    return debug?.(`hook: leave a client of ${library} alone: it has no \`sentinels\``);
  }
  checkHookedClient(options, args);
  const translation = translate(options);
  if ('error' in translation && needsHook(options)) throw translation.error;
  checkResolverOptions(options, 'error' in translation ? { sentinels: [] } : translation.resolver, placement);
  if ('error' in translation) {
    const { message } = translation.error;
    debug?.(`hook: leave a client of ${library} alone: ${message}`);
    return log(`${library} keeps its own Sentinel support for '${options.name}': ${message}`);
  }
  const { lease, nodes } = translation;
  const sentinels = sentinelAddresses(options).map(formatAddress).join(', ');
  warnOfSentinelTimeout(options);
  options.Connector = SentinelConnector;
  // The lease is normally released when a connection ends. This covers a client that ends without ever connecting.
  client.on('end', () => lease.release(client));
  debug?.(`hook: adopt a client of ${library} for ${nodes} '${lease.name}'`);
  log(`${library} follows ${nodes} '${lease.name}', sentinels ${sentinels}`);
}

type Translation =
  | { readonly lease: ResolverLease; readonly resolver: ResolverOptions; readonly nodes: string }
  | { readonly error: Error };

/** ioredis accepts some options that a resolver does not. */
function translate(options: SentinelClientOptions): Translation {
  try {
    const nodes = roleOf(options.role) === 'master' ? 'the master' : 'the replicas of';
    return { lease: sourceFor(options).lease, resolver: resolverOptions(options), nodes };
  } catch (error) {
    return { error: renameOptionsInError(error as Error, optionNames) };
  }
}

/** A shorter timeout needs no warning, because the resolver queries all sentinels at once. */
function warnOfSentinelTimeout(options: SentinelClientOptions): void {
  const { commandTimeoutMs = defaultCommandTimeoutMs } = pickHookOptions(options);
  if ((options.sentinelCommandTimeout ?? 0) > commandTimeoutMs)
    warnIgnoredOnce(
      `\`sentinelCommandTimeout\` is ignored, and sentinels must reply within ${commandTimeoutMs} ms. ` +
        'If they need longer, set the environment variable `SWITCHMASTER_TIMEOUT_MS`.',
    );
}
