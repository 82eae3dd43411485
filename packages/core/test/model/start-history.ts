import fc from 'fast-check';
import { client } from './network.ts';
import {
  between,
  nodeOptions,
  quietProcesses,
  seeds,
  Simulation,
  switchOn,
  type BaseHistory,
  type Outcome,
  type RunOptions,
  type Script,
} from './simulation.ts';
import { shortTimings } from './timings.ts';
import { steadyWriters } from './writer.ts';

const obstacles = ['none', 'hung bystander', 'dead bystander', 'unreachable leader', 'reconnect'] as const;

/** A planned failover, and an application that starts at any moment of it. */
export interface StartHistory extends BaseHistory {
  readonly hasFailedOverBefore: boolean;
  /** When the application starts, relative to `SENTINEL FAILOVER`. */
  readonly startMs: number;
  readonly obstacle: (typeof obstacles)[number];
}

export const startHistories: fc.Arbitrary<StartHistory> = fc.record({
  setup: fc.record({
    nodes: fc.constantFrom(2, 3, 4),
    sentinels: fc.constantFrom(3, 3, 5),
    wantsReplicas: fc.constant(false),
    sharesHosts: fc.boolean(),
    isResp2: fc.boolean(),
  }),
  process: quietProcesses,
  options: fc.record({ switchOn, node: nodeOptions }),
  writers: fc.tuple(steadyWriters),
  hasFailedOverBefore: fc.boolean(),
  startMs: fc.oneof(between(-400, 400), between(0, 1500), between(0, 5000)),
  obstacle: fc.constantFrom(...obstacles),
  seed: seeds,
});

/** Without the leader's events, a promotion is noticed within two polls of the candidate. */
const noticeMs = 60;
const failoverAtMs = 400;
const runMs = 3000;

export function runStartHistory(history: StartHistory, { subject, withTrace }: RunOptions): Promise<Outcome> {
  const simulation = new Simulation(history, shortTimings, withTrace);
  return simulation.run(script(simulation, history), subject);
}

function* script(simulation: Simulation, { hasFailedOverBefore, obstacle, startMs }: StartHistory): Script {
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
    if (simulation.target === old && lateMs > (missesEvents ? noticeMs : 0))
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
