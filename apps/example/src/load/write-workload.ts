import type { OpenClient } from '../lanes/lane.ts';
import type { LaneName } from '../page/messages.ts';
import type { Workload } from './workload.ts';

/** Each operation sets a new key and logs the write for verification. */
export function writeWorkload(lane: LaneName, open: OpenClient): Workload {
  let writes = 0;
  return {
    kind: 'writes',
    ratePerSecond: 100,
    maxPending: 2000,
    start: async ({ writeLog }) => {
      const client = await open();
      const operate = async (): Promise<void> => {
        writes += 1;
        const value = String(writes);
        const key = `${lane}:${value}`;
        const log = (acknowledged: boolean): void =>
          writeLog.add({ key, value, acknowledged, at: Date.now() });
        await client.set(key, value).then(
          () => log(true),
          (error: unknown) => {
            log(false);
            throw error;
          },
        );
      };
      return { operate, close: () => client.close() };
    },
  };
}
