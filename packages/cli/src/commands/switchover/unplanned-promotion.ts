import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import { hasFlag } from '../../snapshot/snapshot.ts';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { parseInfo, toAddress, toRows, toStrings } from '../../servers/replies.ts';
import type { SwitchoverContext } from './context.ts';
import { FatalError } from '../../servers/poll.ts';
import { isMaster } from '../../servers/role.ts';

/** The node that any sentinel has promoted in place of the old master, also in a failover that someone else started. */
export async function findPromoted(context: SwitchoverContext): Promise<NodeAddress | undefined> {
  const queries = context.sentinels.map((sentinel) => promotedBy(sentinel, context));
  // On a slow network, the time limit could pass before any sentinel has answered.
  await Promise.any(queries).catch(() => {});
  const timeout = sleep(context.limits.promotionCheckMs, undefined, { ref: false });
  const found = await Promise.all(
    queries.map((query) => Promise.race([query, timeout]).catch(() => undefined)),
  );
  return found.find((address) => address !== undefined);
}

/** The node that this sentinel has promoted in place of the old master, if any. */
export async function promotedBy(
  sentinel: ReconnectingConnection,
  { servers, plan, progress }: SwitchoverContext,
): Promise<NodeAddress | undefined> {
  const replicas = toRows(await sentinel.request('SENTINEL', 'REPLICAS', plan.name));
  const [host, port] = toStrings(await sentinel.request('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', plan.name));
  const reported = toAddress(host, port);
  if (reported && !sameAddress(reported, plan.master)) return reported;
  // The wait for the announcement has timed out, so the promotion is about to be undone.
  if (progress.promotedAt !== undefined) return undefined;
  // A sentinel reports a promotion up to a second late, but flags the replica as soon as it selects it.
  const row = replicas.find((one) => hasFlag(one, 'promoted'));
  const selected = toAddress(row?.get('ip'), row?.get('port'));
  if (!selected) return undefined;
  using node = new ReconnectingConnection(servers, 'node', selected);
  return (await isMaster(node)) ? selected : undefined;
}

/** The switchover has not waited for this node to catch up, and a demotion would discard the writes that it lacks. */
export async function assertHasEveryWrite({ master, candidate }: SwitchoverContext): Promise<true> {
  const old = parseInfo(await master.request('INFO', 'replication'));
  if (old.get('role') !== 'master') return true;
  const promoted = parseInfo(await candidate.request('INFO', 'replication'));
  const isSuccessor =
    promoted.get('role') === 'master' && promoted.get('master_replid2') === old.get('master_replid');
  // `second_repl_offset` is the first byte that the node did not get from its former master.
  if (isSuccessor && Number(promoted.get('second_repl_offset')) > Number(old.get('master_repl_offset')))
    return true;
  throw new FatalError(`${candidate.label} may lack writes that ${master.label} has acknowledged`);
}

/** The longer write pause blocks the sentinels' `REPLICAOF`: see `demotesAfterPause()`. */
export function backupHint({ master, candidate }: SwitchoverContext): string {
  return [
    `Sentinel has promoted ${candidate.label}, and only ${master.label} is known to have every earlier write.`,
    'Its write pause lasts up to 25 s, and it discards its data when the sentinels demote it.',
    `To keep a copy, run CLIENT PAUSE 3600000 WRITE and BGSAVE at ${master.label} now, and copy the file.`,
    'Then run "switchmaster repair".',
  ].join(' ');
}
