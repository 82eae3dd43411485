import { formatAddress, sameAddress } from '@switchmaster/core';
import { toNumber } from '../replies.ts';
import { type Advice, type Command, runAt } from './advice.ts';
import { againstComeback } from './comeback.ts';
import { monitorCommands } from './monitoring.ts';
import { isFailingOver, isKin, offsetOf, stateOfMaster, wasReplica } from './outage.ts';
import {
  hasFlag,
  isRowOf,
  isReached,
  masterOf,
  type NodeFacts,
  priorityOf,
  replicasOf,
  type SentinelFacts,
  type Survey,
  watching,
} from './survey.ts';
import { list } from './words.ts';

/** An operator would not end the outage sooner than this. */
const soonMs = 8000;
/** A failover that is overdue by this time counts as failed. */
const lateMs = 10_000;

/** The advice that ends an outage: wait, order a failover, or fail over by hand. */
export function wayOut(survey: Survey): Advice | string {
  if (isFailingOver(survey) && !isStalled(survey))
    return 'A failover is under way and takes seconds. Run this again then.';
  const state = stateOfMaster(survey);
  const replicas = copiesOf(survey);
  const [newest] = replicas;
  if (state === 'replica') return wrongName(survey, newest, replicas);
  const acting = actingMaster(survey, newest);
  if (acting) return byHand(survey, acting, replicas);
  if (!newest) return withoutCopy(survey);
  const isKnown = survey.nodes.includes(newest);
  if (!isKnown || isBarred(survey)) return byHand(survey, newest, replicas);
  const promotable = replicas.filter((node) => priorityOf(survey, node) !== '0');
  const dueMs = canElect(survey) && promotable.length > 0 ? dueIn(survey) : Infinity;
  if (dueMs < soonMs && dueMs > -lateMs)
    return `The sentinels promote a replica by themselves within ${Math.max(2, Math.ceil(dueMs / 1000) + 2)} s. ${untilThen(survey)}`;
  return byOrder(survey, promotable[0] ?? newest, promotable.length === 0);
}

/** The nodes that have the master's data and answer, the newest data first. */
export function copiesOf(survey: Survey): NodeFacts[] {
  const master = masterOf(survey);
  const leaders = [...survey.nodes, ...survey.others].filter((node) => node !== master && isReached(node));
  // A replica of a reachable node has no newer data than that node.
  const given = survey.others.filter(
    ({ replicates }) => replicates && !leaders.some(({ address }) => sameAddress(replicates, address)),
  );
  return [...(master ? [master] : []), ...replicasOf(survey), ...given]
    .filter((node) => isReached(node) && node.role === 'replica' && node.info.get('loading') !== '1')
    .toSorted((a, b) => offsetOf(b) - offsetOf(a));
}

/** The sentinels name a replica: their configuration was overwritten, or somebody has demoted the master. */
function wrongName(
  survey: Survey,
  newest: NodeFacts | undefined,
  replicas: readonly NodeFacts[],
): Advice | string {
  const named = masterOf(survey);
  const right = [...survey.nodes, ...survey.others].find(
    ({ address, role }) =>
      role === 'master' && named?.replicates !== undefined && sameAddress(named.replicates, address),
  );
  if (right) {
    const { say, ask } = againstComeback(survey, right, true);
    const mistaken = watching(survey).filter(
      ({ masterAddress }) => masterAddress && !sameAddress(masterAddress, right.address),
    );
    return {
      say: `The master in truth is ${formatAddress(right.address)}, which the named one replicates: tell the sentinels.${say}`,
      ask,
      commands: monitorCommands(survey, mistaken, right.address),
      needs: [],
    };
  }
  if (!newest || newest !== named) return newest ? byHand(survey, newest, replicas) : withoutCopy(survey);
  const rest = replicas
    .slice(1)
    .filter(({ replicates }) => !replicates || !sameAddress(replicates, named.address));
  const { say, ask } = againstComeback(survey, named, false);
  return {
    say: `Make ${formatAddress(named.address)} the master again: no node has newer data.${say}`,
    ask,
    commands: [
      ...runAt([named], ['REPLICAOF', 'NO', 'ONE']),
      ...runAt(rest, ['REPLICAOF', named.address.host, named.address.port]),
    ],
    needs: [],
  };
}

/** `SENTINEL FAILOVER` asks no other sentinel, so it works without a majority. */
function byOrder(survey: Survey, best: NodeFacts, isForbidden: boolean): Advice {
  const { name } = survey;
  const where = formatAddress(best.address);
  const leader = watching(survey).find((one) => knows(one, best));
  const order: Command[] = leader
    ? runAt([leader], ['SENTINEL', 'FAILOVER', name]).map((command) =>
        isForbidden ? { ...command, afterMs: 2000 } : command,
      )
    : [];
  const permit = isForbidden ? runAt([best], ['CONFIG', 'SET', 'replica-priority', 100]) : [];
  const what = isForbidden
    ? `Let ${where} be promoted, which has the newest data: every replica has replica-priority 0.`
    : `Have a replica promoted now: ${where} has the newest data.`;
  const patience = isStalled(survey)
    ? ' If the answer is INPROG, the sentinel still waits for votes that cannot come: repeat it after ten seconds.'
    : '';
  return {
    say: `${what} ${untilThen(survey)}${patience}`,
    ask: doubt(survey),
    commands: [...permit, ...order],
    needs: [],
  };
}

/** Somebody has promoted a node by hand already, and clients may write to it: no other one has newer data. */
function actingMaster(survey: Survey, newest: NodeFacts | undefined): NodeFacts | undefined {
  const [acting] = [...replicasOf(survey), ...survey.others]
    .filter((node) => isReached(node) && node.role === 'master')
    .filter((node) => (newest ? isKin(node, newest) : wasReplica(node)))
    .toSorted((a, b) => offsetOf(b) - offsetOf(a));
  return acting && (!newest || offsetOf(acting) >= offsetOf(newest)) ? acting : undefined;
}

/** For sentinels that do not know which node has the data, or may not reconfigure the nodes. */
function byHand(survey: Survey, best: NodeFacts, replicas: readonly NodeFacts[]): Advice {
  const { host, port } = best.address;
  const where = formatAddress(best.address);
  const { say, ask } = againstComeback(survey, best, true);
  const doubts = [ask, isOurs(survey, best) ? undefined : `Does ${where} have the data of this deployment?`];
  const isMaster = best.role === 'master';
  const rivals = survey.others.filter((node) => node.role === 'master' && isKin(node, best));
  const rest = [...replicas, ...rivals].filter((node) => node !== best);
  return {
    say: `${isMaster ? `${where} is a master already and has the newest data: tell the sentinels.` : `Promote ${where} by hand: it has the newest data.`}${say}`,
    ask: doubts.filter(Boolean).join(' ') || undefined,
    commands: [
      ...(isMaster ? [] : runAt([best], ['REPLICAOF', 'NO', 'ONE'])),
      ...runAt(rest, ['REPLICAOF', host, port]),
      ...monitorCommands(survey, watching(survey), best.address),
    ],
    needs: [],
  };
}

/** A node that the user has named may belong to another deployment. */
function isOurs(survey: Survey, node: NodeFacts): boolean {
  const master = masterOf(survey);
  const follows = master && node.replicates && sameAddress(node.replicates, master.address);
  return follows === true || survey.nodes.some((one) => one === node || isKin(one, node));
}

function withoutCopy(survey: Survey): string {
  const { name } = survey;
  const silent = replicasOf(survey).filter((node) => !isReached(node));
  if (silent.length > 0)
    return `No replica answers either. Bring one back, best the one that was up last: ${list(silent.map(({ address }) => formatAddress(address)))}. ${untilThen(survey)}`;
  return `The sentinels know of no replica, so there will be no failover. If there are replicas, they still have the data: run this again with --node <host:port> for each, and it says which one to promote (REPLICAOF NO ONE) and how the sentinels learn of it (SENTINEL MONITOR ${name}). Only if there is none, start the master again.`;
}

/** A master that keeps nothing on disk comes back empty, and its replicas empty themselves to match it. */
function untilThen(survey: Survey): string {
  const master = masterOf(survey);
  const where = master ? formatAddress(master.address) : 'the master';
  const state = stateOfMaster(survey);
  if (state === 'hung' || state === 'busy') return `When ${where} answers again, it becomes a replica.`;
  if (state === 'loading') return `When ${where} has loaded its data, it becomes a replica.`;
  return `Do not start ${where} again before that: without its last writes it would be the master, and the replicas would drop theirs.`;
}

/** A node that is cut off from the sentinels and from us may still serve other clients as their master. */
function doubt(survey: Survey): string | undefined {
  const state = stateOfMaster(survey);
  const master = masterOf(survey);
  const where = master ? formatAddress(master.address) : '';
  if (state === 'gone') return `Is the machine of ${where} off, and not only out of sight from here?`;
  if (state === 'hung') return `Does ${where} stay silent, longer than a slow command takes?`;
  return undefined;
}

function canElect(survey: Survey): boolean {
  const sentinels = watching(survey).filter(
    ({ quorumTrouble, info, denials }) =>
      quorumTrouble === undefined && info.get('sentinel_tilt') !== '1' && denials.length === 0,
  );
  const known = Math.max(0, ...sentinels.map(({ peers }) => peers.length + 1));
  const quorum = Math.max(0, ...sentinels.map(({ master }) => toNumber(master.get('quorum')) ?? 0));
  return sentinels.length > 0 && sentinels.length >= Math.max(quorum, Math.floor(known / 2) + 1);
}

/** Whether a sentinel seeks the votes of others that are not there. */
function isStalled(survey: Survey): boolean {
  const leaders = watching(survey).filter(({ master }) => hasFlag(master, 'failover_in_progress'));
  const isWaiting = leaders.every(({ master }) => master.get('failover-state') === 'wait_start');
  return leaders.length > 0 && isWaiting && !canElect(survey);
}

/** When the sentinels will take the master for down; negative where they do so already. */
function dueIn(survey: Survey): number {
  const due = watching(survey).flatMap(({ master }) => {
    const downMs = toNumber(master.get('s-down-time'));
    if (downMs !== undefined && hasFlag(master, 's_down')) return [-downMs];
    const afterMs = toNumber(master.get('down-after-milliseconds'));
    return afterMs === undefined ? [] : [afterMs - (toNumber(master.get('last-ok-ping-reply')) ?? 0)];
  });
  return due.length === 0 ? Infinity : Math.max(...due);
}

/** Whether the sentinels lack rights for a failover at the nodes. */
function isBarred({ nodes }: Survey): boolean {
  return nodes.some(
    ({ denials, renamed }) => renamed.length > 0 || denials.some(({ purpose }) => purpose === 'sentinels'),
  );
}

function knows({ replicas }: SentinelFacts, node: NodeFacts): boolean {
  return replicas.some((row) => isRowOf(row, node.address) && !hasFlag(row, 's_down', 'disconnected'));
}
