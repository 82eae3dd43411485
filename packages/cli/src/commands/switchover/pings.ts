import { ReplyError } from '@switchmaster/core/internal/cli';
import { toNumber, toRow } from '../../servers/replies.ts';
import type { SwitchoverContext } from './context.ts';
import { pingPeriodOffset, pingPeriodSetting } from '../../temporary-settings/encoding.ts';

/**
 * A paused master still adds a `PING` to its replication stream every ten seconds. One that follows the promotion puts
 * the old master and its replicas ahead of the new master, and they all need a full synchronization.
 */
export async function suspendPings({ master, progress }: SwitchoverContext): Promise<void> {
  try {
    const period = toNumber(
      toRow(await master.request('CONFIG', 'GET', pingPeriodSetting)).get(pingPeriodSetting),
    );
    if (period === undefined || period >= pingPeriodOffset) return;
    // Recorded first, because the change may take effect even if the reply never arrives.
    progress.replacedPingPeriod = period;
    await master.request('CONFIG', 'SET', pingPeriodSetting, period + pingPeriodOffset);
  } catch (error) {
    // The switchover is just as safe if the master denies `CONFIG`.
    if (!(error instanceof ReplyError)) throw error;
    delete progress.replacedPingPeriod;
  }
}
