import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import type { LookupFunction } from 'node:net';
import { deadline, nextTick, now } from '../clock.ts';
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
  onResult: (result: Result) => void,
): () => void {
  const lookups = lookupsOf(custom);
  const key = `${host} ${options.family ?? 0}`;
  const existing = lookups.get(key);
  const isNew = existing === undefined || isExpired(existing, custom !== undefined);
  const lookup: Lookup = isNew ? { startedAt: now(), waiters: new Set(), hasTimedOut: false } : existing;
  const stopWaiting = (): void => {
    cancelTimeout();
    lookup.waiters.delete(waiter);
  };
  const waiter = (result: Result): void => {
    stopWaiting();
    onResult(result);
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

export class LookupTimeoutError extends Error {
  constructor(host: string) {
    super(`DNS lookup of ${host} timed out after ${lookupTimeoutMs} ms`);
  }
}

function lookupsOf(custom: LookupFunction | undefined): Map<string, Lookup> {
  if (custom === undefined) return systemLookups;
  const lookups = customLookups.get(custom) ?? new Map<string, Lookup>();
  customLookups.set(custom, lookups);
  return lookups;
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
    const message = `DNS lookup of ${host} failed: ${cause instanceof Error ? cause.message : String(cause)}`;
    const { code } = Object(cause) as NodeJS.ErrnoException;
    done({ error: Object.assign(new Error(message, { cause }), { code }) });
  };
  try {
    lookup(host, { ...options, all: true }, (error, found, family = 4) => {
      if (error) fail(error);
      else if (found.length === 0) fail('no addresses found');
      // A custom function may ignore `all` and return a single address.
      else done({ addresses: typeof found === 'string' ? [{ address: found, family }] : found });
    });
  } catch (error) {
    fail(error);
  }
}
