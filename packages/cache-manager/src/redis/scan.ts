import { isInRange, type StaleRange } from '../journal/journal.ts';
import { patternOf } from '../layout/keys.ts';
import type { Layout } from '../layout/layout.ts';
import type { RequestQueue } from './request-queue.ts';

export interface ScanOptions {
  readonly queue: Pick<RequestQueue, 'request' | 'keyPrefix' | 'generation'>;
  readonly layout: Layout;
  readonly timeoutMs: number;
}

/** The batch size of `SCAN` and `UNLINK`, small enough not to block other clients. */
export const maxKeysPerCommand = 500;

/** Yields the cache's string keys that match `prefix` followed by `glob`, a page at a time. Keys can repeat. */
export async function* scan(
  prefix: string,
  { queue, layout, timeoutMs }: ScanOptions,
  glob?: string,
): AsyncGenerator<readonly string[], void> {
  const pattern = patternOf(queue.keyPrefix + prefix, glob);
  let cursor = '0';
  do {
    const args = ['SCAN', cursor, 'MATCH', pattern, 'COUNT', String(maxKeysPerCommand), 'TYPE', 'string'];
    const [next, keys] = (await queue.request(args, timeoutMs)) as [unknown, unknown[]];
    cursor = String(next);
    // Strip the client's prefix, because the client adds it again to later commands.
    const names = keys.map((key) => String(key).slice(queue.keyPrefix.length));
    const owned = names.filter((name) => layout.owns(name));
    if (owned.length > 0) yield owned;
  } while (cursor !== '0');
}

/** Deletes the cache's keys in a range, in batches. Starts over if the master changed in the meantime. */
export async function clear(range: StaleRange, options: ScanOptions): Promise<void> {
  const { queue, timeoutMs } = options;
  let generation: object;
  do {
    ({ generation } = queue);
    for await (const page of scan(range.prefix, options)) {
      const keys = page.filter((key) => isInRange(key, range));
      if (keys.length > 0) await queue.request(['UNLINK', ...keys], timeoutMs);
    }
  } while (generation !== queue.generation);
}
