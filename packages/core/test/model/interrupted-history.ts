import fc from 'fast-check';
import type { Settings } from '../../src/topology/state/topology.ts';
import { partitionClient } from './client-partition.ts';
import { Deployment, type Setup } from './deployment.ts';
import type { Failover } from './failover.ts';
import { InvariantChecker } from './invariants.ts';
import { client } from './network.ts';
import { ModelResolver, realSubject, type Subject } from './resolver.ts';
import { fixedSettings } from './start-history.ts';
import { realTimings, shortTimings } from './timings.ts';
import { sampleMs, toleranceMs, Traffic } from './traffic.ts';

const causes = ['planned', 'planned', 'crash', 'guarded crash', 'hang'] as const;
const targets = ['leader', 'leader', 'candidate', 'master', 'bystander'] as const;
const faults = ['crash', 'freeze', 'isolate', 'cut from the candidate', 'cut from the client'] as const;

/** A failover, and one further fault during it. */
export interface InterruptedHistory {
  readonly setup: Setup;
  readonly switchOn: Settings['switchOn'];
  readonly resp3: boolean;
  readonly cause: (typeof causes)[number];
  /** How long the master is down, unless the failover is planned. */
  readonly outageMs: number;
  readonly target: (typeof targets)[number] | 'client';
  readonly fault: (typeof faults)[number];
  /** When the fault begins, relative to the selection of the candidate. */
  readonly faultAtMs: number;
  readonly faultMs: number;
  /** When the resolver starts, relative to the cause. */
  readonly startMs: number;
  readonly seed: number;
}

const between = (min: number, max: number): fc.Arbitrary<number> => fc.noBias(fc.integer({ min, max }));

const causeAtMs = 400;

export const interruptedHistories: fc.Arbitrary<InterruptedHistory> = fc.record({
  setup: fc.record({
    nodes: fc.constantFrom(3, 3, 2),
    sentinels: fc.constantFrom(3, 3, 3, 5),
    wantsReplicas: fc.constant(false),
    sharesHosts: fc.boolean(),
  }),
  switchOn: fc.constantFrom('promotion', 'promotion', 'announcement'),
  resp3: fc.boolean(),
  cause: fc.constantFrom(...causes),
  outageMs: fc.oneof(between(1000, 3000), between(3000, 8000)),
  target: fc.constantFrom(...targets),
  fault: fc.constantFrom(...faults),
  faultAtMs: fc.oneof(between(0, 300), between(0, 1500)),
  faultMs: between(100, 6000),
  startMs: fc.oneof({ arbitrary: fc.constant(-causeAtMs), weight: 2 }, between(0, 4000)),
  seed: fc.noShrink(fc.integer()),
});

export const partitionHistories: fc.Arbitrary<InterruptedHistory> = interruptedHistories.map((history) => ({
  ...history,
  target: 'client',
}));

/** A sentinel reconnects to a node once per ping, and an outage must be able to outlast an early move. */
const timings = { ...shortTimings, pingMs: realTimings.pingMs, downAfterMs: 2000, failoverTimeoutMs: 4000 };

/** The traffic that one failover may lose. A resolver notices a crash only after a round trip. */
const maxLostMs = { promotion: 1500 + toleranceMs, announcement: 0 };
const maxRunMs = 60_000;

/** Throws if traffic is lost that the reference client keeps. With `withTrace`, returns the trace instead. */
export function runInterruptedHistory(
  history: InterruptedHistory,
  subject: Subject = realSubject,
  withTrace = false,
): Promise<string[]> {
  const world = new Deployment(history.setup, timings, history.seed, withTrace);
  try {
    run(world, history, subject);
  } catch (error) {
    if (world.trace === undefined) throw error;
    world.trace.log('!', (error as Error).message);
  }
  return Promise.resolve(world.trace?.lines ?? []);
}

function run(world: Deployment, history: InterruptedHistory, subject: Subject): void {
  const { clock } = world;
  const checker = new InvariantChecker(world.trace);
  const traffic = new Traffic(world);
  const settings = { ...fixedSettings, switchOn: history.switchOn };
  let resolver: ModelResolver | undefined;
  let failovers = 0;
  let faultsEndAt = causeAtMs + (history.cause === 'planned' ? 0 : history.outageMs + timings.pingMs);
  const chosen = (failover: Failover): void => {
    if (++failovers > 1) return;
    const { target } = history;
    if (target === 'client') {
      faultsEndAt = Math.max(faultsEndAt, clock.now + partitionClient(failover, history.faultMs));
      return;
    }
    clock.after(history.faultAtMs, () => interrupt(failover, target, history));
    faultsEndAt = Math.max(faultsEndAt, clock.now + history.faultAtMs + history.faultMs);
  };
  world.observer = { chosen, promoted: () => {} };
  clock.after(causeAtMs, () => causeFailover(world, history));
  clock.after(causeAtMs + history.startMs, () => {
    resolver = new ModelResolver(world, settings, history.resp3, subject, checker);
  });

  for (; clock.now < maxRunMs; checker.check()) {
    clock.advance(sampleMs);
    const { master, hold, verified } = resolver?.topology ?? {};
    const target = verified && !hold ? master?.host : undefined;
    if (resolver) traffic.send(target);
    traffic.update();
    if (clock.now <= faultsEndAt || target === undefined || target !== world.agreedMaster()) continue;
    const lostMs = traffic.lostMs(target);
    if (lostMs > failovers * maxLostMs[history.switchOn])
      checker.fail('traffic survives', `${target} lacks ${lostMs} ms that only our client sent elsewhere`);
    return checker.check();
  }
  if (world.agreedMaster()) checker.fail('ends on the master', 'traffic has not resumed');
  checker.check();
}

function causeFailover(world: Deployment, { cause, outageMs }: InterruptedHistory): void {
  const master = world.node('A');
  const force = (): void => world.random.pick(world.sentinels)?.forceFailover();
  world.trace?.log('fault', cause);
  if (cause === 'planned') return force();
  if (cause === 'hang') master.freeze();
  else master.crash();
  if (cause === 'guarded crash') world.clock.after(250, force);
  world.clock.after(outageMs, () => master.revive());
}

function interrupt(
  { leader, candidate, master }: Failover,
  target: (typeof targets)[number],
  { fault, faultMs }: InterruptedHistory,
): void {
  const { world } = leader;
  const bystander = world.sentinel(leader.name === 's1' ? 's2' : 's1');
  const server = { leader, bystander, candidate: world.node(candidate), master: world.node(master) }[target];
  world.trace?.log('fault', `${fault}: ${server.name}, for ${faultMs} ms`);
  if (fault === 'crash') server.crash();
  else if (fault === 'freeze') server.freeze();
  else if (fault === 'isolate') world.network.partition([server.name]);
  else world.network.cut(server.name, fault === 'cut from the client' ? client : candidate);
  world.clock.after(faultMs, () => {
    server.revive();
    world.network.heal();
  });
}
