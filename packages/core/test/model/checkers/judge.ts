import { client } from '../base/network.ts';
import type { Promotion, RedisNode, Run } from '../servers/redis-node.ts';
import { toleranceMs, type ReferenceClient } from './reference-client.ts';
import type { Server } from '../servers/server.ts';
import type { Simulation } from '../simulation.ts';
import type { Write } from '../client/writer.ts';

/*
 * Compares what the application was told with the list on the final master, by the table in `docs/guarantees.md`. It knows
 * nothing of core's internals. A loss is a violation unless a row of that table allows it.
 */

/** "The replica is at most about 100 ms behind." */
const maxLagMs = 90;
/** `docs/durable.md`: "A new replica raises the number within a second." That is `roleIntervalMs`, which has 20% jitter. */
const newReplicaMs = ({ history }: Simulation): number => 1.3 * (history.options.roleIntervalMs ?? 1000);
/** "Up to 1.5 s of writes". A resolver notices a crash only after a round trip. */
const earlyMoveMs = 1500 + toleranceMs;

/** Somewhat more than the interval of the resolver's fast polls. */
const pollMs = 10;
/** The resolver's longest backoff. */
const reconnectMs = 1000;
/** The default of `hold.leadMs`. */
const leadMs = 10;

const inDoubt = /^-(IN_DOUBT|CLOSED)/;

/** An acknowledged write that the final master lacks. */
interface Loss {
  readonly simulation: Simulation;
  readonly write: Write;
  readonly run: Run;
  /** The promotion through which the final master's data bypassed the write. */
  readonly next: Promotion | undefined;
  /** Whether the write ran on the master that `next` replaced, and did so before the promotion. */
  readonly isUnreplicated: boolean;
  readonly isDurable: boolean;
}

interface Exception {
  /** The start of its row in the table, or its sentence elsewhere in the manual. */
  readonly row: string;
  readonly allows: (loss: Loss) => boolean;
}

export const exceptions: readonly Exception[] = [
  {
    row: 'The replica is at most about 100 ms behind',
    allows: ({ isUnreplicated, isDurable, write, next }) =>
      isUnreplicated &&
      !isDurable &&
      (next?.lagMs ?? 0) > maxLagMs &&
      write.calledAt <= (next?.failover?.knownAt ?? 0),
  },
  {
    row: 'Sentinel even promotes a replica that is still waiting for its first',
    allows: ({ isUnreplicated, next }) => isUnreplicated && next?.lagMs === Infinity,
  },
  {
    row: 'A new replica raises the number within a second',
    allows: ({ isUnreplicated, isDurable, write: { repliedAt = 0 }, run, next, simulation }) =>
      ((isUnreplicated && (next?.lagMs ?? 0) > maxLagMs) || (isDurable && isInterrupted(simulation))) &&
      run.node.joinedAt.some((at) => at > run.at - newReplicaMs(simulation) && at < repliedAt),
  },
  {
    row: 'The leader is less than about 40 ms away',
    allows: ({ simulation: { world } }) => world.network.wasSlow,
  },
  {
    row: 'The option `hold` is not `false`',
    allows: ({ simulation, isDurable }) => simulation.history.options.hold === false && !isDurable,
  },
  {
    row: 'The master crashes or hangs',
    allows: ({ isUnreplicated, isDurable, run }) => isUnreplicated && !isDurable && run.node.hasFailed,
  },
  {
    row: 'The client is cut off together with the master',
    allows: ({ isDurable, run }) => !isDurable && run.isCutOff,
  },
  {
    row: "The client's packets are dropped during a failover",
    allows: ({ isDurable, write, run }) => !isDurable && write.calledAt <= run.blockedUntil + reconnectMs,
  },
  {
    row: 'Traffic also follows a master that becomes a replica',
    allows: ({ simulation }) => simulation.world.wasReconfigured,
  },
];

export function judge(
  simulation: Simulation,
  master: RedisNode,
  reference: ReferenceClient | undefined,
): void {
  const { world, writers, checker } = simulation;
  const copies = groupBy(master.list, (tag) => tag);
  const runs = groupBy(
    world.nodes.flatMap((node) => node.runs).sort((a, b) => a.at - b.at),
    ({ tag }) => tag,
  );
  for (const { writes } of writers) {
    const losses: Loss[] = [];
    for (const write of writes) {
      const own = runs.get(write.tag) ?? [];
      const count = copies.get(write.tag)?.length ?? 0;
      const run = own.findLast(({ reply }) => reply === write.reply);
      if (write.reply?.startsWith(':') && !run)
        checker.fail('a write runs once', `${describe(write, own)}, which no node sent`);
      if (run && count === 0) losses.push(lossOf(simulation, write, run, master));
      checkRuns(simulation, write, own, count);
    }
    checkLosses(
      simulation,
      losses.filter((loss) => !exceptions.some(({ allows }) => allows(loss))),
      reference,
    );
  }
}

function lossOf(simulation: Simulation, write: Write, run: Run, master: RedisNode): Loss {
  const next = master.lineage.find((promotion) => !run.lineage.includes(promotion));
  const isUnreplicated = next?.failover?.master === run.node.name && run.at < next.at;
  return { simulation, write, run, next, isUnreplicated, isDurable: write.writer.setup.client === 'durable' };
}

/**
 * The row "A sentinel or the new master fails during a failover", and the assumption "The resolver is connected to the
 * leader". They allow what any client loses, and the writes of an early move.
 */
function checkLosses(
  simulation: Simulation,
  losses: readonly Loss[],
  reference: ReferenceClient | undefined,
): void {
  const { world, checker, history } = simulation;
  // `durable` is the remedy for a crash and for a partition.
  const lost = losses.find(
    ({ isDurable, isUnreplicated, run }) =>
      (isDurable && (isUnreplicated || run.isCutOff)) || !isInterrupted(simulation),
  );
  if (lost) return checker.fail('no write is lost', describe(lost.write, [lost.run]));
  const onlyOurs = losses.filter(({ run }) => !reference?.shares(run));
  // The last write may stand for more time than was left.
  const lostMs = onlyOurs.slice(0, -1).reduce((sum, { write }) => sum + write.forMs, 0);
  const [example] = onlyOurs;
  const isWithinLimit =
    history.options.switchOn !== 'announcement' && lostMs <= world.promotions.length * earlyMoveMs;
  if (example && !isWithinLimit)
    checker.fail(
      'traffic survives',
      `${lostMs.toFixed(0)} ms are lost after ${describe(example.write, [example.run])}`,
    );
}

/** Whether there was more than planned failovers, one after the other, of synchronized replicas. */
function isInterrupted({ world }: Simulation): boolean {
  const { nodes, sentinels, promotions, network } = world;
  const servers: Server[] = [...nodes, ...sentinels];
  const names = [client, ...servers.map(({ name }) => name)];
  return (
    world.wasReconfigured ||
    network.wasSlow ||
    network.wasLossy ||
    servers.some(({ name, hasFailed }) => hasFailed || names.some((other) => network.wasCut(name, other))) ||
    promotions.some(
      ({ lagMs, failover }, i) =>
        lagMs === Infinity || failover?.master !== (promotions[i - 1]?.node.name ?? 'A'),
    )
  );
}

/** The columns "can run twice" and "the application sees". */
function checkRuns(simulation: Simulation, write: Write, runs: readonly Run[], copies: number): void {
  const { reply = ':', writer } = write;
  const isRefused = /^-(READONLY|NOREPLICAS)/.test(reply);
  if (copies > (writer.setup.resends ? Infinity : isRefused ? 0 : 1))
    simulation.checker.fail(
      'a write runs once',
      `${describe(write, runs)}, and the master has it ${copies} times`,
    );
  if ((copies <= 1 && reply.startsWith(':')) || isInterrupted(simulation)) return;
  const isExpected =
    isUnavailable(simulation, write) ||
    ((copies > 1 || inDoubt.test(reply)) && mayBeInDoubt(simulation, write, runs));
  if (!isExpected)
    simulation.checker.fail(copies > 1 ? 'a write runs once' : 'only a pause', describe(write, runs));
}

/** Whether the error comes from `min-replicas-to-write`, or from the client's own timeout. */
function isUnavailable({ world }: Simulation, { reply = '', calledAt, repliedAt = 0 }: Write): boolean {
  return repliedAt - calledAt > 9990
    ? reply.startsWith('-')
    : reply.startsWith('-NOREPLICAS') && world.setup.wantsReplicas;
}

/** The cases in "A write runs once". A durable write also needs the reply to its `WAIT`. */
function mayBeInDoubt({ world, process, history }: Simulation, write: Write, [run]: readonly Run[]): boolean {
  const { client: kind } = write.writer.setup;
  if (kind === 'durable' || history.options.hold === false) return true;
  // The process has missed a whole failover, so the offsets of the master say nothing about the write.
  const secondAt = world.promotions[1]?.at ?? Infinity;
  if (process.stops.some(({ from, to }) => from < secondAt && to > secondAt)) return true;
  const next = run && world.promotions[run.lineage.length];
  if (!run || !next?.failover) return false;
  const { startedAt, knownAt } = next.failover;
  const stops = process.stops.filter(({ from, to }) => from < next.at && to > startedAt);
  // "The replica lags": by more than the lead of the hold, so that the promotion can fall inside the write's batch.
  if (next.lagMs > maxLagMs || (next.lagMs > leadMs && run.at + next.lagMs + leadMs > next.at)) return true;
  if (kind === 'stream') return stops.length > 0 && (write.calledAt < knownAt || run.at > next.at);
  // The other clients need an offset from a later poll of the master, which the candidate must reach too.
  return (
    stops.length > 0 || run.at + 4 * world.network.maxLatencyMs(run.node.name) + pollMs + next.lagMs > next.at
  );
}

function describe({ tag, writer, calledAt, reply }: Write, runs: readonly Run[]): string {
  const where = runs.map(({ node, at }) => `${node.name} at ${at.toFixed(1)}`).join(' and ') || 'no node';
  return `${tag} of the client '${writer.setup.client}', called at ${calledAt.toFixed(1)}, ran on ${where} and got ${reply}`;
}

function groupBy<Item>(items: readonly Item[], keyOf: (item: Item) => string): Map<string, Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups;
}
