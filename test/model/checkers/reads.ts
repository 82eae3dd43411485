import type { Read } from '../client/writer.ts';
import type { Promotion, RedisNode, Run } from '../servers/redis-node.ts';
import type { Simulation } from '../simulation.ts';
import { exceptions, type Loss } from './exceptions.ts';

/*
 * In a planned failover, a read sees every write that was acknowledged before it began. Those are the application's own
 * writes, and one that another process makes on each new master as soon as it is promoted. A write that the final master
 * lacks is a loss instead.
 */

/** Without `SENTINEL MASTER`, a resolver can miss a failover, and then reads where it loses writes. */
const missedFailovers = exceptions.filter(({ id }) =>
  ['loss-start-without-permission', 'loss-stall-between-failovers', 'loss-stall-without-permission'].includes(
    id,
  ),
);

/** Returns its remarks: which exceptions allowed a stale read. */
export function judgeReads(simulation: Simulation, master: RedisNode): Set<string> {
  const { world, writers, checker } = simulation;
  const remarks = new Set<string>();
  const runs = Map.groupBy(
    world.nodes.flatMap(({ reads }) => reads),
    ({ tag }) => tag,
  );
  const positions = new Map(master.list.map((tag, at) => [tag, at] as const).toReversed());
  const writes = writers.flatMap((writer) => writer.writes).filter(({ reply }) => reply?.startsWith(':'));
  const lastRuns = new Map<Read['client'], Run>();
  for (const read of writers.flatMap(({ reads }) => reads)) {
    const run = runs.get(read.tag)?.find(({ reply }) => reply === read.reply);
    if (read.reply?.startsWith('-') && !mayFail(simulation, read))
      checker.fail('only a pause', `${read.tag}, called at ${read.calledAt.toFixed(1)}, got ${read.reply}`);
    if (!run) continue;
    const earlier = lastRuns.get(read.client);
    if (earlier && keepsOrder(read) && isOlder(run, earlier))
      checker.fail('reads stay in order', `${describe(read, run)}, and misses what ${earlier.tag} saw`);
    lastRuns.set(read.client, run);
    const length = Number.parseInt(run.reply);
    const missed = master.lineage.find((one) => one.at < read.calledAt && !run.lineage.includes(one));
    const unseen = writes.find(
      ({ tag, repliedAt = Infinity }) => repliedAt < read.calledAt && (positions.get(tag) ?? -1) >= length,
    );
    if (!missed && !unseen) continue;
    const exception = missedFailovers.find(({ allows }) => allows(asLoss(simulation, read, run, missed)));
    const what = missed ? `the promotion of ${missed.node.name} at ${missed.at.toFixed(1)}` : unseen?.tag;
    if (exception) remarks.add(`allowed, read: ${exception.id}`);
    else checker.fail('no read is stale', `${describe(read, run)}, and misses ${what}`);
  }
  return remarks;
}

/** The calls of other clients are independent of each other while they overlap. */
function keepsOrder({ writer }: Read): boolean {
  return writer.setup.client === 'stream' || writer.setup.client === 'durable';
}

/** Lengths cannot tell, because a read may see another client's write before that is found to be lost. */
function isOlder(run: Run, other: Run): boolean {
  return (
    other.lineage.some((one) => !run.lineage.includes(one)) || (run.node === other.node && run.at < other.at)
  );
}

/** A stream resends a read, unless that could show a write in doubt. Other clients cannot tell it from a write. */
function mayFail({ world }: Simulation, { writer, calledAt, reply, repliedAt = Infinity }: Read): boolean {
  const { client, reconnects } = writer.setup;
  // After a stall through two failovers, the connection to the same master is simply lost.
  if (reply === '-CLOSED' && !reconnects && world.promotions.length > 1) return true;
  if (client === 'factory' || client === 'follow' || repliedAt - calledAt > 9990) return true;
  return writer.writes.some(
    (write) => write.reply?.startsWith('-') && write.calledAt >= calledAt && write.calledAt <= repliedAt,
  );
}

/** The loss that a write in the place of the read would have been. */
function asLoss(simulation: Simulation, read: Read, run: Run, next: Promotion | undefined): Loss {
  const { repliedAt = 0 } = read;
  const write = { ...read, forMs: 0 };
  return {
    simulation,
    write,
    repliedAt,
    run,
    next,
    undone: undefined,
    isUnreplicated: false,
    isShared: false,
    wasNamed: false,
  };
}

function describe({ tag, writer, calledAt }: Read, { node, at }: Run): string {
  return `${tag} of the client '${writer.setup.client}', called at ${calledAt.toFixed(1)}, ran on ${node.name} at ${at.toFixed(1)}`;
}
