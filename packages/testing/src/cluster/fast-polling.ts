import type { ClusterSentinel } from './member.ts';
import { toList, toText } from '../wire/resp.ts';

/** Temporarily makes sentinels poll the nodes every 100 ms, instead of every ten seconds. */
export class FastPolling {
  #last: Promise<unknown> = Promise.resolve();

  /**
   * Runs one task at a time. An overlapping task would mistake the short period for the original one, and restore it.
   */
  during<T>(sentinels: readonly ClusterSentinel[], work: () => Promise<T>): Promise<T> {
    const result = this.#last.then(() => withFastPolling(sentinels, work));
    this.#last = result.catch(() => {});
    return result;
  }
}

async function withFastPolling<T>(sentinels: readonly ClusterSentinel[], work: () => Promise<T>): Promise<T> {
  const restore = await Promise.all(sentinels.map(speedUp));
  try {
    return await work();
  } finally {
    await Promise.all(restore.map((undo) => undo()));
  }
}

const period = 'INFO-PERIOD';

/** Returns a function that restores the period. Ignores a sentinel that is down, or too old for `SENTINEL DEBUG`. */
async function speedUp(sentinel: ClusterSentinel): Promise<() => Promise<void>> {
  try {
    const settings = toList(await sentinel.command('SENTINEL', 'DEBUG')).map(toText);
    const before = settings[settings.indexOf(period) + 1] ?? '';
    await sentinel.command('SENTINEL', 'DEBUG', period, 100);
    return async () => {
      await sentinel.command('SENTINEL', 'DEBUG', period, before).catch(() => {});
    };
  } catch {
    return async () => {};
  }
}
