// Applications invalidate by listing keys and deleting them. So a listing is either complete, or reported as incomplete.

import { Failure } from '../breaker/failure.ts';
import { restartIfInterrupted, scan, type ScanOptions } from '../redis/scan.ts';
import type { EntriesOptions } from './common.ts';
import type { EntryReader } from './reader.ts';

interface Source {
  readonly entries: EntriesOptions;
  readonly reader: EntryReader;
}

/** Lists the keys that match `prefix` followed by `glob`, without the prefix. */
export async function listKeys({ entries }: Source, prefix: string, glob: string): Promise<string[]> {
  const { connection, errors, journal } = entries;
  const keys = new Set<string>();
  const collect = async (): Promise<void> => {
    for await (const names of scan({ prefix, glob }, () => scanOptionsOf(entries))) {
      const areInvalid = await Promise.all(names.map(async (name) => await journal.isInvalid(name)));
      for (const [at, name] of names.entries()) if (!areInvalid[at]) keys.add(name.slice(prefix.length));
    }
  };
  try {
    await connection.track(() => restartIfInterrupted(collect));
  } catch (error) {
    errors.reportIncompleteListing(new Failure('SCAN', error));
  }
  return [...keys];
}

/**
 * Yields the entries under `prefix`. An interrupted scan is not restarted, because the caller would process entries twice.
 *
 * @param source Called for each step, because the store may disconnect while the caller processes an entry.
 */
export async function* listEntries(
  source: () => Source,
  prefix: string,
): AsyncGenerator<[string, string], void> {
  let firstFailure: Failure | undefined;
  const onFailure = (failure: Failure): void => void (firstFailure ??= failure);
  try {
    for await (const names of scan({ prefix }, () => scanOptionsOf(source().entries))) {
      const values = await source().reader.readMany(names, onFailure);
      for (const [at, name] of names.entries()) {
        const value = values[at];
        if (value !== undefined) yield [name.slice(prefix.length), value];
      }
    }
  } catch (error) {
    onFailure(new Failure('SCAN', error));
  } finally {
    if (firstFailure) source().entries.errors.reportIncompleteListing(firstFailure);
  }
}

function scanOptionsOf({ connection, layout, prefixes, readTimeoutMs }: EntriesOptions): ScanOptions {
  const { queue } = connection;
  const trackedQueue: ScanOptions['queue'] = {
    get generation() {
      return queue.generation;
    },
    request: (command, timeoutMs) => connection.track(() => queue.request(command, timeoutMs)),
  };
  return { queue: trackedQueue, layout, prefixes, timeoutMs: readTimeoutMs };
}
