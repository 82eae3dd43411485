import type { OpenClient } from '../lanes/lane.ts';
import type { LaneName } from '../page/messages.ts';
import type { MasterConnection, Workload } from './workload.ts';
import type { LoggedWrite } from './write-log.ts';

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
        const startedAt = Date.now();
        const log = (acknowledged: boolean): void =>
          writeLog.add({ key, value, acknowledged, startedAt, at: Date.now() });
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
    verify: async (logged, master) => {
      const values = await takeValues(logged, master);
      return logged.map(({ value }, i) => values[i] === value);
    },
  };
}

/** Reads the keys of the writes, and deletes them to keep memory use constant. A missing value is `null`. */
export async function takeValues(
  writes: readonly LoggedWrite[],
  master: MasterConnection,
): Promise<readonly unknown[]> {
  const keys = writes.map(({ key }) => key);
  const values = (await master.command('MGET', ...keys)) as readonly unknown[];
  // A failure here must not discard the result.
  await master.command('UNLINK', ...keys).catch(() => {});
  return values;
}
