import { sameAddress } from '@switchmaster/core/internal';
import {
  parseMasterView,
  selectReplica,
  type SentinelMasterView,
  type SentinelReplicaView,
} from '@switchmaster/core/internal/cli';
import { configuredDownAfter } from '../../temporary-settings/down-after.ts';
import { deprioritize } from '../../temporary-settings/encoding.ts';
import { type Command, delayed, persist, runAt } from '../advice.ts';
import {
  hasFlag,
  isQueryable,
  masterOf,
  monitoringSentinels,
  type NodeSnapshot,
  type SentinelSnapshot,
  type Snapshot,
} from '../../snapshot/snapshot.ts';
import { type ListedReplica, listedReplicas } from './forecast.ts';
import { hasSameData } from './newest-data.ts';

/** How long the commands must stay valid after they are printed. */
const validMs = 60_000;
/** Sentinels request `INFO` every second from a replica whose link is down, and otherwise every 10 s. */
const infoWaitMs = { linkDown: 2000, linkUp: 11_000 };
/** Long enough for a promotion and its announcement. */
const failoverMs = 5000;
const defaultPriority = 100;

/** Temporary values of `replica-priority`. */
type Priorities = ReadonlyMap<ListedReplica, number>;

/**
 * Commands that make `SENTINEL FAILOVER` promote `target`, or a replica with the same data. `SENTINEL FAILOVER` needs
 * no majority, and the sentinels keep their settings and their list of nodes. Returns `undefined` if no sentinel can be
 * made to promote `target`.
 */
export function forcedFailover(snapshot: Snapshot, target: NodeSnapshot): Command[] | undefined {
  const masterToReplace = masterOf(snapshot)?.address;
  const isBusy = ({ master, info }: SentinelSnapshot): number =>
    Number(hasFlag(master, 'failover_in_progress') || info.get('sentinel_tilt') === '1');
  return monitoringSentinels(snapshot)
    .filter(
      ({ masterAddress }) => masterToReplace && masterAddress && sameAddress(masterAddress, masterToReplace),
    )
    .toSorted((a, b) => isBusy(a) - isBusy(b))
    .map((leader) => failoverAt(snapshot, leader, target))
    .find((commands) => commands !== undefined);
}

function failoverAt(
  snapshot: Snapshot,
  leader: SentinelSnapshot,
  target: NodeSnapshot,
): Command[] | undefined {
  const failover = runAt([leader], ['SENTINEL', 'FAILOVER', snapshot.name]);
  const replicas = listedReplicas(snapshot, leader);
  const { downAfterMs, downMs } = parseMasterView(leader.master);
  // With the master marked as down, the sentinel also requires INFO that is at most 5 s old, which it may not have.
  if (downMs === undefined && selects(target, replicas, { downAfterMs, downMs })) return failover;

  const raised = { downAfterMs: Math.max(downAfterMs, raisedDownAfter(replicas)), downMs: undefined };
  const priorities: Priorities = selects(target, replicas, raised)
    ? new Map()
    : prioritiesThatPrefer(target, replicas);
  const reprioritized = replicas.map((replica) => withPriority(replica, priorities.get(replica)));
  if (!selects(target, reprioritized, raised)) return undefined;

  // `down-after-milliseconds` is raised on every sentinel, so that none of them starts a failover of its own in the
  // meantime.
  const sentinels = monitoringSentinels(snapshot).filter((one) => downAfterOf(one) < raised.downAfterMs);
  const setDownAfter = (sentinel: SentinelSnapshot, ms: number): Command[] =>
    runAt([sentinel], ['SENTINEL', 'SET', snapshot.name, 'down-after-milliseconds', ms]);
  const setPriority = ['CONFIG', 'SET', 'replica-priority'];
  const changed = [...priorities.keys()];
  const cleanup = [
    // The failover makes the nodes write the temporary priority to their config files, so rewrite the files too.
    ...changed.flatMap(({ node, current }) => persist([node], [...setPriority, current.priority])),
    ...sentinels.flatMap((sentinel) => setDownAfter(sentinel, configuredDownAfter(sentinel.master))),
  ];
  return [
    ...sentinels.flatMap((sentinel) => setDownAfter(sentinel, raised.downAfterMs)),
    ...[...priorities].flatMap(([{ node }, priority]) => runAt([node], [...setPriority, priority])),
    ...delayed(waitForInfoMs(changed), failover),
    ...delayed(failoverMs, cleanup).map((command) => ({ ...command, isCleanup: true })),
  ];
}

/**
 * Whether the sentinel will select `target` or a replica with the same data. The sentinel may or may not refresh each
 * replica's `INFO` before it selects, so the best, the worst and the unrefreshed case are all checked.
 */
function selects(
  target: NodeSnapshot,
  replicas: readonly ListedReplica[],
  master: SentinelMasterView,
): boolean {
  const best = (replica: ListedReplica): SentinelReplicaView => replica.current;
  const worst = ({ node, cached, current }: ListedReplica): SentinelReplicaView =>
    hasSameData(node, target) ? cached : current;
  const stale = (replica: ListedReplica): SentinelReplicaView => replica.cached;
  return [best, worst, stale].every((viewOf) => {
    const views = replicas.map((replica) => {
      const view = viewOf(replica);
      const delayMs = hasSameData(replica.node, target) && view.linkDownMs >= 0 ? validMs : 0;
      return { ...view, linkDownMs: view.linkDownMs + delayMs, node: replica.node };
    });
    const selected = selectReplica(views, master)?.node;
    return selected !== undefined && hasSameData(selected, target);
  });
}

/**
 * A `down-after-milliseconds` that keeps all replicas eligible: Sentinel skips a replica whose link has been down for
 * ten times that setting. The result is a whole number of minutes, so that it is not mistaken for the encoded value of
 * `switchmaster pause`.
 */
function raisedDownAfter(replicas: readonly ListedReplica[]): number {
  const longestMs = Math.max(0, ...replicas.map(({ current }) => current.linkDownMs));
  return (Math.ceil(longestMs / 10 / 60_000) + 1) * 60_000;
}

/** Uses the same temporary priorities as a switchover, so that `repair` can restore them after an interruption. */
function prioritiesThatPrefer(target: NodeSnapshot, replicas: readonly ListedReplica[]): Priorities {
  const adjustable = replicas.filter(({ node }) => isQueryable(node) && node.role === 'replica');
  const changes = adjustable.flatMap((replica): [ListedReplica, number][] => {
    const { node, cached, current } = replica;
    if (!hasSameData(node, target))
      return current.priority > 0 || cached.priority > 0
        ? [[replica, current.priority && deprioritize(current.priority)]]
        : [];
    const isExcluded = current.priority === 0 || cached.priority === 0;
    return node === target && isExcluded ? [[replica, current.priority || defaultPriority]] : [];
  });
  return new Map(changes);
}

function withPriority(replica: ListedReplica, priority: number | undefined): ListedReplica {
  if (priority === undefined) return replica;
  const view = { ...replica.current, priority };
  return { node: replica.node, cached: view, current: view };
}

function waitForInfoMs(changed: readonly ListedReplica[]): number {
  // A sentinel applies a new down-after-milliseconds on its next timer tick.
  if (changed.length === 0) return 1000;
  return changed.every(({ cached }) => cached.linkDownMs !== 0) ? infoWaitMs.linkDown : infoWaitMs.linkUp;
}

function downAfterOf({ master }: SentinelSnapshot): number {
  return parseMasterView(master).downAfterMs;
}
