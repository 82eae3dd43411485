import { isSwitchmasterError, SwitchmasterError } from '@switchmaster/core';
import { patternOf } from '../layout/keys.ts';
import type { Layout } from '../layout/layout.ts';
import type { KeyPrefixes } from './key-prefix.ts';
import type { RequestQueue } from './request-queue.ts';

export interface ScanOptions {
  readonly queue: Pick<RequestQueue, 'request' | 'generation'>;
  readonly layout: Layout;
  readonly prefixes: KeyPrefixes;
  readonly timeoutMs: number;
}

/** The batch size of `SCAN` and `UNLINK`, small enough not to block other clients. */
export const maxKeysPerCommand = 500;

/** One failover can interrupt a scan several times, because the resolver and the client each report it. */
const maxScanAttempts = 5;

/**
 * Yields the cache's string keys that match `prefix` followed by `glob`, a page at a time. Keys can repeat.
 *
 * @param nextOptions Called for each page.
 * @throws SwitchmasterError `SCAN_INTERRUPTED` after the last page, if the pages may have come from different servers.
 */
export async function* scan(
  { prefix, glob }: { readonly prefix: string; readonly glob?: string | undefined },
  nextOptions: () => ScanOptions,
): AsyncGenerator<readonly string[], void> {
  const generations = new Set<object>();
  let cursor = '0';
  do {
    const { queue, layout, prefixes, timeoutMs } = nextOptions();
    const pattern = patternOf(prefixes.ofClient + prefix, glob);
    const args = ['SCAN', cursor, 'MATCH', pattern, 'COUNT', String(maxKeysPerCommand), 'TYPE', 'string'];
    const [next, keys] = (await queue.request(args, timeoutMs)) as [unknown, unknown[]];
    generations.add(queue.generation);
    cursor = String(next);
    // Strip the client's prefix, because the client adds it again to later commands.
    const names = keys.map((key) => String(key).slice(prefixes.ofClient.length));
    const owned = names.filter((name) => layout.owns(name.slice(prefix.length)));
    if (owned.length > 0) yield owned;
  } while (cursor !== '0');
  if (generations.size > 1) throw interruptedError();
}

export function mayRestart(error: unknown, attempt: number): boolean {
  return isSwitchmasterError(error) && error.code === 'SCAN_INTERRUPTED' && attempt < maxScanAttempts;
}

/** Runs an operation again if its scan was interrupted. */
export async function restartIfInterrupted(operation: () => Promise<void>): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await operation();
    } catch (error) {
      if (!mayRestart(error, attempt)) throw error;
    }
  }
}

export function interruptedError(): SwitchmasterError {
  return new SwitchmasterError('SCAN_INTERRUPTED', 'The connection to Redis changed during SCAN. Try again.');
}
