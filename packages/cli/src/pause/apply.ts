import { formatAddress, ReplyError, type Servers } from '@switchmaster/core';
import { hasFlag } from '../doctor/snapshot.ts';
import { ReconnectingConnection } from '../reconnecting-connection.ts';
import { type Row, toNumber, toRows } from '../replies.ts';
import { FatalError, pollUntil } from '../switchover/poll.ts';
import { currentDownAfter, overrideDownAfter, queryMaster, setDownAfter } from './down-after.ts';
import { planFailover, roundUp, type SentinelView } from './plan.ts';
import type { Change } from './state.ts';

/** A sentinel keeps a connection for at least 15 s before it replaces it. */
const reconnectTimeoutMs = 20_000;
const failoverTimeoutMs = 30_000;
const marginMs = 1000;

/** Applies each change, and returns a message for each one that failed. */
export async function applyChanges(
  servers: Servers,
  name: string,
  changes: readonly Change[],
): Promise<string[]> {
  return await forEachSentinel(servers, changes, (sentinel, { to }) => setDownAfter(sentinel, name, to));
}

/**
 * Ends a pause, and returns a message for each sentinel on which that failed. Restoring the setting is not always
 * enough: a master that is up must not be replaced, and one that is down must be.
 */
export async function endPause(
  servers: Servers,
  name: string,
  changes: readonly Change[],
  isMasterUp: boolean,
): Promise<string[]> {
  const raisedMs = isMasterUp ? undefined : planFailover(await queryViews(servers, name, changes)).raisedMs;
  return await forEachSentinel(servers, changes, async (sentinel, change) => {
    if (isMasterUp) await awaitReconnect(sentinel, name, change);
    else if (raisedMs !== undefined) await awaitFailover(sentinel, name, change, raisedMs);
    await setDownAfter(sentinel, name, change.to);
  });
}

/**
 * After the master's host has restarted, a sentinel may still wait for a `PONG` on the dead connection, and would mark
 * the master as down when the pause ends. It reconnects once a `PING` has been pending for half of
 * `down-after-milliseconds`: see `sentinelCheckSubjectivelyDown` in https://github.com/redis/redis/blob/7.0/src/sentinel.c.
 */
async function awaitReconnect(
  sentinel: ReconnectingConnection,
  name: string,
  { from, to }: Change,
): Promise<void> {
  const hasReconnected = async (): Promise<true | undefined> => {
    const master = await queryMaster(sentinel, name);
    const pendingMs = pendingPingMs(master);
    if (pendingMs < to / 2) return true;
    const currentMs = currentDownAfter(master);
    // Between one and two times the pending time, the sentinel reconnects without marking the master as down.
    const isInWindow = currentMs < 2 * pendingMs && currentMs > pendingMs + marginMs;
    if (!isInWindow && pendingMs > 2 * marginMs)
      await overrideDownAfter(sentinel, name, roundUp(1.5 * pendingMs + marginMs)).catch(failFast);
    return undefined;
  };
  try {
    const deadline = performance.now() + reconnectTimeoutMs;
    await pollUntil(hasReconnected, { deadline, intervalMs: 100, what: 'it to reconnect to the master' });
  } catch (error) {
    await overrideDownAfter(sentinel, name, from).catch(() => {});
    throw error;
  }
}

/** After a timeout the raised value stays, because the sentinel's next attempt needs it too. */
async function awaitFailover(
  sentinel: ReconnectingConnection,
  name: string,
  { to }: Change,
  raisedMs: number,
): Promise<void> {
  const before = await queryMaster(sentinel, name);
  await overrideDownAfter(sentinel, name, raisedMs);
  const hasMaster = async (): Promise<true | undefined> => {
    const master = await queryMaster(sentinel, name);
    if (master.get('config-epoch') !== before.get('config-epoch')) return true;
    return (!hasFlag(master, 'disconnected') && pendingPingMs(master) < to / 2) || undefined;
  };
  const untilDownMs = Math.max(0, raisedMs - pendingPingMs(before));
  const deadline = performance.now() + untilDownMs + failoverTimeoutMs;
  const what = 'a failover. Run "switchmaster doctor" to find out why, then "switchmaster resume" again';
  await pollUntil(hasMaster, { deadline, intervalMs: 100, what });
}

function pendingPingMs(master: Row): number {
  return toNumber(master.get('last-ping-sent')) ?? 0;
}

function failFast(error: unknown): never {
  throw error instanceof ReplyError ? new FatalError(error.message, { cause: error }) : error;
}

/** Skips sentinels that fail. They are reported when their change fails as well. */
async function queryViews(
  servers: Servers,
  name: string,
  changes: readonly Change[],
): Promise<SentinelView[]> {
  const views: SentinelView[] = [];
  await forEachSentinel(servers, changes, async (sentinel) => {
    const master = await queryMaster(sentinel, name);
    views.push({ master, replicas: toRows(await sentinel.request('SENTINEL', 'REPLICAS', name)) });
  });
  return views;
}

async function forEachSentinel(
  servers: Servers,
  changes: readonly Change[],
  action: (sentinel: ReconnectingConnection, change: Change) => Promise<void>,
): Promise<string[]> {
  const failures = await Promise.all(
    changes.map(async (change) => {
      using sentinel = new ReconnectingConnection(servers, 'sentinel', change.at);
      try {
        await action(sentinel, change);
        return [];
      } catch (error) {
        return [`sentinel ${formatAddress(change.at)}: ${(error as Error).message}`];
      }
    }),
  );
  return failures.flat();
}
