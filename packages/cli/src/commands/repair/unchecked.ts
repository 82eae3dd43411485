import { formatAddress } from '@switchmaster/core';
import { list } from '../../terminal/format.ts';
import { wasSeenRecently } from '../../snapshot/master-state.ts';
import {
  isDown,
  masterOf,
  monitoringSentinels,
  type NodeSnapshot,
  replicasOf,
  type Snapshot,
  viewsOf,
} from '../../snapshot/snapshot.ts';
import { checkedSentinels, uncheckedSentinels } from '../../temporary-settings/pause/coverage.ts';
import { tooFewSentinels } from '../../temporary-settings/pause/plan.ts';
import { pauseOf } from '../../temporary-settings/pause/state.ts';
import { type Row, toNumber } from '../../servers/replies.ts';
import { originalPriority, pingPeriodSetting } from '../../temporary-settings/encoding.ts';

/** Why a repair is unfinished, although its fixes succeeded. A server that could not be queried gets no fix. */
export function uncheckedFailures(snapshot: Snapshot): string[] {
  const mayBePaused = pauseOf(snapshot) !== undefined || checkedSentinels(snapshot).length === 0;
  return [
    ...(mayBePaused ? tooFewSentinels(snapshot) : []),
    ...replicasOf(snapshot).flatMap((node) => checkThroughSentinels(node, snapshot)),
    ...checkUnlistedReplicas(snapshot),
  ];
}

/** Names the running servers whose settings could not be read, if there are any. */
export function uncheckedSettings(snapshot: Snapshot): string | undefined {
  const nodes = snapshot.nodes.filter(
    (node) => !node.config.has(pingPeriodSetting) && !isDown(snapshot, node),
  );
  const unchecked = [
    ...nodes.map(({ address }) => formatAddress(address)),
    ...(areReplicasUnlisted(snapshot) ? ['the replicas'] : []),
    ...uncheckedSentinels(snapshot).labels,
  ];
  return unchecked.length > 0 ? `The settings of ${list(unchecked)} could not be checked.` : undefined;
}

function checkThroughSentinels(node: NodeSnapshot, snapshot: Snapshot): string[] {
  if (node.role !== undefined || !wasSeenRecently(snapshot, node)) return [];
  const [fault] = viewsOf(snapshot, node).flatMap((row) => faultIn(row) ?? []);
  if (fault === undefined) return [];
  const cause = node.failure?.message ?? 'ROLE and INFO are denied';
  return [
    `the sentinels report that ${formatAddress(node.address)} ${fault}, but it cannot be queried: ${cause}`,
  ];
}

function faultIn(row: Row): string | undefined {
  if (row.get('role-reported') === 'master') return 'is a second master';
  const priority = toNumber(row.get('slave-priority')) ?? 0;
  return originalPriority(priority) === priority ? undefined : 'has a temporary replica-priority';
}

/** Without their addresses, only a link to the master shows that the other nodes are replicas. */
function checkUnlistedReplicas(snapshot: Snapshot): string[] {
  const counts = monitoringSentinels(snapshot).map(({ master }) => toNumber(master.get('num-slaves')) ?? 0);
  const connected = masterOf(snapshot)?.replicas.length ?? 0;
  if (!areReplicasUnlisted(snapshot) || connected >= Math.max(...counts)) return [];
  return [
    'there may be a second master: SENTINEL REPLICAS is denied, and not every other node is known to be a replica. Allow it, and try again',
  ];
}

function areReplicasUnlisted(snapshot: Snapshot): boolean {
  return monitoringSentinels(snapshot).every(({ deniedCommands }) =>
    deniedCommands.includes('SENTINEL REPLICAS'),
  );
}
