import fc from 'fast-check';
import { Deployment, type Setup } from './deployment.ts';
import { InvariantChecker } from './invariants.ts';
import { ModelResolver, realSubject, type Subject } from './resolver.ts';
import { fixedSettings } from './start-history.ts';
import { shortTimings } from './timings.ts';

/** The sentinel on the master's host leads a planned failover, and is then stopped, as by a `preStop` hook. */
export interface EvictionHistory {
  readonly setup: Setup;
  readonly resp3: boolean;
  /** When the resolver starts, relative to `SENTINEL FAILOVER`. */
  readonly startMs: number;
  /** When the leader and the master stop, relative to the promotion. */
  readonly leaderStopMs: number;
  readonly masterStopMs: number;
  /** When both are started again, relative to the promotion. */
  readonly restartMs: number;
  readonly seed: number;
}

const between = (min: number, max: number): fc.Arbitrary<number> => fc.noBias(fc.integer({ min, max }));

export const evictionHistories: fc.Arbitrary<EvictionHistory> = fc.record({
  setup: fc.record({
    nodes: fc.constantFrom(2, 3, 4),
    sentinels: fc.constantFrom(3, 3, 5),
    wantsReplicas: fc.constant(false),
    sharesHosts: fc.constant(true),
  }),
  resp3: fc.boolean(),
  startMs: between(-1000, 1000),
  leaderStopMs: between(0, 1500),
  masterStopMs: between(0, 1500),
  restartMs: between(1600, 4000),
  seed: fc.noShrink(fc.integer()),
});

const failoverAtMs = 1000;
const runMs = 6000;

/** Throws if traffic moves to a replica that only the leader reports. With `withTrace`, returns the trace instead. */
export function runEvictionHistory(
  history: EvictionHistory,
  subject: Subject = realSubject,
  withTrace = false,
): Promise<string[]> {
  const world = new Deployment(history.setup, shortTimings, history.seed, withTrace);
  try {
    run(world, history, subject);
  } catch (error) {
    if (world.trace === undefined) throw error;
    world.trace.log('!', (error as Error).message);
  }
  return Promise.resolve(world.trace?.lines ?? []);
}

function run(world: Deployment, history: EvictionHistory, subject: Subject): void {
  const { clock } = world;
  const [leader, old] = [world.sentinel('s1'), world.node('A')];
  const evict = (): void => {
    world.observer = undefined;
    clock.after(history.leaderStopMs, () => leader.crash());
    clock.after(history.masterStopMs, () => old.crash());
    clock.after(history.restartMs, () => world.clearFaults());
  };
  world.observer = { chosen: () => {}, promoted: evict };
  clock.after(failoverAtMs, () => leader.forceFailover());
  clock.advance(failoverAtMs + history.startMs);

  const checker = new InvariantChecker(world.trace);
  const settings = { ...fixedSettings, switchOn: 'promotion' } as const;
  const resolver = new ModelResolver(world, settings, history.resp3, subject, checker);
  const others = world.sentinels.filter((one) => one !== leader);
  for (const end = clock.now + runMs; clock.now < end; checker.check()) {
    clock.advance(5);
    const { master, hold } = resolver.topology;
    if (master === undefined || master.host === old.name || hold) continue;
    if (others.every((one) => one.namedMaster === old.name && !one.failover))
      checker.fail('no move is undone', `traffic flows to ${master.host}, of which only the leader knows`);
  }
}
