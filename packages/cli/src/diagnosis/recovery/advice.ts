import { formatAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import type { Advice } from '../advice.ts';
import { count, list, plural } from '../../terminal/format.ts';
import { isFailingOver, masterState } from '../../snapshot/master-state.ts';
import { keyCount, sharesReplicationId } from '../../snapshot/replication-history.ts';
import {
  addressesOf,
  isLoading,
  isQueryable,
  isUnresponsive,
  masterOf,
  monitoringSentinels,
  type NodeSnapshot,
  priorityOf,
  replicasOf,
  type Snapshot,
} from '../../snapshot/snapshot.ts';
import { forcedFailover } from './forced-failover.ts';
import {
  areNodesLocked,
  forecast,
  isFailoverProgressing,
  isReconnecting,
  msUntilFailover,
  overdueMs,
} from './forecast.ts';
import { manualFailover } from './manual-failover.ts';
import {
  actingMaster,
  divergedFrom,
  downWithNewerData,
  hasLostOffset,
  hasSameData,
  replicasByRecency,
} from './newest-data.ts';
import { stuckLeaderFirst } from './stuck-leader.ts';

/**
 * If an automatic failover starts within this time, the advice is to wait, because a manual one would not be faster.
 */
const soonMs = 8000;

/** How to end an outage without losing the newest data: wait, start a node that is down, or promote one that is up. */
export function recoveryAdvice(snapshot: Snapshot): Advice | string {
  if (isFailoverProgressing(snapshot))
    return (
      stuckLeaderFirst(snapshot) ??
      'Wait a few seconds for the failover in progress, then run the doctor again.'
    );
  const replicas = replicasByRecency(snapshot);
  const newest = upstreamMaster(snapshot) ?? actingMaster(snapshot, replicas[0]) ?? replicas[0];
  const target = newest ?? formerMaster(snapshot);
  if (!target) return withoutReplica(snapshot);
  // A former master lacks whatever was written since it was replaced.
  const newer = newest ? downWithNewerData(snapshot, newest) : snapshot.nodes.filter(isUnresponsive);
  const dueMs = msUntilFailover(snapshot);
  if (newer.length === 0 && dueMs < soonMs && dueMs > -overdueMs && sentinelsWillSelect(snapshot, target)) {
    const seconds = Math.max(0, Math.ceil(dueMs / 1000)) + 2;
    return `Wait: the sentinels will promote a replica within ${seconds} s.${oldMasterNote(snapshot)}`;
  }
  // If the master may have newer data, the advice is to start it.
  const note = newer.some((node) => node === masterOf(snapshot)) ? '' : oldMasterNote(snapshot);
  const promotion = promote(snapshot, target, replicas, note);
  if (!promotion)
    return `Run the doctor again in a few seconds: the sentinels are reconnecting to ${formatAddress(target.address)}.`;
  const questions = [
    newer.length > 0 && `Is the data of ${list(addressesOf(newer))} lost or unavailable?`,
    ...confirmationQuestions(snapshot, target, replicas),
    promotion.question,
  ];
  const action = newer.length > 0 ? startNewerFirst(snapshot, newer, target) : describeTarget(target);
  return {
    ...promotion,
    text: `${action}${whyNotAutomatic(snapshot, target)}${promotion.text}`,
    question: questions.filter(Boolean).join(' ') || undefined,
    preconditions: [],
  };
}

/**
 * If the node that the sentinels report as the master is really a replica, returns the master that it replicates. This
 * happens after a manual failover, or after an old `sentinel.conf` was restored.
 */
function upstreamMaster(snapshot: Snapshot): NodeSnapshot | undefined {
  const upstream = masterOf(snapshot)?.replicates;
  return [...snapshot.nodes, ...snapshot.unmonitored].find(
    ({ address, role }) => role === 'master' && upstream && sameAddress(upstream, address),
  );
}

/** The master from before a failover to its only replica, if that is down and this one was never demoted. */
function formerMaster(snapshot: Snapshot): NodeSnapshot | undefined {
  const [node, ...others] = replicasOf(snapshot);
  const hasData = node?.role === 'master' && (keyCount(node) ?? 0) > 0;
  return hasData && others.length === 0 && snapshot.nodes.some(isUnresponsive) ? node : undefined;
}

function sentinelsWillSelect(snapshot: Snapshot, target: NodeSnapshot): boolean {
  // Sentinel accepts LOADING as a reply, so it does not mark such a master as down.
  if (['replica', 'loading'].includes(masterState(snapshot)) || areNodesLocked(snapshot)) return false;
  return monitoringSentinels(snapshot).every((sentinel) => {
    const { selected } = forecast(snapshot, sentinel);
    return selected !== undefined && hasSameData(selected, target);
  });
}

/**
 * Builds the commands that promote `target`, with `SENTINEL FAILOVER` if possible and with `REPLICAOF` otherwise.
 * Returns `undefined` if the sentinels are reconnecting to `target`, because `SENTINEL FAILOVER` will then work in a
 * few seconds.
 */
function promote(
  snapshot: Snapshot,
  target: NodeSnapshot,
  replicas: readonly NodeSnapshot[],
  note: string,
): Omit<Advice, 'preconditions'> | undefined {
  const canForce = target !== masterOf(snapshot) && !areNodesLocked(snapshot);
  const commands = canForce ? forcedFailover(snapshot, target) : undefined;
  if (!commands && canForce && isReconnecting(snapshot, target)) return undefined;
  if (!commands) return manualFailover(snapshot, target, replicas);
  const retry = isFailingOver(snapshot) ? ' If the reply is INPROG, try again after 10 s.' : '';
  const question = emptyNodeQuestion(snapshot, target);
  return { text: `${note}${retry}`, question, commands, newMaster: target.address };
}

/** A sentinel does not update the offset of a node that is a master, and skips the node during a write pause. */
function emptyNodeQuestion(snapshot: Snapshot, target: NodeSnapshot): string | undefined {
  const empty = addressesOf(replicasOf(snapshot).filter((node) => keyCount(node) === 0));
  if (target.role !== 'master' || !keyCount(target) || empty.length === 0) return undefined;
  return `Have you backed up ${formatAddress(target.address)}, in case the sentinels promote an empty node (${list(empty)}) instead?`;
}

function describeTarget({ address, role }: NodeSnapshot): string {
  return role === 'master'
    ? `Switch the sentinels to ${formatAddress(address)}, which is already a master and has the newest data.`
    : `Promote a replica now: ${formatAddress(address)} has the newest data.`;
}

function whyNotAutomatic(snapshot: Snapshot, target: NodeSnapshot): string {
  const [sentinel] = monitoringSentinels(snapshot);
  if (!sentinel || target.role !== 'replica' || target === masterOf(snapshot)) return '';
  const { selected, exclusions } = forecast(snapshot, sentinel);
  if (selected && !hasSameData(selected, target))
    return ` On their own, the sentinels would promote ${formatAddress(selected.address)}, which may have older data.`;
  if (selected || exclusions.get(target) !== 'link-down-too-long') return '';
  return ' The sentinels will not promote it on their own, because its replication link has been down too long.';
}

/** Questions that the user must answer before the promotion, because the snapshot does not contain the answers. */
function confirmationQuestions(
  snapshot: Snapshot,
  target: NodeSnapshot,
  replicas: readonly NodeSnapshot[],
): (string | false)[] {
  const state = masterState(snapshot);
  const master = masterOf(snapshot);
  const [oldMaster, newMaster] = addressesOf([master ?? target, target]);
  const withData = replicas.filter((node) => (keyCount(node) ?? 0) > 0);
  const sizes = withData.map(
    (node) => `${formatAddress(node.address)} has ${count(keyCount(node) ?? 0, 'key')}`,
  );
  const belongsToDeployment =
    (master && target.replicates && sameAddress(target.replicates, master.address)) === true ||
    snapshot.nodes.some((node) => node === target || sharesReplicationId(node, target));
  const diverged = addressesOf(divergedFrom(snapshot, target));
  return [
    // A master that is only cut off may still serve other clients.
    state === 'unreachable' && `Is the host of ${oldMaster} down, and not just unreachable from here?`,
    state === 'hung' && `Has ${oldMaster} been unresponsive for longer than a slow command takes?`,
    diverged.length > 0 &&
      `Have you backed up ${list(diverged)}, which may have writes that ${newMaster} lacks?`,
    !belongsToDeployment && `Does ${newMaster} hold the data of this deployment?`,
    target.role === 'replica' &&
      priorityOf(snapshot, target) === '0' &&
      `May ${newMaster} become the master, despite its replica-priority 0?`,
    withData.length > 1 &&
      withData.some(hasLostOffset) &&
      `A replica lost its offset in a restart, so only sizes can be compared: ${list(sizes)}. Is the data of ${newMaster} the newest?`,
  ];
}

function startNewerFirst(snapshot: Snapshot, newer: readonly NodeSnapshot[], target: NodeSnapshot): string {
  const address = formatAddress(target.address);
  const reason = `${list(addressesOf(newer))} may have newer data than ${address}`;
  return `Recover the newest data first: ${reason}. If you shut ${plural(newer, 'it', 'them all')} down to keep the data of ${address}, start no node, and skip to the last resort. ${startOrder(snapshot, newer)} As a last resort, promote ${address}.`;
}

function withoutReplica(snapshot: Snapshot): string {
  const replicas = replicasOf(snapshot).filter((node) => !isQueryable(node) || isLoading(node));
  const down = replicas.filter(isUnresponsive);
  if (down.length < replicas.length) {
    const addresses = list(addressesOf(replicas.filter((node) => !down.includes(node))));
    return `Run the doctor again when ${addresses} can be queried. Until then, it is unknown which node has the newest data.`;
  }
  if (down.length > 0)
    return `Start the node with the newest data first: no replica responds either. ${startOrder(snapshot, snapshot.nodes)}`;
  return `Run the doctor again with --node <host:port> for each replica: the sentinels know none, so they cannot fail over. The doctor then says which replica to promote (REPLICAOF NO ONE) and how to reconfigure the sentinels (SENTINEL MONITOR). Restart the master only if there are no replicas.`;
}

/**
 * Explains which nodes to start first. A master with an append-only file has every write that its replicas have.
 * Whether it has such a file cannot be queried while it is down, so the text covers both cases.
 */
function startOrder(snapshot: Snapshot, nodes: readonly NodeSnapshot[]): string {
  const master = nodes.find((node) => node === masterOf(snapshot) && isUnresponsive(node));
  const replicas = nodes.filter((node) => node !== masterOf(snapshot) && isUnresponsive(node));
  const steps = [
    master &&
      `If the master ${formatAddress(master.address)} has an append-only file with all its data, start it. If it has no such file, or has lost data, keep it stopped: its replicas would replace their data with its own.`,
    replicas.length > 0 &&
      `${master ? 'In that case, run' : 'Run'} "switchmaster pause", so that the sentinels do not promote too early, and start the ${plural(replicas, 'replica', 'replicas')} ${list(addressesOf(replicas))}.`,
    'Then run the doctor again.',
  ];
  return steps.filter(Boolean).join(' ');
}

function oldMasterNote(snapshot: Snapshot): string {
  const master = masterOf(snapshot);
  const state = masterState(snapshot);
  if (!master || state === 'replica') return '';
  const address = formatAddress(master.address);
  if (state === 'dead' || state === 'unreachable')
    return ` Do not start ${address} before the failover: if it returns without its latest writes, the replicas discard them too.`;
  return ` When ${address} responds again, it becomes a replica.`;
}
