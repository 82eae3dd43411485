import * as fc from 'fast-check';
import { baseHistory, between } from './arbitraries.ts';
import { client } from '../base/network.ts';
import type { BaseHistory, Script, Simulation } from '../simulation.ts';

const obstacles = ['none', 'hung bystander', 'dead bystander', 'unreachable leader', 'reconnect'] as const;

/** A planned failover, and an application that starts at any moment of it. */
export interface StartHistory extends BaseHistory {
  readonly hasFailedOverBefore: boolean;
  /** When the application starts, relative to `SENTINEL FAILOVER`. */
  readonly startMs: number;
  readonly obstacle: (typeof obstacles)[number];
}

export const startHistories: fc.Arbitrary<StartHistory> = fc.record({
  ...baseHistory(),
  hasFailedOverBefore: fc.boolean(),
  startMs: fc.oneof(between(-400, 400), between(0, 1500), between(0, 5000)),
  obstacle: fc.constantFrom(...obstacles),
});

/** Without the leader's events, a promotion is noticed after a new connection to the candidate. */
const noticeMs = { tcp: 60, tls: 85 };
const failoverAtMs = 400;
const runMs = 3000;

export function* startScript(
  simulation: Simulation,
  { hasFailedOverBefore, obstacle, startMs }: StartHistory,
): Script {
  const { world, checker } = simulation;
  const { clock, network, promotions } = world;
  const leader = world.sentinel('s1');
  simulation.startReferenceClient();
  if (hasFailedOverBefore) {
    leader.forceFailover();
    yield 10_000;
  }
  const [old, count] = [leader.master, promotions.length];
  if (obstacle === 'hung bystander') world.sentinel('s2').freeze();
  if (obstacle === 'dead bystander') world.sentinel('s2').crash();
  if (obstacle === 'unreachable leader') network.cut(client, leader.name);
  const missesEvents = obstacle === 'unreachable leader' || obstacle === 'reconnect';
  clock.after(failoverAtMs, () => leader.forceFailover());
  yield failoverAtMs + startMs;

  simulation.startApplication();
  if (obstacle === 'reconnect') clock.after(world.random.between(0, 700), () => leader.breakConnections());
  const isOver = (): boolean => {
    const lateMs = clock.now - (promotions[count]?.at ?? Infinity);
    if (
      simulation.target === old &&
      lateMs > (missesEvents ? noticeMs[simulation.history.options.node ? 'tls' : 'tcp'] : 0)
    )
      checker.fail(
        'no write after the promotion',
        `traffic flows to ${old}, ${lateMs.toFixed(1)} ms after it`,
      );
    return (
      lateMs > 0 && world.agreedMaster() === simulation.target && simulation.target === leader.namedMaster
    );
  };
  yield* simulation.until(isOver, runMs, 2);
  if (simulation.target !== leader.namedMaster)
    checker.fail('ends on the master', `${leader.namedMaster}, and not ${simulation.target ?? 'nowhere'}`);
  yield* simulation.finish(() => leader.namedMaster);
}
