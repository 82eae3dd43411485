import { formatAddress, type Servers } from '@switchmaster/core';
import { Line } from '../line.ts';
import { toNumber, toRow } from '../replies.ts';
import { until } from '../switchover/until.ts';
import type { Change } from './state.ts';

/** Returns the failures. */
export async function begin(servers: Servers, name: string, changes: readonly Change[]): Promise<string[]> {
  return await atEach(servers, changes, (line, { to }) => setDownAfter(line, name, to));
}

/** Returns the failures. `isThere`: the master answers, so no sentinel may replace it now. */
export async function end(
  servers: Servers,
  name: string,
  changes: readonly Change[],
  isThere: boolean,
): Promise<string[]> {
  return await atEach(servers, changes, async (line, { from, to }) => {
    try {
      if (isThere) await awaitPong(line, name, to);
    } catch (error) {
      await setDownAfter(line, name, from);
      throw error;
    }
    await setDownAfter(line, name, to);
  });
}

async function atEach(
  servers: Servers,
  changes: readonly Change[],
  act: (line: Line, change: Change) => Promise<void>,
): Promise<string[]> {
  const failures = await Promise.all(
    changes.map(async (change) => {
      using line = new Line(servers, 'sentinel', change.at);
      try {
        await act(line, change);
        return [];
      } catch (error) {
        return [`sentinel ${formatAddress(change.at)}: ${(error as Error).message}`];
      }
    }),
  );
  return failures.flat();
}

/**
 * After the master's host has restarted, a sentinel may still wait for a `PONG` on the old connection. It would take
 * the master for dead when the pause ends. A sentinel dials again when a `PING` has waited for half of
 * `down-after-milliseconds`: `sentinelCheckSubjectivelyDown` of https://github.com/redis/redis/blob/7.0/src/sentinel.c.
 */
async function awaitPong(line: Line, name: string, downAfterMs: number): Promise<void> {
  const isHeard = async (): Promise<true | undefined> => {
    const master = toRow(await line.request('SENTINEL', 'MASTER', name));
    const waitedMs = toNumber(master.get('last-ping-sent')) ?? 0;
    if (waitedMs < downAfterMs / 2) return true;
    const isPatient = (toNumber(master.get('down-after-milliseconds')) ?? 0) >= 2 * waitedMs;
    if (isPatient && waitedMs > 2 * marginMs)
      await setDownAfter(line, name, Math.round(1.5 * waitedMs) + marginMs);
    return undefined;
  };
  const what = 'an answer of the master to the sentinel';
  await until(isHeard, { deadline: performance.now() + pongMs, intervalMs: 100, what });
}

/** A sentinel keeps each connection for 15 s at least. */
const marginMs = 1000;
const pongMs = 20_000;

async function setDownAfter(line: Line, name: string, value: number): Promise<void> {
  await line.request('SENTINEL', 'SET', name, 'down-after-milliseconds', value);
}
