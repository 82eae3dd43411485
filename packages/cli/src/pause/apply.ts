import { formatAddress, type Servers } from '@switchmaster/core';
import { ReconnectingConnection } from '../reconnecting-connection.ts';
import { toNumber, toRow } from '../replies.ts';
import { pollUntil } from '../switchover/poll.ts';
import type { Change } from './state.ts';

/** Returns the failures. */
export async function beginPause(
  servers: Servers,
  name: string,
  changes: readonly Change[],
): Promise<string[]> {
  return await applyToEach(servers, changes, (connection, { to }) => setDownAfter(connection, name, to));
}

/** Returns the failures. `isThere`: the master answers, so no sentinel may replace it now. */
export async function endPause(
  servers: Servers,
  name: string,
  changes: readonly Change[],
  isMasterUp: boolean,
): Promise<string[]> {
  return await applyToEach(servers, changes, async (connection, { from, to }) => {
    try {
      if (isMasterUp) await awaitPong(connection, name, to);
    } catch (error) {
      await setDownAfter(connection, name, from);
      throw error;
    }
    await setDownAfter(connection, name, to);
  });
}

async function applyToEach(
  servers: Servers,
  changes: readonly Change[],
  act: (connection: ReconnectingConnection, change: Change) => Promise<void>,
): Promise<string[]> {
  const failures = await Promise.all(
    changes.map(async (change) => {
      using connection = new ReconnectingConnection(servers, 'sentinel', change.at);
      try {
        await act(connection, change);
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
async function awaitPong(
  connection: ReconnectingConnection,
  name: string,
  downAfterMs: number,
): Promise<void> {
  const isHeard = async (): Promise<true | undefined> => {
    const master = toRow(await connection.request('SENTINEL', 'MASTER', name));
    const waitedMs = toNumber(master.get('last-ping-sent')) ?? 0;
    if (waitedMs < downAfterMs / 2) return true;
    const isPatient = (toNumber(master.get('down-after-milliseconds')) ?? 0) >= 2 * waitedMs;
    if (isPatient && waitedMs > 2 * marginMs)
      await setDownAfter(connection, name, Math.round(1.5 * waitedMs) + marginMs);
    return undefined;
  };
  const what = 'an answer of the master to the sentinel';
  await pollUntil(isHeard, { deadline: performance.now() + pongMs, intervalMs: 100, what });
}

/** A sentinel keeps each connection for 15 s at least. */
const marginMs = 1000;
const pongMs = 20_000;

async function setDownAfter(connection: ReconnectingConnection, name: string, value: number): Promise<void> {
  await connection.request('SENTINEL', 'SET', name, 'down-after-milliseconds', value);
}
