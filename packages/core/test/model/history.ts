import fc from 'fast-check';
import type { Settings } from '../../src/topology/state/topology.ts';
import { Deployment, type Setup } from './deployment.ts';
import { faults, injectFault, type Clients, type TimedFault } from './faults.ts';
import { InvariantChecker } from './invariants.ts';
import { ModelResolver, realSubject, type Subject } from './resolver.ts';
import { linkTimings } from './sentinel-link.ts';
import { shortTimings } from './timings.ts';

export interface History {
  readonly setup: Setup;
  readonly settings: Pick<Settings, 'switchOn' | 'holdTimeoutMs' | 'onMinority'>;
  readonly resp3: boolean;
  readonly faults: readonly TimedFault[];
  /** Seeds the network delays and the sentinels' random choices. */
  readonly seed: number;
  readonly sharesHosts: boolean;
  readonly usesTls: boolean;
}

export const settings: fc.Arbitrary<History['settings']> = fc.record({
  switchOn: fc.constantFrom('promotion', 'promotion', 'announcement'),
  holdTimeoutMs: fc.constantFrom(2000, 2000, 400, 5000, undefined),
  onMinority: fc.constantFrom('continue', 'hold'),
});

export const histories: fc.Arbitrary<History> = fc.record({
  setup: fc.record({
    nodes: fc.constantFrom(3, 3, 2, 4),
    sentinels: fc.constantFrom(3, 3, 3, 5),
    wantsReplicas: fc.boolean(),
  }),
  settings,
  resp3: fc.boolean(),
  faults,
  seed: fc.noShrink(fc.integer()),
  sharesHosts: fc.boolean(),
  usesTls: fc.boolean(),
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

/** Runs a history, and throws if an invariant is violated. With `withTrace`, returns the trace instead. */
export async function runHistory(
  history: History,
  subject: Subject = realSubject,
  withTrace = false,
): Promise<string[]> {
  const setup = { ...history.setup, sharesHosts: history.sharesHosts };
  const world = new Deployment(setup, shortTimings, history.seed, withTrace);
  const checker = new InvariantChecker(world.trace, world.client);
  const { pingIntervalMs, commandTimeoutMs } = linkTimings;
  const minorityAfterMs = pingIntervalMs + commandTimeoutMs;
  const fixed = { discoveryTimeoutMs: 300, holdLeadMs: 10, minorityAfterMs };
  const all: Settings = { ...fixed, ...history.settings, usesTls: history.usesTls };
  const resolver = new ModelResolver(world, all, history.resp3, subject, checker);
  const clients = clientsOf(world, resolver, checker);
  try {
    clients.join();
    for (const { afterMs, fault } of history.faults) {
      await world.flushMicrotasks();
      clients.arrive();
      world.clock.advance(afterMs);
      checker.check();
      injectFault(world, clients, fault);
    }
    await world.flushMicrotasks();
    clients.arrive();
    settle(world, resolver, checker);
    checker.check();
  } catch (error) {
    if (world.trace === undefined) throw error;
    world.trace.log('!', (error as Error).message);
  }
  return world.trace?.lines ?? [];
}

/** Ends all faults, and checks that the resolver reaches the master that the sentinels agree on. */
function settle(world: Deployment, resolver: ModelResolver, checker: InvariantChecker): void {
  world.clearFaults();
  world.clock.advance(Math.max(0, world.client.resumesAt - world.clock.now));
  let agreed: { readonly master: string; readonly since: number } | undefined;
  let restingSince: number | undefined;
  const begun = world.clock.now;
  let repairedAt = begun;
  while (world.clock.now - begun < recovery.endMs) {
    world.clock.advance(recovery.stepMs);
    checker.check();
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
    const { topology } = resolver;
    const isThere = topology.master?.host === agreed.master && topology.verified && !topology.hold;
    restingSince = isThere ? (restingSince ?? now) : undefined;
    if (restingSince !== undefined && now - Math.max(restingSince, agreed.since) >= recovery.restMs) return;
    if (!isThere && now - agreed.since > recovery.graceMs) {
      const state = `${topology.master?.host ?? 'nowhere'}${topology.hold ? `, held for ${topology.hold.id}` : ''}`;
      return checker.fail('ends on the master', `${agreed.master}, and not ${state}`);
    }
  }
  throw new Error('the model is wrong: the sentinels did not agree');
}

function clientsOf(
  world: Deployment,
  resolver: ModelResolver,
  checker: InvariantChecker,
): Clients & { arrive(): void } {
  const joined: { readonly arrive: () => void; readonly leave: () => void }[] = [];
  return {
    join: () => {
      const member = checker.client(`client ${joined.length + 1}`);
      const unfollow = resolver.followers.add(member.follower);
      joined.push({
        arrive: () => member.joined(resolver.topology),
        leave: () => {
          unfollow();
          member.left();
        },
      });
    },
    leave: (which) => joined[which % joined.length]?.leave(),
    throw: () => checker.letThrow(),
    suspect: (node) =>
      world.client.read(() => resolver.observe({ type: 'suspect', address: world.node(node).address })),
    breakLink: (which) => resolver.links[which]?.break(),
    arrive: () => {
      for (const { arrive } of joined) arrive();
    },
  };
}
