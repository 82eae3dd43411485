import * as fc from 'fast-check';
import { faultyHistory, between } from './arbitraries.ts';
import { partitionClient } from './client-partition.ts';
import type { Deployment } from '../servers/deployment.ts';
import type { Roles } from '../servers/failover.ts';
import { client } from '../base/network.ts';
import type { BaseHistory, Script, Simulation } from '../simulation.ts';

const causes = ['planned', 'planned', 'crash', 'guarded crash', 'hang', 'split', 'lost reply'] as const;
const targets = ['leader', 'leader', 'candidate', 'master', 'bystander'] as const;
const faults = ['crash', 'freeze', 'isolate', 'cut from the candidate', 'cut from the client'] as const;

/** A failover, and one further fault during it. */
export interface InterruptedHistory extends BaseHistory {
  readonly cause: (typeof causes)[number] | 'handover';
  /** How long the master is down, unless the failover is planned. */
  readonly outageMs: number;
  readonly target: (typeof targets)[number] | 'client';
  readonly fault: (typeof faults)[number];
  /** When the fault begins, relative to the selection of the candidate. */
  readonly faultAtMs: number;
  /** `faultAtMs` counts from the moment at which the leader saves the promotion instead. */
  readonly isAtSave?: true;
  readonly faultMs: number;
  /** When the application starts, relative to the cause. */
  readonly startMs: number;
}

const causeAtMs = 400;

export const interruptedHistories: fc.Arbitrary<InterruptedHistory> = fc.record({
  ...faultyHistory(),
  cause: fc.constantFrom(...causes),
  // The longest outlast the timeout of a durable write.
  outageMs: fc.oneof(between(1000, 3000), between(3000, 8000), between(10_000, 12_000)),
  target: fc.constantFrom(...targets),
  fault: fc.constantFrom(...faults),
  faultAtMs: fc.oneof(between(0, 300), between(0, 1500)),
  faultMs: between(100, 6000),
  startMs: fc.oneof({ arbitrary: fc.constant(-causeAtMs), weight: 2 }, between(0, 4000)),
});

export const partitionHistories: fc.Arbitrary<InterruptedHistory> = interruptedHistories.map((history) => ({
  ...history,
  cause: history.cause === 'split' || history.cause === 'lost reply' ? 'planned' : history.cause,
  target: 'client',
}));

export const handoverHistories: fc.Arbitrary<InterruptedHistory> = interruptedHistories.map((history) => ({
  ...history,
  cause: 'handover',
  target: 'master',
  faultMs: history.outageMs,
  startMs: -causeAtMs,
}));

export function* interruptedScript(simulation: Simulation, history: InterruptedHistory): Script {
  const { world } = simulation;
  const { clock } = world;
  let failovers = 0;
  let faultsEndAt = causeAtMs + (history.cause === 'planned' ? 0 : history.outageMs + world.timings.pingMs);
  if (history.isAtSave) faultsEndAt += 2 * world.timings.eagerInfoMs;
  const chosen = (failover: Roles): void => {
    if (++failovers > 1) return;
    const { target } = history;
    if (target === 'client') {
      faultsEndAt = Math.max(faultsEndAt, clock.now + partitionClient(failover, history.faultMs));
      return;
    }
    clock.after(history.faultAtMs, () => interrupt(failover, target, history));
    faultsEndAt = Math.max(faultsEndAt, clock.now + history.faultAtMs + history.faultMs);
  };
  world.observer = history.isAtSave ? { saved: chosen } : { chosen };
  const cause = (): void => {
    causeFailover(world, history);
    const roles = { leader: world.sentinel('s1'), master: 'A', candidate: 'B' };
    if (history.cause === 'handover') world.node('A').receive(() => chosen(roles));
  };
  clock.after(causeAtMs, () => (history.startMs < 0 ? world.node('A').afterWrite.push(cause) : cause()));
  simulation.startReferenceClient();
  yield causeAtMs + history.startMs;
  simulation.startApplication();
  yield* simulation.until(() => clock.now > Math.max(faultsEndAt, causeAtMs + 700), Infinity);
  yield* simulation.finish(() => world.agreedMaster());
}

function causeFailover(world: Deployment, { cause, outageMs }: InterruptedHistory): void {
  const master = world.node('A');
  const force = (): void => world.random.pick(world.sentinels).forceFailover();
  world.trace?.log('fault', cause);
  if (cause === 'planned') return force();
  if (cause === 'handover') return master.handOver(world.node('B'));
  if (cause === 'lost reply') {
    // A long cut outlasts the move, and the wait for the old master's last replies.
    world.network.cut(client, master.name);
    world.clock.after(world.random.between(100, world.random.oneIn(2) ? 300 : 2500), () => {
      master.breakConnections();
      world.network.heal();
    });
    return force();
  }
  if (cause === 'split') world.network.partition([client, 'A', 'B', 's1']);
  else if (cause === 'hang') master.freeze();
  else master.crash();
  master.isHung = cause === 'hang';
  if (cause === 'guarded crash') world.clock.after(250, force);
  world.clock.after(outageMs, () => (cause === 'split' ? world.network.heal() : master.revive()));
}

function interrupt(
  { leader, candidate, master }: Roles,
  target: (typeof targets)[number],
  { fault, faultMs }: InterruptedHistory,
): void {
  const { world } = leader;
  const bystander = world.sentinel(leader.name === 's1' ? 's2' : 's1');
  const server = { leader, bystander, candidate: world.node(candidate), master: world.node(master) }[target];
  const peer = fault === 'cut from the client' ? client : candidate;
  world.trace?.log('fault', `${fault}: ${server.name}, for ${faultMs} ms`);
  if (fault === 'crash') server.crash();
  else if (fault === 'freeze') server.freeze();
  else if (fault === 'isolate') world.network.partition([server.name]);
  else world.network.cut(server.name, peer);
  world.clock.after(faultMs, () => {
    server.revive();
    if (fault === 'isolate') world.network.heal();
    else world.network.restore(server.name, peer);
  });
}
