import { decodePause } from '@switchmaster/core/internal';
import { hasFlag } from '../doctor/snapshot.ts';
import {
  configuredDownAfter,
  currentDownAfter,
  overrideDownAfter,
  queryMaster,
  savedSettings,
  setDownAfter,
} from '../pause/down-after.ts';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';
import { type Row, toRows } from '../replies.ts';
import type { SwitchoverContext } from './context.ts';

/**
 * The leader ends a failover only when each replica follows the new master or is marked as down. A paused leader marks
 * none as down, so it gets the configured `down-after-milliseconds` while `wait` runs. The other sentinels stay paused.
 *
 * @param wait Gets the time that the leader may need to mark an unreachable replica as down.
 */
export async function whileDetectingDownReplicas(
  { plan: { name }, progress }: SwitchoverContext,
  wait: (detectionMs: number) => Promise<void>,
): Promise<void> {
  const leader = progress.leaders.at(-1);
  const master = leader && (await queryIfWaiting(leader, name).catch(() => undefined));
  if (!leader || !master) return await wait(0);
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

/** The leader's reply to `SENTINEL MASTER`, if its failover is waiting for an unreachable replica. */
async function queryIfWaiting(leader: ReconnectingConnection, name: string): Promise<Row | undefined> {
  const master = await queryMaster(leader, name);
  const replicas = toRows(await leader.request('SENTINEL', 'REPLICAS', name));
  const isAwaited = (replica: Row): boolean =>
    hasFlag(replica, 'disconnected') &&
    !['s_down', 'promoted', 'reconf_done'].some((flag) => hasFlag(replica, flag));
  return hasFlag(master, 'failover_in_progress') && replicas.some(isAwaited) ? master : undefined;
}
