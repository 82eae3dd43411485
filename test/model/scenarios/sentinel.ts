import * as fc from 'fast-check';
import { faultyHistory } from './arbitraries.ts';
import { faults, injectFault, type Clients, type TimedFault } from './faults.ts';
import type { BaseHistory, Script, Simulation } from '../simulation.ts';

export interface History extends BaseHistory {
  readonly faults: readonly TimedFault[];
}

export const histories: fc.Arbitrary<History> = fc.record({
  ...faultyHistory(
    { wantsReplicas: fc.boolean() },
    {
      hold: fc.constantFrom(undefined, undefined, { timeoutMs: 400 }, { timeoutMs: 5000 }, false as const),
      onMinority: fc.constantFrom('continue', 'hold'),
    },
  ),
  faults,
});

/** How long the sentinels and a resolver may take to agree once there are no more faults. */
const recovery = {
  stepMs: 500,
  /** A history ends when the sentinels and the resolver have agreed for this long. */
  restMs: 3000,
  /** One refresh interval (at most 6 s), plus the time to act on it. */
  graceMs: 8000,
  /** After this an operator helps sentinels that cannot agree. */
  repairAfterMs: 20_000,
  endMs: 120_000,
} as const;

export function* sentinelScript(simulation: Simulation, history: History): Script {
  const { world, process } = simulation;
  const clients = clientsOf(simulation);
  simulation.startReferenceClient();
  simulation.startApplication();
  yield 1;
  clients.join();
  for (const { afterMs, fault } of history.faults) {
    yield afterMs;
    injectFault(world, clients, fault);
  }
  world.clearFaults();
  process.disarm();
  yield* simulation.until(() => !process.isStalled, Infinity);
  for (const writer of simulation.writers) writer.denseUntil = 0;
  const clearedAt = world.clock.now;
  yield* settle(simulation);
  yield* simulation.finish(() => world.agreedMaster(), clearedAt);
}

/** Checks that the resolver reaches the master that the sentinels agree on. */
function* settle(simulation: Simulation): Script {
  const { world, checker } = simulation;
  let agreed: { readonly master: string; readonly since: number } | undefined;
  let restingSince: number | undefined;
  const begun = world.clock.now;
  let repairedAt = begun;
  while (world.clock.now - begun < recovery.endMs) {
    yield recovery.stepMs;
    const { now } = world.clock;
    const master = world.agreedMaster();
    if (master !== agreed?.master) agreed = master === undefined ? undefined : { master, since: now };
    if (agreed === undefined) {
      restingSince = undefined;
      if (now - repairedAt < recovery.repairAfterMs) continue;
      repairedAt = now;
      world.repair();
      continue;
    }
    const { topology, target } = simulation;
    const isThere = target === agreed.master && topology?.verified === true;
    restingSince = isThere ? (restingSince ?? now) : undefined;
    if (restingSince !== undefined && now - Math.max(restingSince, agreed.since) >= recovery.restMs) return;
    if (!isThere && now - agreed.since > recovery.graceMs) {
      const state = `${topology?.master?.host ?? 'nowhere'}${topology?.hold ? `, held for ${topology.hold.id}` : ''}`;
      return checker.fail('ends on the master', `${agreed.master}, and not ${state}`);
    }
  }
  throw new Error('the model is wrong: the sentinels did not agree');
}

function clientsOf(simulation: Simulation): Clients {
  const { world, process, checker } = simulation;
  const leaves: (() => void)[] = [];
  const join = (): void => {
    const member = checker.client(`client ${leaves.length + 1}`);
    const unfollow = simulation.resolver?.follow(member.follower);
    // A follower starts to follow in a microtask.
    queueMicrotask(() => member.joined(simulation.topology));
    leaves.push(() => {
      unfollow?.();
      member.left();
    });
  };
  return {
    join: () => process.request(join),
    leave: (which) => process.request(() => leaves[which % leaves.length]?.()),
    throw: () => checker.letThrow(),
    suspect: (node) => process.request(() => simulation.resolver?.suspect(world.node(node).address)),
    stop: () => {
      const { random } = world;
      const ms = random.oneIn(2) ? random.between(20, 300) : random.between(300, 5000);
      const place = random.pick(['callback', 'instruction', 'idle'] as const);
      process.stall({ place, skip: random.between(0, 10), ms });
    },
  };
}
