import { setTimeout as sleep } from 'node:timers/promises';
import { decodePause, maxPingAgeMs } from '@switchmaster/core/internal/cli';
import { hasFlag } from '../../snapshot/snapshot.ts';
import {
  configuredDownAfter,
  currentDownAfter,
  overrideDownAfter,
  queryMaster,
  savedSettings,
  setDownAfter,
} from '../../temporary-settings/down-after.ts';
import type { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { type Row, toRows } from '../../servers/replies.ts';
import type { SwitchoverContext } from './context.ts';
import { FatalError, PollTimeoutError } from '../../servers/poll.ts';

/** Long enough for a sentinel's timer, which runs at least ten times a second. */
const timerMs = 300;

/**
 * The leader ends a failover only when each replica follows the new master or is marked as down. A paused leader marks
 * none as down, so it gets the configured `down-after-milliseconds` while `wait` runs. The other sentinels stay paused.
 *
 * @param wait Gets the time that the leader may need to mark an unreachable replica as down, or 0 if there is none.
 *   If it times out with 0 and a replica has become unreachable since, it is called a second time.
 */
export async function whileDetectingDownReplicas(
  { plan: { name }, progress }: SwitchoverContext,
  wait: (detectionMs: number) => Promise<void>,
): Promise<void> {
  const leader = progress.leaders.at(-1);
  if (!leader) return await wait(0);
  const query = (): Promise<Row | undefined> => queryIfWaiting(leader, name).catch(() => undefined);
  const master = await query();
  if (master) return await waitWithDetection(leader, name, master, wait);
  try {
    await wait(0);
  } catch (error) {
    // A replica that had only just stopped replying counts as silent by now.
    const masterAfterTimeout = error instanceof PollTimeoutError ? await query() : undefined;
    if (!masterAfterTimeout) throw error;
    await waitWithDetection(leader, name, masterAfterTimeout, wait);
  }
}

async function waitWithDetection(
  leader: ReconnectingConnection,
  name: string,
  master: Row,
  wait: (detectionMs: number) => Promise<void>,
): Promise<void> {
  const downAfterMs = configuredDownAfter(master);
  if (!decodePause(currentDownAfter(master))) return await wait(downAfterMs);
  const pausedMs = await overrideDownAfter(leader, name, downAfterMs);
  try {
    await wait(downAfterMs);
  } finally {
    // Without the saved settings, `resume` has ended the pause in the meantime.
    if (savedSettings(await queryMaster(leader, name))) await setDownAfter(leader, name, pausedMs);
  }
}

/**
 * The leader also sends `REPLICAOF` to a silent replica, which then takes up one of `parallel-syncs` until
 * `failover-timeout`. If that leaves a running replica behind the old master, this lifts the limit for a moment.
 */
export async function releaseQueuedReplicas({ plan: { name }, progress }: SwitchoverContext): Promise<void> {
  const leader = progress.leaders.at(-1);
  const master = leader && (await queryIfBlocked(leader, name).catch(() => undefined));
  if (!leader || !master) return;
  const downAfterMs = currentDownAfter(master);
  try {
    // This keeps `down-after-milliseconds`, and raises `parallel-syncs` in a way that `repair` can undo.
    await overrideDownAfter(leader, name, downAfterMs);
    await sleep(timerMs);
  } finally {
    await restoreLimit(leader, name, downAfterMs);
  }
}

async function restoreLimit(
  leader: ReconnectingConnection,
  name: string,
  downAfterMs: number,
): Promise<void> {
  try {
    if (savedSettings(await queryMaster(leader, name))) await setDownAfter(leader, name, downAfterMs);
  } catch (cause) {
    throw new FatalError(
      `could not restore parallel-syncs on sentinel ${leader.label}. Run "switchmaster repair"`,
      { cause },
    );
  }
}

/** The leader's reply to `SENTINEL MASTER`, if silent replicas take up all of `parallel-syncs`, and another waits. */
async function queryIfBlocked(leader: ReconnectingConnection, name: string): Promise<Row | undefined> {
  const master = await queryMaster(leader, name);
  const replicas = toRows(await leader.request('SENTINEL', 'REPLICAS', name));
  // Sentinel counts both states. A replica that is loading is not silent, because `LOADING` is a valid reply to `PING`.
  const stuck = replicas.filter((row) => hasFlag(row, 'reconf_sent', 'reconf_inprog') && isSilent(row));
  const isQueued = (row: Row): boolean =>
    !isUnreachable(row) && !hasFlag(row, 'promoted', 'reconf_sent', 'reconf_inprog', 'reconf_done');
  return stuck.length >= Number(master.get('parallel-syncs')) && replicas.some(isQueued) ? master : undefined;
}

function isUnreachable(replica: Row): boolean {
  return hasFlag(replica, 'disconnected') || isSilent(replica);
}

/** A sentinel does not count a replica as disconnected while a connection attempt is unanswered. */
function isSilent(replica: Row): boolean {
  return Number(replica.get('last-ok-ping-reply')) > maxPingAgeMs;
}

/** The leader's reply to `SENTINEL MASTER`, if its failover is waiting for an unreachable replica. */
async function queryIfWaiting(leader: ReconnectingConnection, name: string): Promise<Row | undefined> {
  const master = await queryMaster(leader, name);
  const replicas = toRows(await leader.request('SENTINEL', 'REPLICAS', name));
  const isAwaited = (replica: Row): boolean =>
    isUnreachable(replica) && !hasFlag(replica, 's_down', 'promoted', 'reconf_done');
  return hasFlag(master, 'failover_in_progress') && replicas.some(isAwaited) ? master : undefined;
}
