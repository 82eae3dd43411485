import * as fc from 'fast-check';
import { faultyHistory, between } from './arbitraries.ts';
import type { BaseHistory, Script, Simulation } from '../simulation.ts';

/** The sentinel on the master's host leads a planned failover, and is then stopped, as by a `preStop` hook. */
export interface EvictionHistory extends BaseHistory {
  /** When the application starts, relative to `SENTINEL FAILOVER`. */
  readonly startMs: number;
  /** When the leader and the master stop, relative to the promotion. */
  readonly leaderStopMs: number;
  readonly masterStopMs: number;
  /** When both are started again, relative to the promotion. */
  readonly restartMs: number;
}

export const evictionHistories: fc.Arbitrary<EvictionHistory> = fc.record({
  ...faultyHistory({ sharesHosts: fc.constant(true) }),
  startMs: between(-1000, 1000),
  leaderStopMs: between(0, 1500),
  masterStopMs: between(0, 1500),
  restartMs: between(1600, 4000),
});

const failoverAtMs = 1000;

export function* evictionScript(simulation: Simulation, history: EvictionHistory): Script {
  const { world, checker } = simulation;
  const { clock } = world;
  const [leader, old] = [world.sentinel('s1'), world.node('A')];
  const others = world.sentinels.filter((one) => one !== leader);
  let restartAt = Infinity;
  const evict = (): void => {
    world.observer = undefined;
    restartAt = clock.now + history.restartMs;
    clock.after(history.leaderStopMs, () => leader.crash());
    clock.after(history.masterStopMs, () => old.crash());
    clock.at(restartAt, () => world.clearFaults());
  };
  world.observer = { chosen: () => {}, promoted: evict };
  clock.after(failoverAtMs, () => leader.forceFailover());
  let wasAlone = false;
  // A hello message is in flight for less than this interval.
  clock.every(15, () => {
    const { target = old.name } = simulation;
    const isAlone =
      target !== old.name && others.every((one) => one.namedMaster === old.name && !one.failover);
    if (isAlone && wasAlone)
      checker.fail('no move is undone', `traffic flows to ${target}, of which only the leader knows`);
    wasAlone = isAlone;
  });
  simulation.startReferenceClient();
  yield failoverAtMs + history.startMs;
  simulation.startApplication();
  yield* simulation.until(() => clock.now > restartAt, 6000);
  yield* simulation.finish(() => world.agreedMaster());
}
