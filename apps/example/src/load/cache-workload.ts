import type { Quote } from '../features/quotes/quotes.service.ts';
import type { CacheSets } from './cache-sets.ts';
import type { WorkloadContext, Workload } from './workload.ts';

/** One cached resource. Operations on it never overlap, so its expected version is always known. */
interface Item {
  readonly path: string;
  visits: number;
  /** The version of the latest acknowledged update. */
  version: number;
}

const items = 100;
/** How often each item is read after an update. */
const readsPerUpdate = 9;
/** Generous, because this process also serves the requests and may be busy. */
const timeoutMs = 30_000;

/**
 * Reads and updates the cached endpoint over HTTP. A read that returns an outdated version after an
 * acknowledged update counts as lost, because the update's cache invalidation did not survive. Each
 * operation also stores a new key, because a dropped `set()` of the endpoint would only look like a miss.
 *
 * @param baseUrl Called when the workload starts, because the port is not known earlier.
 */
export function cacheWorkload(baseUrl: () => string, sets: Pick<CacheSets, 'add' | 'verify'>): Workload {
  return {
    kind: 'cache',
    ratePerSecond: 100,
    maxPending: items,
    start: async (recorder) => {
      const url = baseUrl();
      const idle = await Promise.all(
        Array.from({ length: items }, async (_, i): Promise<Item> => {
          const path = `/quotes/${i}`;
          return { path, visits: i, version: (await update(url + path)).version };
        }),
      );
      const visit = async (): Promise<void> => {
        const item = idle.shift();
        if (!item) throw new Error('More concurrent operations than items.');
        try {
          item.visits += 1;
          if (item.visits % (readsPerUpdate + 1) === 0)
            item.version = (await update(url + item.path)).version;
          else await read(url, item, recorder);
        } finally {
          idle.push(item);
        }
      };
      const operate = async (): Promise<void> => {
        // Both must end first, or the next operation could find no idle item.
        const results = await Promise.allSettled([visit(), sets.add(recorder.writeLog)]);
        for (const result of results) if (result.status === 'rejected') throw result.reason;
      };
      return { operate, close: () => {} };
    },
    verify: (writes, master) => sets.verify(writes, master),
  };
}

async function update(url: string): Promise<Quote> {
  return (await (await request(url, 'PUT')).json()) as Quote;
}

async function read(url: string, item: Item, { count }: WorkloadContext): Promise<void> {
  const response = await request(url + item.path);
  const { version } = (await response.json()) as Quote;
  count(response.headers.get('x-cache') === 'HIT' ? 'hits' : 'misses');
  if (version < item.version) count('lost');
}

async function request(url: string, method = 'GET'): Promise<Response> {
  const response = await fetch(url, { method, signal: AbortSignal.timeout(timeoutMs) });
  if (response.ok) return response;
  throw new Error(`${method} ${url} returned ${response.status}`);
}
