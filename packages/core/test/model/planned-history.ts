import fc from 'fast-check';
import type { Settings } from '../../src/topology/state/topology.ts';
import { Deployment, type Setup } from './deployment.ts';
import { InvariantChecker } from './invariants.ts';
import { ModelResolver, realSubject, type Subject } from './resolver.ts';
import { fixedSettings } from './start-history.ts';
import { realTimings, shortTimings } from './timings.ts';

/** A planned failover within the assumptions of `docs/guarantees.md`. Times are relative to `SENTINEL FAILOVER`. */
export interface PlannedHistory {
  readonly setup: Setup;
  readonly settings: Pick<Settings, 'switchOn' | 'holdLeadMs' | 'usesTls'>;
  readonly resp3: boolean;
  /** The further latency between the client and the leader, one way. */
  readonly distanceMs: number;
  /** Whether the other servers are as distant as the leader. */
  readonly areAllDistant: boolean;
  /** When the resolver starts. */
  readonly startMs: number;
  readonly stalls: readonly { readonly atMs: number; readonly durationMs: number }[];
  readonly seed: number;
}

const between = (min: number, max: number): fc.Arbitrary<number> => fc.noBias(fc.integer({ min, max }));

const failoverAtMs = 1000;
const maxRunMs = 20_000;
const maxLeaderLatencyMs = 40;
/** `safeUntil()` dates an event by the shortest round trip, and has a margin of 3 ms. So latencies are 1 to 4 ms. */
const maxLatencyMs = 4;
const timings = { ...shortTimings, minTickMs: realTimings.minTickMs };

export const plannedHistories: fc.Arbitrary<PlannedHistory> = fc.record({
  setup: fc.record({
    nodes: fc.constantFrom(2, 3),
    sentinels: fc.constant(3),
    wantsReplicas: fc.boolean(),
    sharesHosts: fc.boolean(),
  }),
  settings: fc.record({
    switchOn: fc.constantFrom('promotion', 'announcement'),
    holdLeadMs: fc.constantFrom(10, 10, 100),
    usesTls: fc.boolean(),
  }),
  resp3: fc.boolean(),
  distanceMs: fc.oneof(fc.constant(0), between(0, maxLeaderLatencyMs - maxLatencyMs)),
  areAllDistant: fc.boolean(),
  startMs: fc.oneof({ arbitrary: fc.constant(-failoverAtMs), weight: 2 }, between(-200, 400)),
  stalls: fc.array(
    fc.record({ atMs: between(-100, 400), durationMs: fc.oneof(between(1, 150), between(1, 5000)) }),
    { maxLength: 3 },
  ),
  seed: fc.noShrink(fc.integer()),
});

/** Throws if `safeUntil()` is ever later than the promotion. With `withTrace`, returns the trace instead. */
export function runPlannedHistory(
  history: PlannedHistory,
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

function run(world: Deployment, history: PlannedHistory, subject: Subject): void {
  const { clock, client } = world;
  let promotedAt = Infinity;
  world.observer = { chosen: () => {}, promoted: () => void (promotedAt = clock.now) };
  schedule(world, history);
  clock.advance(failoverAtMs + history.startMs);

  const checker = new InvariantChecker(world.trace, client);
  const settings = { ...fixedSettings, ...history.settings };
  const resolver = new ModelResolver(world, settings, history.resp3, subject, checker);
  let hasSent = false;
  let safeThrough = -Infinity;
  for (; clock.now < maxRunMs; checker.check()) {
    clock.advance(1);
    const { topology } = resolver;
    // After a stall, the reply check waits until the sentinels' events have been read.
    if (clock.now < client.resumesAt || topology.master === undefined) continue;
    if (topology.master.host !== 'A') return checker.check();
    // A resolver that starts with a hold has no reply to check.
    hasSent ||= topology.hold === undefined;
    if (!hasSent) continue;
    const until = subject.safeUntil(topology);
    safeThrough = Math.max(safeThrough, until === Infinity ? clock.now : until);
    if (safeThrough > promotedAt)
      checker.fail('safeUntil is never late', `${safeThrough - promotedAt} ms after the promotion`);
  }
  checker.fail('ends on the master', 'traffic has not moved');
  checker.check();
}

function schedule(world: Deployment, { distanceMs, areAllDistant, stalls }: PlannedHistory): void {
  const { clock, network } = world;
  const leader = world.sentinel('s1');
  network.maxLatencyMs = maxLatencyMs;
  for (const server of areAllDistant ? [...world.sentinels, ...world.nodes] : [leader])
    server.distanceMs = distanceMs;
  clock.after(failoverAtMs, () => leader.forceFailover());
  for (const { atMs, durationMs } of stalls)
    clock.after(failoverAtMs + atMs, () => {
      world.trace?.log('fault', `the client stops for ${durationMs} ms`);
      world.client.stop(durationMs);
    });
}
