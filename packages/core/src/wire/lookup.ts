import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import type { LookupFunction } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { deadline, nextTick, now } from '../clock.ts';
import { messageOf } from '../errors.ts';
import { enqueueLookup } from './lookup-queue.ts';

/*
 * `dns.lookup()` occupies a thread of libuv's pool and cannot be cancelled. Starting one per connection attempt would
 * block the application's own lookups during a DNS outage, so attempts share one lookup per host name, and
 * `lookup-queue.ts` limits how many names are looked up at a time.
 */

/** How long one connection attempt waits for DNS, in addition to `connectTimeoutMs`. */
const lookupTimeoutMs = 5000;

/** A custom `lookup` function may never call back. After this time, it is called again. */
const abandonCustomAfterMs = 30_000;

type Result = { readonly addresses: readonly LookupAddress[] } | { readonly error: Error };

/** `startedAt` precedes the call if that has joined a running lookup. */
type LookupResult = Result & { readonly startedAt: number };

interface Lookup {
  readonly startedAt: number;
  readonly waiters: Set<(result: Result) => void>;
  /** Set if an attempt timed out. The next attempt then gets the result, so that even slower DNS still works. */
  hasTimedOut: boolean;
  late?: { readonly result: Result; readonly at: number };
}

const systemLookups = new Map<string, Lookup>();
const customLookups = new WeakMap<LookupFunction, Map<string, Lookup>>();

/** Resolves `host` with the `lookup` option or the system resolver. Returns a function that stops waiting. */
export function lookupHost(
  host: string,
  options: LookupOptions,
  custom: LookupFunction | undefined,
  onResult: (result: LookupResult) => void,
): () => void {
  const lookups = lookupsOf(custom);
  const key = keyOf(host, options.family);
  const existing = lookups.get(key);
  const isNew = existing === undefined || isExpired(existing, custom !== undefined);
  const lookup: Lookup = isNew ? { startedAt: now(), waiters: new Set(), hasTimedOut: false } : existing;
  const stopWaiting = (): void => {
    cancelTimeout();
    lookup.waiters.delete(waiter);
  };
  const waiter = (result: Result): void => {
    stopWaiting();
    onResult({ ...result, startedAt: lookup.startedAt });
  };
  const cancelTimeout = deadline(lookupTimeoutMs, () => {
    lookup.hasTimedOut = true;
    waiter({ error: new LookupTimeoutError(host) });
  });
  const finish = (result: Result): void => {
    const isUnclaimed = lookup.hasTimedOut && lookup.waiters.size === 0 && 'addresses' in result;
    if (isUnclaimed) lookup.late ??= { result, at: now() };
    else if (lookups.get(key) === lookup) lookups.delete(key);
    for (const one of [...lookup.waiters]) one(result);
  };
  lookup.waiters.add(waiter);
  lookups.set(key, lookup);
  const finishSoon = (result: Result): void => nextTick(() => finish(result));
  const startInTurn = (done: (hasFailed?: boolean) => void): void => {
    if (lookup.waiters.size === 0) {
      lookups.delete(key);
      return done();
    }
    start(host, options, dns.lookup, (result) => {
      finishSoon(result);
      done('error' in result);
    });
  };
  if (lookup.late) finishSoon(lookup.late.result);
  else if (isNew && custom) start(host, options, custom, finishSoon);
  else if (isNew) enqueueLookup({ host, start: startInTurn });
  return stopWaiting;
}

interface HostOptions {
  readonly family?: 4 | 6 | undefined;
  readonly lookup: LookupFunction | undefined;
  readonly tls: ConnectionOptions | undefined;
}

/** Like {@link lookupHost}, with the `lookup` function that a connection to this server would use. */
export function lookUpUntil(
  signal: AbortSignal,
  host: string,
  { family, lookup, tls }: HostOptions,
): Promise<LookupResult> {
  const cancelled = (): LookupResult => ({ error: new Error('it is no longer used'), startedAt: now() });
  if (signal.aborted) return Promise.resolve(cancelled());
  return new Promise((resolve) => {
    const onAbort = (): void => finish(cancelled());
    const finish = (result: LookupResult): void => {
      stopWaiting();
      signal.removeEventListener('abort', onAbort);
      resolve(result);
    };
    const stopWaiting = lookupHost(host, family ? { family } : {}, tls?.lookup ?? lookup, finish);
    signal.addEventListener('abort', onAbort);
  });
}

/** Whether {@link lookUpUntil} would join a lookup that has already timed out, and still has no result. */
export function isLookupHung(host: string, { family, lookup, tls }: HostOptions): boolean {
  const custom = tls?.lookup ?? lookup;
  const running = lookupsOf(custom).get(keyOf(host, family));
  return running?.hasTimedOut === true && !running.late && !isExpired(running, custom !== undefined);
}

export class LookupError extends Error {}

export class LookupTimeoutError extends LookupError {
  constructor(host: string) {
    super(`DNS lookup of ${host} timed out after ${lookupTimeoutMs} ms`);
  }
}

/** Whether DNS has replied that the name has no address. Any other failure may be temporary. */
export function isNotFound({ code }: NodeJS.ErrnoException): boolean {
  return code === 'ENOTFOUND' || code === 'ENODATA';
}

function keyOf(host: string, family: LookupOptions['family'] = 0): string {
  return `${host} ${family}`;
}

function lookupsOf(custom: LookupFunction | undefined): Map<string, Lookup> {
  if (custom === undefined) return systemLookups;
  return customLookups.getOrInsertComputed(custom, () => new Map<string, Lookup>());
}

function isExpired({ startedAt, late }: Lookup, isCustom: boolean): boolean {
  if (late) return now() - late.at > lookupTimeoutMs;
  return isCustom && now() - startedAt > abandonCustomAfterMs;
}

function start(
  host: string,
  options: LookupOptions,
  lookup: LookupFunction,
  done: (result: Result) => void,
): void {
  const fail = (cause: unknown): void => {
    const message = `DNS lookup of ${host} failed: ${messageOf(cause)}`;
    const { code } = Object(cause) as NodeJS.ErrnoException;
    // The code of a `DOMException` is a number.
    const fields = typeof code === 'string' ? { code } : {};
    done({ error: Object.assign(new LookupError(message, { cause }), fields) });
  };
  try {
    lookup(host, { ...options, all: true }, (error, found, family = 4) => {
      if (error) fail(error);
      else if (found.length === 0) fail(Object.assign(new Error('no addresses found'), { code: 'ENODATA' }));
      // A custom function may ignore `all` and return a single address.
      else done({ addresses: typeof found === 'string' ? [{ address: found, family }] : found });
    });
  } catch (error) {
    fail(error);
  }
}
