import * as fc from 'fast-check';
import { addressKey } from '../../../packages/core/src/address.ts';
import { pollTargets } from '../../../packages/core/src/topology/polling/poll-targets.ts';
import type { Notice } from '../../../packages/core/src/topology/replies/sentinel-messages.ts';
import {
  emptyTopology,
  type Observation,
  type Settings,
} from '../../../packages/core/src/topology/state/topology.ts';
import { VirtualClock } from '../base/clock.ts';
import { nodePort } from '../servers/redis-node.ts';
import { InvariantChecker } from '../checkers/invariants.ts';
import { sentinelPort } from '../servers/sentinel.ts';
import type { Outcome, RunOptions } from '../simulation.ts';
import { Trace } from '../base/trace.ts';

/** Random observations, in orders that no sentinel would produce. The invariants must hold here too. */
export interface FuzzHistory {
  readonly settings: Pick<Settings, 'switchOn' | 'holdTimeoutMs' | 'onMinority'>;
  readonly steps: readonly { readonly afterMs: number; readonly observation: Observation }[];
}

const sentinelNames = ['s1', 's2', 's3', 's4', 's5'];
const sentinelAddress = (name: string): { host: string; port: number } => ({
  host: name,
  port: sentinelPort,
});
const sentinelName = fc.constantFrom(...sentinelNames);
const sentinel = sentinelName.map((name) => addressKey(sentinelAddress(name)));
const address = fc.constantFrom('A', 'B', 'C', 'D').map((host) => ({ host, port: nodePort }));
const stage = fc.constantFrom('selected', 'promoting', 'waiting', 'promoted');
const maybe = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.option(arbitrary, { nil: undefined, freq: 4 });
const only = <const T>(value: T): fc.Arbitrary<T> => fc.constant(value);

const notice: fc.Arbitrary<Notice> = fc.oneof(
  fc.record({ kind: only('failover'), stage, candidate: address }),
  fc.record({ kind: only('failover'), stage, candidate: address }),
  fc.record({ kind: only('switched'), from: address, to: address }),
  fc.constantFrom<Notice>({ kind: 'begun' }, { kind: 'aborted' }, { kind: 'down' }, { kind: 'changed' }),
);

const replica = fc
  .record({ address, healthy: fc.boolean(), isDown: fc.boolean() })
  .map(({ address: { host, port }, ...health }) => ({
    ...{ host, port, masterLinkDownMs: 0, offset: 0, lagBytes: 0, priority: 100 },
    ...health,
  }));

const report = fc.record({
  master: maybe(address),
  configEpoch: fc.nat(4),
  leading: fc.boolean(),
  failover: fc.option(fc.record({ stage, candidate: address }), { nil: undefined, freq: 1 }),
  replicas: fc.option(fc.tuple(replica), { nil: [], freq: 2 }),
  undemoted: fc.option(fc.tuple(address), { nil: [], freq: 3 }),
  peers: fc.subarray(sentinelNames).map((names) => names.map((id) => ({ id, address: sentinelAddress(id) }))),
  tickMs: maybe(fc.integer({ min: 52, max: 100 })),
});

const offset = fc.nat(2);

const past = fc.record({ id: fc.constantFrom('a', 'b'), offset });

const role = fc.oneof(
  {
    weight: 4,
    arbitrary: fc
      .record({ kind: only('master'), offset, replicas: fc.nat(1), wantsReplicas: fc.boolean() })
      .chain((master) =>
        fc.record({ history: past, before: past }).map((fields) => ({ ...master, ...fields })),
      ),
  },
  {
    weight: 2,
    arbitrary: fc.record({ kind: only('replica'), of: maybe(address), linkUp: fc.boolean(), offset }),
  },
  { weight: 1, arbitrary: only({ kind: 'unreachable' as const, error: new Error('unreachable') }) },
);

const view = fc
  .record({
    name: sentinelName,
    state: fc.constantFrom('connecting', 'connected', 'connected', 'lost'),
    ago: fc.nat(1500),
  })
  .map(({ name, state, ago }) => ({
    address: sentinelAddress(name),
    id: name,
    configured: true,
    state,
    ago,
  }));

/** `askedAt` and `lastSeenAt` are generated as ages, and converted to timestamps during the run. */
const anyObservation: fc.Arbitrary<Observation> = fc.oneof(
  {
    weight: 4,
    arbitrary: view.map(({ ago, ...rest }) => ({
      type: 'sentinel' as const,
      sentinel: addressKey(rest.address),
      view: { ...rest, lastSeenAt: ago, report: undefined, error: undefined },
    })),
  },
  { weight: 1, arbitrary: fc.record({ type: only('forgotten'), sentinel }) },
  { weight: 8, arbitrary: fc.record({ type: only('report'), sentinel, report, askedAt: fc.nat(400) }) },
  { weight: 6, arbitrary: fc.record({ type: only('notice'), sentinel, notice }) },
  { weight: 9, arbitrary: fc.record({ type: only('role'), address, role }) },
  { weight: 1, arbitrary: fc.record({ type: only('suspect'), address }) },
  { weight: 1, arbitrary: fc.record({ type: only('lacks-replicas'), address }) },
  {
    weight: 2,
    arbitrary: fc.record({
      type: only('readers'),
      nodes: fc.uniqueArray(address, { maxLength: 3, selector: addressKey }),
    }),
  },
);

export const fuzzHistories: fc.Arbitrary<FuzzHistory> = fc.record({
  settings: fc.record({
    switchOn: fc.constantFrom('announcement', 'announcement', 'promotion'),
    holdTimeoutMs: fc.constantFrom(2000, 2000, 400, 5000, undefined),
    onMinority: fc.constantFrom('continue', 'hold'),
  }),
  steps: fc.array(
    fc.record({ afterMs: fc.oneof(fc.nat(20), fc.nat(300), fc.nat(3000)), observation: anyObservation }),
    {
      maxLength: 60,
      size: 'max',
    },
  ),
});

/** Runs the observations and due ticks through `step()` alone. */
export async function runFuzzHistory(
  history: FuzzHistory,
  { subject, withTrace }: RunOptions,
): Promise<Outcome> {
  const clock = new VirtualClock();
  const trace = withTrace ? new Trace(clock) : undefined;
  const checker = new InvariantChecker(trace);
  const followers = new subject.Followers((error) => checker.threw(error));
  const { holdTimeoutMs = 0 } = history.settings;
  // 2000 stands for the default options.
  const stallTimeoutMs = holdTimeoutMs === 2000 ? 10_000 : holdTimeoutMs;
  let topology = emptyTopology(
    { discoveryTimeoutMs: 300, minorityAfterMs: 1500, holdLeadMs: 10, stallTimeoutMs, ...history.settings },
    clock.now,
  );
  const observe = (observation: Observation): void => {
    const before = topology;
    const { now } = clock;
    const [after, changes] = subject.step(before, observation, now);
    topology = after;
    for (const change of changes) {
      if (change.type === 'hold' || change.type === 'release') followers.notify(change);
      else if (change.type === 'move' && change.from) followers.notify(change);
    }
    checker.checkTransition({ before, observation, after, changes, now });
    checker.checkFollowers(after);
    checker.checkPollTargets(after, pollTargets(after, now), subject.nextDeadline(after, now), now);
  };
  const client = checker.client('client');
  followers.add(client.follower);
  await Promise.resolve();
  client.joined(topology);
  for (const { afterMs, observation } of history.steps) {
    const until = clock.now + afterMs;
    for (
      let due = subject.nextDeadline(topology, clock.now);
      due < until;
      due = subject.nextDeadline(topology, clock.now)
    ) {
      clock.advance(due - clock.now);
      observe({ type: 'tick' });
    }
    clock.advance(until - clock.now);
    observe(withTimestamps(observation, clock.now));
    if (checker.violation) break;
  }
  return { violation: checker.violation, trace: trace?.lines ?? [] };
}

function withTimestamps(observation: Observation, now: number): Observation {
  if (observation.type === 'report') return { ...observation, askedAt: now - observation.askedAt };
  if (observation.type !== 'sentinel') return observation;
  return { ...observation, view: { ...observation.view, lastSeenAt: now - observation.view.lastSeenAt } };
}
