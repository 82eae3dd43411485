import { client } from '../base/network.ts';
import { encode } from '../base/resp.ts';
import type { Write } from '../client/writer.ts';
import type { Promotion, RedisNode, Run } from '../servers/redis-node.ts';
import type { Simulation } from '../simulation.ts';
import { maxLagMs, reconnectMs, type Loss } from './exceptions.ts';
import { toleranceMs, type ReferenceClient } from './reference-client.ts';

/*
 * Compares what the application was told with the list on the final master. It knows nothing of core's internals. A loss
 * is a violation unless the manual allows it.
 */

/** "About 1.5 s of writes". A resolver notices a crash only after a round trip. */
const earlyMoveMs = 1500 + toleranceMs;

/** Somewhat more than the interval of the resolver's fast polls. */
const pollMs = 10;
/** The default of `hold.leadMs`. */
const leadMs = 10;

const inDoubt = /^-(IN_DOUBT|CLOSED)/;

/** Whether the write was refused by the check of a durable client, and not by a server. */
export function isRefusedByCheck({ reply = '' }: Write): boolean {
  return /^-NOREPLICAS .* has not run/.test(reply);
}

/** Returns its remarks: who has lost a write, and which exceptions allowed that. */
export function judge(
  simulation: Simulation,
  master: RedisNode,
  reference: ReferenceClient | undefined,
): Set<string> {
  const { world, writers, checker, exceptions } = simulation;
  const remarks = new Set<string>();
  const copies = Map.groupBy(master.list, (tag) => tag);
  const runs = Map.groupBy(
    world.nodes.flatMap((node) => node.runs).sort((a, b) => a.at - b.at),
    ({ tag }) => tag,
  );
  for (const { writes, setup } of writers) {
    const losses: Loss[] = [];
    for (const write of writes) {
      const own = runs.get(write.tag) ?? [];
      const count = copies.get(write.tag)?.length ?? 0;
      const run = own.findLast(({ reply }) => reply === write.reply);
      if (write.reply?.startsWith(':') && !run)
        checker.fail('a write runs once', `${describe(write, own)}, which no node sent`);
      if (isRefusedByCheck(write) && own.length > 0)
        checker.fail('a refused write has not run', describe(write, own));
      if (run && count === 0) losses.push(lossOf(simulation, write, run, master, reference));
      checkRuns(simulation, write, own, count, master);
    }
    const isDurable = setup.client === 'durable';
    // The manual promises nothing about these writes.
    if (!isDurable && simulation.history.options.hold === false) continue;
    if (losses.length > 0) remarks.add(`lost a write of a client ${isDurable ? 'with' : 'without'} durable`);
    const remaining = losses.filter((loss) => {
      const exception = exceptions[isDurable ? 'durable' : 'plain'].find(({ allows }) => allows(loss));
      if (exception) remarks.add(`allowed${isDurable ? ', durable' : ''}: ${exception.id}`);
      return !exception;
    });
    if (remaining.length > 0) remarks.add('allowed: About 1.5 s of writes');
    for (const [, ofOneMove] of Map.groupBy(remaining, ({ undone }) => `${undone?.at}`))
      checkEarlyMove(ofOneMove);
  }
  return remarks;
}

function lossOf(
  simulation: Simulation,
  write: Write,
  run: Run,
  master: RedisNode,
  reference: ReferenceClient | undefined,
): Loss {
  const next = master.lineage.find((promotion) => !run.lineage.includes(promotion));
  const undone =
    selectionOf(simulation, run) ??
    run.lineage.slice(-1).find((promotion) => !master.lineage.includes(promotion));
  const isUnreplicated = next?.failover?.master === run.node.name && run.at < next.at;
  const isShared = reference?.shares(run) ?? false;
  const wasNamed = reference?.wasNamed(run) ?? false;
  const { repliedAt = 0 } = write;
  return { simulation, write, repliedAt, run, next, undone, isUnreplicated, isShared, wasNamed };
}

/** A former master that has not been demoted needs no promotion, so an early move follows its selection. */
function selectionOf({ world, history }: Simulation, { node, at }: Run): Promotion | undefined {
  const failover = world.failovers.findLast((one) => one.candidate === node.name && one.selectedAt < at);
  if (
    !failover?.isCandidateMaster ||
    at > failover.announcedAt ||
    history.options.switchOn === 'announcement'
  )
    return undefined;
  return { node, at: failover.selectedAt, failover, lagMs: Infinity, hadReplica: true };
}

/** The manual (`loss-undone-promotion`) allows losing the writes of an early move that is undone. */
function checkEarlyMove(losses: readonly Loss[]): void {
  const [{ simulation, write, run, undone }] = losses as [Loss];
  const { checker, history } = simulation;
  if (!undone || !hasFailed(simulation, undone) || write.writer.setup.client === 'durable')
    return checker.fail('no write is lost', describe(write, [run]));
  // The last write may stand for more time than was left.
  const lostMs = losses.slice(0, -1).reduce((sum, loss) => sum + loss.write.forMs, 0);
  // The writes since the first event can be unconfirmed, and are then resent.
  const { startedAt = 0, selectedAt = 0 } = undone.failover ?? {};
  if (history.options.switchOn === 'announcement' || lostMs > earlyMoveMs + selectedAt - startedAt)
    checker.fail('traffic survives', `${lostMs.toFixed(0)} ms are lost after ${describe(write, [run])}`);
}

/** Whether a sentinel or the candidate had a fault, or a second failover ran, before all sentinels knew of the promotion. */
function hasFailed({ world }: Simulation, { node, failover }: Promotion): boolean {
  if (!failover) return false;
  const { leader, startedAt, announcedAt } = failover;
  const until = announcedAt + world.timings.helloMs;
  const others = world.failovers.filter((one) => one !== failover && one.master === failover.master);
  if (others.some((one) => one.startedAt < until && one.announcedAt > startedAt)) return true;
  const has = (name: string, kind: string): boolean =>
    world.network.faults.has(leader.name, name, startedAt, until, kind);
  return [node, ...world.sentinels].some(({ name }) =>
    ['server', 'network', 'moment'].some((kind) => has(name, kind)),
  );
}

/** Whether a node or a leader had a fault near the write, or the sentinels were divided. Other sentinels do not matter. */
function isInterrupted(
  { world, process }: Simulation,
  { writer, calledAt, repliedAt = Infinity }: Write,
): boolean {
  const { nodes, promotions, network, reconfiguredAt } = world;
  const names = [
    client,
    ...nodes.map(({ name }) => name),
    ...world.failovers.map(({ leader }) => leader.name),
  ];
  // A write shares the fate of those with which it was queued.
  const oldest = writer.writes.find((one) => (one.repliedAt ?? Infinity) >= calledAt);
  const queuedAt = oldest?.calledAt ?? calledAt;
  // A process learns of a fault only when its stall ends.
  const stall = process.stops.find(({ to }) => to > queuedAt - pollMs);
  const from = Math.min(queuedAt, stall?.from ?? Infinity) - reconnectMs;
  return (
    reconfiguredAt.some((at) => at < repliedAt) ||
    names.some((one) => names.some((other) => network.faults.has(one, other, from, repliedAt))) ||
    promotions.some(
      ({ at, lagMs, failover }, i) =>
        at < repliedAt && (lagMs === Infinity || failover?.master !== (promotions[i - 1]?.node.name ?? 'A')),
    )
  );
}

/** The columns "can run twice" and "the application sees". */
function checkRuns(
  simulation: Simulation,
  write: Write,
  runs: readonly Run[],
  copies: number,
  master: RedisNode,
): void {
  const { reply = ':', writer } = write;
  const isRefused =
    /^-(READONLY|NOREPLICAS)/.test(reply) && !spansUndoneFailover(simulation, write, runs, master);
  if (copies > (writer.setup.resends ? Infinity : isRefused ? 0 : 1))
    simulation.checker.fail(
      'a write runs once',
      `${describe(write, runs)}, and the master has it ${copies} times`,
    );
  if ((copies <= 1 && reply.startsWith(':')) || isInterrupted(simulation, write)) return;
  const isExpected =
    isUnavailable(simulation, write) ||
    ((copies > 1 || inDoubt.test(reply)) && mayBeInDoubt(simulation, write, runs));
  if (!isExpected)
    simulation.checker.fail(copies > 1 ? 'a write runs once' : 'only a pause', describe(write, runs));
}

/** "A write in flight can fail and still take effect": the new master refuses it, and the old one's data is kept after all. */
function spansUndoneFailover(
  { world }: Simulation,
  { repliedAt = 0 }: Write,
  [run]: readonly Run[],
  master: RedisNode,
): boolean {
  const next = world.promotions.find(
    ({ at, failover }) => run && failover?.master === run.node.name && at > run.at,
  );
  return next !== undefined && next.at < repliedAt && !master.lineage.includes(next);
}

/** Whether the error comes from `min-replicas-to-write`, from the same rule of `durable`, or from the client's own timeout. */
function isUnavailable({ world }: Simulation, write: Write): boolean {
  const { reply = '', calledAt, repliedAt = 0, lackedReplica = false } = write;
  if (repliedAt - calledAt > 9990) return reply.startsWith('-');
  if (isRefusedByCheck(write)) return lackedReplica;
  return reply.startsWith('-NOREPLICAS') && world.setup.wantsReplicas;
}

/** The cases in "A write runs once". A durable write also needs the reply to its `WAIT`. */
function mayBeInDoubt({ world, process, history }: Simulation, write: Write, [run]: readonly Run[]): boolean {
  const { client: kind } = write.writer.setup;
  if (kind === 'durable' || history.options.hold === false) return true;
  // The process has missed a whole failover, so the offsets of the master say nothing until a new write succeeds.
  const [first, second] = world.promotions.map(({ at }) =>
    process.stops.find(({ from, to }) => from < at && to > at),
  );
  if (second && (write.repliedAt ?? 0) > second.from) {
    const success = write.writer.writes.find((one) => one.calledAt > second.to && one.reply?.startsWith(':'));
    if (write.calledAt < (success?.repliedAt ?? Infinity)) return true;
  }
  // The write was sent before the events were read, and the move closed the connection before the old master read it.
  const precedesEvents =
    first && write.calledAt >= first.from && write.calledAt < endOfStall(process.stops, first.to) + pollMs;
  if (!run) return precedesEvents || arrivedDuringPause(world, write);
  const next = world.promotions[run.lineage.length];
  if (!next?.failover) return false;
  const { startedAt, selectedAt, knownAt } = next.failover;
  const latencyMs = world.network.maxLatencyMs(run.node.name);
  const { silentSince } = run.node;
  const hasPaused = silentSince > run.at && silentSince < next.at;
  const stops = process.stops.filter(({ from, to }) => from < next.at && to > startedAt);
  // "The replica lags": by more than the lead of the hold, so that the promotion can fall inside the write's batch.
  if (next.lagMs > maxLagMs || (next.lagMs > leadMs && run.at + next.lagMs + leadMs > next.at)) return true;
  // The master pauses before the query of its offset arrives, which the client sends at the first event.
  const isUnanswered = run.wasUnread || (hasPaused && silentSince < knownAt + latencyMs);
  if (isUnanswered && write.calledAt < knownAt) return true;
  if (kind === 'stream') return stops.length > 0 && (write.calledAt < knownAt || run.at > next.at);
  // The other clients need an offset from a later poll of the master, which the candidate must reach too.
  // If the hold begins early, there is no poll until the selection.
  const polledAt = next.lagMs > leadMs ? Math.max(run.at, selectedAt) : run.at;
  return hasPaused || stops.length > 0 || polledAt + 4 * latencyMs + pollMs + next.lagMs > next.at;
}

/** The end of a stall, or of another one that follows within a few callbacks. */
function endOfStall(stops: Simulation['process']['stops'], resumedAt: number): number {
  return stops.find(({ from }) => from >= resumedAt && from < resumedAt + 0.1)?.to ?? resumedAt;
}

/** Whether the write was sent before the promotion to a master that had paused since the first event. */
function arrivedDuringPause(world: Simulation['world'], { tag, calledAt }: Write): boolean {
  return world.promotions.some(({ at, failover }) => {
    if (!failover || calledAt >= at) return false;
    const { silentSince, receivedWhileFrozen } = world.node(failover.master);
    return silentSince > failover.startedAt && silentSince < at && receivedWhileFrozen.includes(encode(tag));
  });
}

export function describe({ tag, writer, calledAt, reply }: Write, runs: readonly Run[]): string {
  const where = runs.map(({ node, at }) => `${node.name} at ${at.toFixed(1)}`).join(' and ') || 'no node';
  return `${tag} of the client '${writer.setup.client}', called at ${calledAt.toFixed(1)}, ran on ${where} and got ${reply}`;
}
