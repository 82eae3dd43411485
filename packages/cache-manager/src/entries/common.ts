import type { ProtectedConnection } from '../breaker/protected-connection.ts';
import type { Journal } from '../journal/journal.ts';
import type { Layout } from '../layout/layout.ts';
import type { Memory } from '../memory.ts';

export interface EntriesOptions {
  readonly connection: ProtectedConnection;
  readonly journal: Journal;
  readonly layout: Layout;
  readonly memory: Memory | undefined;
  readonly readTimeoutMs: number;
  readonly writeTimeoutMs: number;
  readonly clearTimeoutMs: number;
}

/** Runs all batches at once, and returns their results in order. */
export async function inBatches<T, Result>(
  items: readonly T[],
  size: number,
  run: (batch: T[]) => Promise<Result[]>,
): Promise<Result[]> {
  const batches: Promise<Result[]>[] = [];
  for (let at = 0; at < items.length; at += size) batches.push(run(items.slice(at, at + size)));
  return (await Promise.all(batches)).flat();
}
