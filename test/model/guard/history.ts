import * as fc from 'fast-check';
import { nextAction } from '../../../packages/core/src/guard/next-action.ts';
import { Deployment, type Setup } from '../servers/deployment.ts';
import { weighted } from '../scenarios/faults.ts';
import { GuardAgent, type Decide } from './agent.ts';
import { GuardInvariantChecker } from './invariants.ts';
import type { Outcome } from '../simulation.ts';
import { realTimings, type Timings } from '../servers/timings.ts';

type GuardFault =
  | {
      readonly at: 'nodes' | 'sentinels';
      readonly which: number;
      readonly what: 'crash' | 'freeze' | 'revive';
    }
  /** The master crashes and is restarted `afterMs` later. */
  | { readonly at: 'restart'; readonly afterMs: number }
  /** A replica is cut off from the master, which crashes `lagMs` later. */
  | { readonly at: 'lag'; readonly replica: string; readonly lagMs: number }
  /** The next leader that publishes `step` crashes. */
  | { readonly at: 'leader'; readonly step: string }
  | { readonly at: 'guard'; readonly which: number; readonly what: 'pause' | 'resume' }
  | { readonly at: 'partition'; readonly island: readonly string[] }
  | { readonly at: 'cut'; readonly one: string; readonly other: string }
  | { readonly at: 'network'; readonly what: 'slow' | 'lossy' | 'heal' };

export interface GuardHistory {
  readonly setup: Pick<Setup, 'nodes' | 'sentinels' | 'priorities'>;
  readonly timings: Pick<Timings, 'downAfterMs' | 'failoverTimeoutMs'>;
  readonly faults: readonly { readonly afterMs: number; readonly fault: GuardFault }[];
  readonly silentMs: number | undefined;
  readonly seed: number;
}

const allProcesses = ['A', 'B', 'C', 's1', 's2', 's3', 'g1', 'g2'];
const anyFault: fc.Arbitrary<GuardFault> = fc.oneof(
  weighted(5, 'lag', { replica: fc.constantFrom('B', 'C'), lagMs: fc.nat(900) }),
  weighted(6, 'nodes', {
    which: fc.constantFrom(0, 0, 0, 1, 2),
    what: fc.constantFrom('crash', 'crash', 'freeze', 'revive'),
  }),
  weighted(3, 'restart', { afterMs: fc.oneof(fc.nat(260), fc.nat(5000)) }),
  weighted(3, 'sentinels', { which: fc.nat(4), what: fc.constantFrom('crash', 'freeze', 'revive') }),
  weighted(2, 'leader', { step: fc.constantFrom('+selected-slave', '+failover-state-wait-promotion') }),
  weighted(3, 'guard', { which: fc.nat(1), what: fc.constantFrom('pause', 'resume') }),
  weighted(2, 'partition', { island: fc.subarray(allProcesses) }),
  weighted(2, 'cut', { one: fc.constantFrom(...allProcesses), other: fc.constantFrom(...allProcesses) }),
  weighted(3, 'network', { what: fc.constantFrom('slow', 'lossy', 'heal') }),
);

export const guardHistories: fc.Arbitrary<GuardHistory> = fc.record({
  setup: fc.record({
    nodes: fc.constantFrom(3, 3, 2, 4),
    sentinels: fc.constantFrom(3, 3, 3, 5, 2),
    priorities: fc.array(fc.constantFrom(100, 100, 100, 10, 0), { minLength: 3, maxLength: 3 }),
  }),
  timings: fc.record({
    downAfterMs: fc.constantFrom(1000, 1000, 5000, 30_000),
    failoverTimeoutMs: fc.constantFrom(10_000, 60_000),
  }),
  faults: fc.array(fc.record({ afterMs: fc.oneof(fc.nat(60), fc.nat(500), fc.nat(4000)), fault: anyFault }), {
    minLength: 1,
    maxLength: 10,
    size: 'max',
  }),
  silentMs: fc.constantFrom(undefined, 3000),
  seed: fc.noShrink(fc.integer()),
});

export async function runGuardHistory(
  { setup, timings, faults, silentMs, seed }: GuardHistory,
  decide: Decide = nextAction,
  withTrace = false,
): Promise<Outcome> {
  const withWrites = { ...setup, wantsReplicas: false, writeEveryMs: 10 };
  const world = new Deployment(withWrites, { ...realTimings, ...timings }, seed, withTrace);
  const checker = new GuardInvariantChecker(world);
  world.observer = checker;
  const settings = { graceMs: 200, silentMs, dryRun: false };
  const guards = ['g1', 'g2'].map(
    (name) => new GuardAgent(world, name, settings, decide, (agent) => checker.failoverRequested(agent)),
  );
  world.clock.advance(3000);
  for (const { afterMs, fault } of faults) {
    world.clock.advance(afterMs);
    world.trace?.log('fault', JSON.stringify(fault));
    injectFault(world, guards, fault);
  }
  world.clock.advance(5000);
  return {
    violation: checker.violation ? new Error(checker.violation) : undefined,
    trace: world.trace?.lines ?? [],
  };
}

function injectFault(world: Deployment, guards: readonly GuardAgent[], fault: GuardFault): void {
  const { network, clock } = world;
  const master = world.nodes.find((node) => node.isMaster && node.state === 'up');
  switch (fault.at) {
    case 'nodes':
    case 'sentinels':
      return world[fault.at][fault.which]?.[fault.what]();
    case 'restart':
      master?.crash();
      clock.after(fault.afterMs, () => master?.revive());
      return;
    case 'lag':
      if (master) network.cut(master.name, fault.replica);
      clock.after(fault.lagMs, () => master?.crash());
      return;
    case 'leader':
      // A known limit, see docs/reference/guard.md: a sentinel that missed the election may start a second failover. So the
      // leader only crashes once all sentinels have voted.
      return world.addTrigger({
        channel: fault.step,
        inject: (leader) => {
          if (world.sentinels.every(({ vote }) => vote)) leader.crash();
        },
      });
    case 'guard':
      return guards[fault.which]?.[fault.what]();
    case 'partition':
      return network.partition(fault.island);
    case 'cut':
      return network.cut(fault.one, fault.other);
    case 'network':
      if (fault.what === 'heal') network.heal();
      else network.degrade(fault.what);
  }
}
