import { formatAddress, sameAddress } from '@switchmaster/core';
import { toNumber } from '../replies.ts';
import { type Advice, type Command, runAt } from './advice.ts';
import { oldMasterWarnings } from './old-master-warnings.ts';
import { monitorCommands } from './monitoring.ts';
import { isFailingOver, sharesReplicationId, offsetOf, masterState, wasReplica } from './outage.ts';
import {
  hasFlag,
  isRowOf,
  isQueryable,
  masterOf,
  type NodeSnapshot,
  priorityOf,
  replicasOf,
  type SentinelSnapshot,
  type Snapshot,
  monitoringSentinels,
} from './snapshot.ts';
import { list } from './format.ts';

/** An operator would not end the outage sooner than this. */
const soonMs = 8000;
/** A failover that is overdue by this time counts as failed. */
const lateMs = 10_000;

/** The advice that ends an outage: wait, order a failover, or fail over by hand. */
export function recoveryAdvice(snapshot: Snapshot): Advice | string {
  if (isFailingOver(snapshot) && !isStalled(snapshot))
    return 'A failover is under way and takes seconds. Run this again then.';
  const state = masterState(snapshot);
  const replicas = replicasByOffset(snapshot);
  const [newest] = replicas;
  if (state === 'replica') return wrongName(snapshot, newest, replicas);
  const acting = actingMaster(snapshot, newest);
  if (acting) return byHand(snapshot, acting, replicas);
  if (!newest) return withoutCopy(snapshot);
  const isKnown = snapshot.nodes.includes(newest);
  if (!isKnown || isBarred(snapshot)) return byHand(snapshot, newest, replicas);
  const promotable = replicas.filter((node) => priorityOf(snapshot, node) !== '0');
  const dueMs = canElect(snapshot) && promotable.length > 0 ? dueIn(snapshot) : Infinity;
  if (dueMs < soonMs && dueMs > -lateMs)
    return `The sentinels promote a replica by themselves within ${Math.max(2, Math.ceil(dueMs / 1000) + 2)} s. ${untilThen(snapshot)}`;
  return byOrder(snapshot, promotable[0] ?? newest, promotable.length === 0);
}

/** The nodes that have the master's data and answer, the newest data first. */
export function replicasByOffset(snapshot: Snapshot): NodeSnapshot[] {
  const master = masterOf(snapshot);
  const leaders = [...snapshot.nodes, ...snapshot.unmonitored].filter(
    (node) => node !== master && isQueryable(node),
  );
  // A replica of a reachable node has no newer data than that node.
  const given = snapshot.unmonitored.filter(
    ({ replicates }) => replicates && !leaders.some(({ address }) => sameAddress(replicates, address)),
  );
  return [...(master ? [master] : []), ...replicasOf(snapshot), ...given]
    .filter((node) => isQueryable(node) && node.role === 'replica' && node.info.get('loading') !== '1')
    .toSorted((a, b) => offsetOf(b) - offsetOf(a));
}

/** The sentinels name a replica: their configuration was overwritten, or somebody has demoted the master. */
function wrongName(
  snapshot: Snapshot,
  newest: NodeSnapshot | undefined,
  replicas: readonly NodeSnapshot[],
): Advice | string {
  const named = masterOf(snapshot);
  const right = [...snapshot.nodes, ...snapshot.unmonitored].find(
    ({ address, role }) =>
      role === 'master' && named?.replicates !== undefined && sameAddress(named.replicates, address),
  );
  if (right) {
    const { text: say, question: ask } = oldMasterWarnings(snapshot, right, true);
    const mistaken = monitoringSentinels(snapshot).filter(
      ({ masterAddress }) => masterAddress && !sameAddress(masterAddress, right.address),
    );
    return {
      text: `The master in truth is ${formatAddress(right.address)}, which the named one replicates: tell the sentinels.${say}`,
      question: ask,
      commands: monitorCommands(snapshot, mistaken, right.address),
      preconditions: [],
    };
  }
  if (!newest || newest !== named) return newest ? byHand(snapshot, newest, replicas) : withoutCopy(snapshot);
  const rest = replicas
    .slice(1)
    .filter(({ replicates }) => !replicates || !sameAddress(replicates, named.address));
  const { text: say, question: ask } = oldMasterWarnings(snapshot, named, false);
  return {
    text: `Make ${formatAddress(named.address)} the master again: no node has newer data.${say}`,
    question: ask,
    commands: [
      ...runAt([named], ['REPLICAOF', 'NO', 'ONE']),
      ...runAt(rest, ['REPLICAOF', named.address.host, named.address.port]),
    ],
    preconditions: [],
  };
}

/** `SENTINEL FAILOVER` asks no other sentinel, so it works without a majority. */
function byOrder(snapshot: Snapshot, best: NodeSnapshot, isForbidden: boolean): Advice {
  const { name } = snapshot;
  const where = formatAddress(best.address);
  const leader = monitoringSentinels(snapshot).find((one) => knows(one, best));
  const order: Command[] = leader
    ? runAt([leader], ['SENTINEL', 'FAILOVER', name]).map((command) =>
        isForbidden ? { ...command, afterMs: 2000 } : command,
      )
    : [];
  const permit = isForbidden ? runAt([best], ['CONFIG', 'SET', 'replica-priority', 100]) : [];
  const what = isForbidden
    ? `Let ${where} be promoted, which has the newest data: every replica has replica-priority 0.`
    : `Have a replica promoted now: ${where} has the newest data.`;
  const patience = isStalled(snapshot)
    ? ' If the answer is INPROG, the sentinel still waits for votes that cannot come: repeat it after ten seconds.'
    : '';
  return {
    text: `${what} ${untilThen(snapshot)}${patience}`,
    question: doubt(snapshot),
    commands: [...permit, ...order],
    preconditions: [],
  };
}

/** Somebody has promoted a node by hand already, and clients may write to it: no other one has newer data. */
function actingMaster(snapshot: Snapshot, newest: NodeSnapshot | undefined): NodeSnapshot | undefined {
  const [acting] = [...replicasOf(snapshot), ...snapshot.unmonitored]
    .filter((node) => isQueryable(node) && node.role === 'master')
    .filter((node) => (newest ? sharesReplicationId(node, newest) : wasReplica(node)))
    .toSorted((a, b) => offsetOf(b) - offsetOf(a));
  return acting && (!newest || offsetOf(acting) >= offsetOf(newest)) ? acting : undefined;
}

/** For sentinels that do not know which node has the data, or may not reconfigure the nodes. */
function byHand(snapshot: Snapshot, best: NodeSnapshot, replicas: readonly NodeSnapshot[]): Advice {
  const { host, port } = best.address;
  const where = formatAddress(best.address);
  const { text: say, question: ask } = oldMasterWarnings(snapshot, best, true);
  const doubts = [
    ask,
    isOurs(snapshot, best) ? undefined : `Does ${where} have the data of this deployment?`,
  ];
  const isMaster = best.role === 'master';
  const rivals = snapshot.unmonitored.filter(
    (node) => node.role === 'master' && sharesReplicationId(node, best),
  );
  const rest = [...replicas, ...rivals].filter((node) => node !== best);
  return {
    text: `${isMaster ? `${where} is a master already and has the newest data: tell the sentinels.` : `Promote ${where} by hand: it has the newest data.`}${say}`,
    question: doubts.filter(Boolean).join(' ') || undefined,
    commands: [
      ...(isMaster ? [] : runAt([best], ['REPLICAOF', 'NO', 'ONE'])),
      ...runAt(rest, ['REPLICAOF', host, port]),
      ...monitorCommands(snapshot, monitoringSentinels(snapshot), best.address),
    ],
    preconditions: [],
  };
}

/** A node that the user has named may belong to another deployment. */
function isOurs(snapshot: Snapshot, node: NodeSnapshot): boolean {
  const master = masterOf(snapshot);
  const follows = master && node.replicates && sameAddress(node.replicates, master.address);
  return follows === true || snapshot.nodes.some((one) => one === node || sharesReplicationId(one, node));
}

function withoutCopy(snapshot: Snapshot): string {
  const { name } = snapshot;
  const silent = replicasOf(snapshot).filter((node) => !isQueryable(node));
  if (silent.length > 0)
    return `No replica answers either. Bring one back, best the one that was up last: ${list(silent.map(({ address }) => formatAddress(address)))}. ${untilThen(snapshot)}`;
  return `The sentinels know of no replica, so there will be no failover. If there are replicas, they still have the data: run this again with --node <host:port> for each, and it says which one to promote (REPLICAOF NO ONE) and how the sentinels learn of it (SENTINEL MONITOR ${name}). Only if there is none, start the master again.`;
}

/** A master that keeps nothing on disk comes back empty, and its replicas empty themselves to match it. */
function untilThen(snapshot: Snapshot): string {
  const master = masterOf(snapshot);
  const where = master ? formatAddress(master.address) : 'the master';
  const state = masterState(snapshot);
  if (state === 'hung' || state === 'busy') return `When ${where} answers again, it becomes a replica.`;
  if (state === 'loading') return `When ${where} has loaded its data, it becomes a replica.`;
  return `Do not start ${where} again before that: without its last writes it would be the master, and the replicas would drop theirs.`;
}

/** A node that is cut off from the sentinels and from us may still serve other clients as their master. */
function doubt(snapshot: Snapshot): string | undefined {
  const state = masterState(snapshot);
  const master = masterOf(snapshot);
  const where = master ? formatAddress(master.address) : '';
  if (state === 'gone') return `Is the machine of ${where} off, and not only out of sight from here?`;
  if (state === 'hung') return `Does ${where} stay silent, longer than a slow command takes?`;
  return undefined;
}

function canElect(snapshot: Snapshot): boolean {
  const sentinels = monitoringSentinels(snapshot).filter(
    ({ quorumError, info, missingPermissions }) =>
      quorumError === undefined && info.get('sentinel_tilt') !== '1' && missingPermissions.length === 0,
  );
  const known = Math.max(0, ...sentinels.map(({ peers }) => peers.length + 1));
  const quorum = Math.max(0, ...sentinels.map(({ master }) => toNumber(master.get('quorum')) ?? 0));
  return sentinels.length > 0 && sentinels.length >= Math.max(quorum, Math.floor(known / 2) + 1);
}

/** Whether a sentinel seeks the votes of others that are not there. */
function isStalled(snapshot: Snapshot): boolean {
  const leaders = monitoringSentinels(snapshot).filter(({ master }) =>
    hasFlag(master, 'failover_in_progress'),
  );
  const isWaiting = leaders.every(({ master }) => master.get('failover-state') === 'wait_start');
  return leaders.length > 0 && isWaiting && !canElect(snapshot);
}

/** When the sentinels will take the master for down; negative where they do so already. */
function dueIn(snapshot: Snapshot): number {
  const due = monitoringSentinels(snapshot).flatMap(({ master }) => {
    const downMs = toNumber(master.get('s-down-time'));
    if (downMs !== undefined && hasFlag(master, 's_down')) return [-downMs];
    const afterMs = toNumber(master.get('down-after-milliseconds'));
    return afterMs === undefined ? [] : [afterMs - (toNumber(master.get('last-ok-ping-reply')) ?? 0)];
  });
  return due.length === 0 ? Infinity : Math.max(...due);
}

/** Whether the sentinels lack rights for a failover at the nodes. */
function isBarred({ nodes }: Snapshot): boolean {
  return nodes.some(
    ({ missingPermissions, renamed }) =>
      renamed.length > 0 || missingPermissions.some(({ purpose }) => purpose === 'sentinels'),
  );
}

function knows({ replicas }: SentinelSnapshot, node: NodeSnapshot): boolean {
  return replicas.some((row) => isRowOf(row, node.address) && !hasFlag(row, 's_down', 'disconnected'));
}
