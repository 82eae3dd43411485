import { ReplyError } from '@switchmaster/core/internal/cli';
import { quote } from '../../terminal/quote.ts';
import type { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { parseInfo } from '../../servers/replies.ts';
import type { SwitchoverContext } from './context.ts';
import { FatalError } from '../../servers/poll.ts';

/** Roughly how long after the promotion the sentinels leave the paused old master as it is. */
const sentinelsDemoteMs = 20_000;

/** Returns `undefined` if the user may not run `INFO`. */
export async function queryRunId(node: ReconnectingConnection): Promise<string | undefined> {
  const reply = await node.request('INFO', 'server').catch((error: unknown) => {
    if (error instanceof ReplyError && /^(NOPERM|ERR unknown command)/.test(error.message)) return null;
    throw error;
  });
  return parseInfo(reply).get('run_id');
}

/** Only the process that has caught up with the old master is known to have every write. */
export async function assertNoRestart({ candidate, progress }: SwitchoverContext): Promise<true> {
  if (progress.runId === undefined || progress.runId === (await queryRunId(candidate))) return true;
  throw new FatalError(`${candidate.label} has restarted, and may have lost data`);
}

/**
 * Copies the data to the new master, because another failover could promote a replica that has lost it too. The longer
 * write pause blocks the sentinels' `REPLICAOF`: see `demotesAfterPause()`.
 */
export function recoveryHint({ master, candidate, progress }: SwitchoverContext): string {
  const [from, to] = [master.label, candidate.label];
  const elapsedMs = performance.now() - (progress.promotedAt ?? 0);
  const seconds = Math.max(0, Math.round((sentinelsDemoteMs - elapsedMs) / 1000));
  const source = `${quote(master.address.host, 'redis-cli')} ${master.address.port}`;
  return [
    `${from} has every write from before the switchover, until the sentinels demote it in about ${seconds} s.`,
    `If ${to} is down, keep it stopped, and run "switchmaster doctor".`,
    `The following commands discard every write since the promotion, so use them only if ${to} has lost data.`,
    'That is the case if it has restarted (see uptime_in_seconds in its INFO),',
    `and either crashed without an append-only file (aof_enabled:0) or has a much lower DBSIZE than ${from}.`,
    `To replace its data, run CLIENT PAUSE 3600000 WRITE at ${from}, then REPLICAOF ${source} at ${to}.`,
    `When its INFO shows master_link_status:up, run REPLICAOF NO ONE at ${to}, then "switchmaster repair".`,
    'If that takes more than 10 s, prevent a failover meanwhile with "switchmaster pause --for 1h".',
  ].join(' ');
}
