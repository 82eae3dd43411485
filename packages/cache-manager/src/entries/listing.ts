// Applications invalidate by listing keys and deleting them. So a listing is either complete, or rejects.

import { Failure } from '../redis/failure.ts';
import { mayRestart, restartIfInterrupted, scan, type ScanOptions } from '../redis/scan.ts';
import type { EntriesOptions } from './common.ts';
import type { EntryReader } from './reader.ts';

interface Source {
  readonly entries: EntriesOptions;
  readonly reader: EntryReader;
}

/** An iterator that has yielded more entries cannot start over, because it no longer remembers which. */
const maxRememberedKeys = 100_000;

/** Lists the keys that match `prefix` followed by `glob`, without the prefix. */
export async function listKeys({ entries }: Source, prefix: string, glob: string): Promise<string[]> {
  const { sender, errors, journal } = entries;
  const keys = new Set<string>();
  const collect = async (): Promise<void> => {
    for await (const names of scan({ prefix, glob }, () => scanOptionsOf(entries))) {
      const areInvalid = await Promise.all(names.map(async (name) => await journal.stale.includes(name)));
      for (const [at, name] of names.entries()) if (!areInvalid[at]) keys.add(name.slice(prefix.length));
    }
  };
  try {
    await sender.track(() => restartIfInterrupted(collect));
  } catch (error) {
    errors.rejectListing(new Failure('SCAN', error));
  }
  return [...keys];
}

/**
 * Yields the entries under `prefix`. If the master changes, it scans again for those that it has not yielded.
 *
 * @param source Called for each step, because the store may disconnect while the caller processes an entry.
 */
export async function* listEntries(
  source: () => Source,
  prefix: string,
): AsyncGenerator<[string, string], void> {
  const yielded = new Set<string>();
  for (let attempt = 1; ; attempt++) {
    try {
      return yield* scanEntries(source, prefix, yielded);
    } catch (error) {
      if (!mayRestart(error, attempt) || yielded.size > maxRememberedKeys)
        source().entries.errors.rejectListing(new Failure('SCAN', error));
    }
  }
}

async function* scanEntries(
  source: () => Source,
  prefix: string,
  yielded: Set<string>,
): AsyncGenerator<[string, string], void> {
  for await (const page of scan({ prefix }, () => scanOptionsOf(source().entries))) {
    const names = page.filter((name) => !yielded.has(name));
    const values = await readAll(source(), names);
    for (const [at, name] of names.entries()) {
      const value = values[at];
      if (value === undefined) continue;
      if (yielded.size <= maxRememberedKeys) yielded.add(name);
      yield [name.slice(prefix.length), value];
    }
  }
}

async function readAll({ entries, reader }: Source, names: string[]): Promise<(string | undefined)[]> {
  return (await reader.lookUp(names, entries.readTimeoutMs)).map((result) => {
    reader.count(result);
    if (result instanceof Failure) throw entries.errors.explain(result.toError());
    return result;
  });
}

function scanOptionsOf({ link, sender, layout, prefixes, readTimeoutMs }: EntriesOptions): ScanOptions {
  const { queue } = link;
  const trackedQueue: ScanOptions['queue'] = {
    get generation() {
      return queue.generation;
    },
    request: (command, timeoutMs) => sender.track(() => queue.request(command, timeoutMs)),
  };
  return { queue: trackedQueue, layout, prefixes, timeoutMs: readTimeoutMs };
}
