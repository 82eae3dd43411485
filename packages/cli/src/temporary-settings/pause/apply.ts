import { formatAddress } from '@switchmaster/core';
import { ReplyError, type Servers } from '@switchmaster/core/internal/cli';
import { hasFlag } from '../../snapshot/snapshot.ts';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { type Row, toNumber, toRows } from '../../servers/replies.ts';
import { FatalError, pollUntil } from '../../servers/poll.ts';
import { currentDownAfter, overrideDownAfter, queryMaster, setDownAfter } from '../down-after.ts';
import { planFailover, roundUp, type SentinelView } from './plan.ts';
import type { Change } from './state.ts';

/** Sentinel replaces a connection only once it is 15 s old, so this timeout must be longer than that. */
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
 * Ends a pause by restoring `down-after-milliseconds`, and returns a message for each sentinel that failed.
 *
 * Restoring the setting immediately can go wrong in two ways. If the master is up, a sentinel with a dead connection to
 * it would start a needless failover, so this function first waits for the sentinel to reconnect. If the master is
 * down, Sentinel may reject every replica as too outdated, so this function keeps the setting raised until the failover
 * has happened.
 */
export async function endPause(
  servers: Servers,
  name: string,
  changes: readonly Change[],
  isMasterUp: boolean,
): Promise<string[]> {
  const raisedMs = isMasterUp
    ? undefined
    : planFailover(await queryMasterAndReplicas(servers, name, changes)).raisedMs;
  return await forEachSentinel(servers, changes, async (sentinel, change) => {
    if (isMasterUp) await awaitReconnect(sentinel, name, change);
    else if (raisedMs !== undefined) await awaitFailover(sentinel, name, change, raisedMs);
    await setDownAfter(sentinel, name, change.to);
  });
}

/**
 * Waits until the sentinel has a working connection to the master.
 *
 * After the master's host has restarted, a sentinel may still be waiting for a `PONG` on the dead connection, and would
 * mark the master as down as soon as the pause ends. Sentinel reconnects once a `PING` has been pending for half of
 * `down-after-milliseconds`, so this function lowers that setting just enough to trigger the reconnect. See
 * `sentinelCheckSubjectivelyDown` in https://github.com/redis/redis/blob/7.0/src/sentinel.c.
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
    // The sentinel reconnects if `down-after-milliseconds` is less than twice the age of the pending `PING`. It marks
    // the master as down if the setting is less than that age. So the setting must lie between these two limits.
    const willReconnectSafely = currentMs < 2 * pendingMs && currentMs > pendingMs + marginMs;
    if (!willReconnectSafely && pendingMs > 2 * marginMs)
      await overrideDownAfter(sentinel, name, roundUp(1.5 * pendingMs + marginMs)).catch(failFast);
    return undefined;
  };
  try {
    const deadline = performance.now() + reconnectTimeoutMs;
    await pollUntil(hasReconnected, {
      deadline,
      intervalMs: 100,
      what: 'the sentinel to reconnect to the master',
    });
  } catch (error) {
    await overrideDownAfter(sentinel, name, from).catch(() => {});
    throw error;
  }
}

/**
 * Sets `down-after-milliseconds` to `raisedMs`, and waits until the sentinel has failed over or the master responds
 * again. If the wait times out, the setting stays raised, because the sentinel's next failover attempt needs it too.
 */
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

/** Stops `pollUntil()` from retrying a command that the server has rejected. */
function failFast(error: unknown): never {
  throw error instanceof ReplyError ? new FatalError(error.message, { cause: error }) : error;
}

/**
 * Queries each sentinel for the master and its replicas. Errors are ignored here: the caller reports an unreachable
 * sentinel when it tries to change that sentinel's setting.
 */
async function queryMasterAndReplicas(
  servers: Servers,
  name: string,
  changes: readonly Change[],
): Promise<SentinelView[]> {
  const replies: SentinelView[] = [];
  await forEachSentinel(servers, changes, async (sentinel) => {
    const master = await queryMaster(sentinel, name);
    replies.push({ master, replicas: toRows(await sentinel.request('SENTINEL', 'REPLICAS', name)) });
  });
  return replies;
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
