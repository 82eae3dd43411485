import { sameAddress } from '@switchmaster/core/internal';
import { canRead, versionOf } from '../../diagnosis/rules/mixed-versions.ts';
import { describeRunningSync, unsynchronizedReplicas } from '../../servers/replica-rows.ts';
import { parseInfo } from '../../servers/replies.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from '../../servers/poll.ts';
import { queryRole } from '../../servers/role.ts';

/** A replica reconnects within a second of a failed synchronization. */
const reconnectMs = 1500;

/** Says what to do about a full synchronization with the new master. `undefined` if none is running. */
export async function describeFullSync(context: SwitchoverContext): Promise<string | undefined> {
  const advice = await adviseUpgrade(context).catch(() => undefined);
  if (advice !== undefined) return advice;
  return describeRunningSync(await replicasInFullSync(context));
}

/** Waiting does not help an old master that cannot read the snapshot: it discards its data, and tries again forever. */
async function adviseUpgrade(context: SwitchoverContext): Promise<string | undefined> {
  const { master, candidate } = context;
  const old = { info: parseInfo(await master.request('INFO')) };
  const promoted = { info: parseInfo(await candidate.request('INFO')) };
  if (old.info.get('master_link_status') !== 'down' || canRead(old, promoted)) return undefined;
  // A single query could fall between two of its attempts.
  await pollUntil(async () => (await replicasInFullSync(context)).at(0), {
    deadline: performance.now() + reconnectMs,
    intervalMs: 20,
    what: 'a full synchronization',
  });
  return [
    `${master.label} needs a full synchronization, but runs ${versionOf(old)} and may be unable to read the snapshot of ${versionOf(promoted)}, which leaves it without keys.`,
    `Do not wait for it: check that every other replica's link is up and that the configuration of ${master.label} names the new master, then upgrade it at once`,
  ].join(' ');
}

/** The replicas that the new master is synchronizing. Empty if the old master is not connected to it. */
async function replicasInFullSync({ master, candidate }: SwitchoverContext): Promise<string[]> {
  const info = parseInfo(await candidate.request('INFO', 'replication'));
  const old = await queryRole(master);
  const isFollowing =
    old.kind === 'replica' && old.of !== undefined && sameAddress(old.of, candidate.address);
  if (info.get('role') !== 'master' || !isFollowing) return [];
  return old.isLinkUp || old.isSyncing ? unsynchronizedReplicas(info) : [];
}
