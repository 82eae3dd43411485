import fc from 'fast-check';
import type { Settings } from '../../src/topology/state/topology.ts';
import { Deployment, type Setup } from './deployment.ts';
import { InvariantChecker } from './invariants.ts';
import { client } from './network.ts';
import { ModelResolver, realSubject, type Subject } from './resolver.ts';
import type { Sentinel } from './sentinel.ts';
import { shortTimings } from './timings.ts';

const obstacles = ['none', 'hung bystander', 'dead bystander', 'unreachable leader', 'reconnect'] as const;

/** A planned failover, and a resolver that starts at any moment of it. */
export interface StartHistory {
  readonly setup: Setup;
  readonly switchOn: Settings['switchOn'];
  readonly resp3: boolean;
  readonly hasFailedOverBefore: boolean;
  /** When the resolver starts, relative to `SENTINEL FAILOVER`. */
  readonly startMs: number;
  readonly obstacle: (typeof obstacles)[number];
  readonly seed: number;
  readonly usesTls: boolean;
}

export const startHistories: fc.Arbitrary<StartHistory> = fc.record({
  setup: fc.record({
    nodes: fc.constantFrom(2, 3, 4),
    sentinels: fc.constantFrom(3, 3, 5),
    wantsReplicas: fc.constant(false),
    sharesHosts: fc.boolean(),
  }),
  switchOn: fc.constantFrom('promotion', 'promotion', 'announcement'),
  resp3: fc.boolean(),
  hasFailedOverBefore: fc.boolean(),
  startMs: fc.noBias(fc.oneof(fc.integer({ min: -400, max: 400 }), fc.nat(1500), fc.nat(5000))),
  obstacle: fc.constantFrom(...obstacles),
  seed: fc.noShrink(fc.integer()),
  usesTls: fc.boolean(),
});

export const fixedSettings = {
  holdTimeoutMs: 2000,
  holdLeadMs: 10,
  onMinority: 'continue',
  discoveryTimeoutMs: 300,
  minorityAfterMs: 1500,
} as const;

/** Without the leader's events, a promotion is noticed within two polls of the candidate. */
const noticeMs = 60;
const failoverAtMs = 400;
const runMs = 3000;

/** Throws if traffic can flow to the old master after the promotion. With `withTrace`, returns the trace instead. */
export function runStartHistory(
  history: StartHistory,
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

function run(world: Deployment, history: StartHistory, subject: Subject): void {
  const { clock } = world;
  const leader = world.sentinel('s1');
  if (history.hasFailedOverBefore) {
    leader.forceFailover();
    clock.advance(15_000);
  }
  const old = leader.master;
  const missesEvents = obstruct(world, leader, history.obstacle);
  let promotedAt = Infinity;
  world.observer = { chosen: () => {}, promoted: () => void (promotedAt = clock.now) };
  clock.after(failoverAtMs, () => leader.forceFailover());
  clock.advance(failoverAtMs + history.startMs);

  const checker = new InvariantChecker(world.trace);
  const settings = { ...fixedSettings, switchOn: history.switchOn, usesTls: history.usesTls };
  const resolver = new ModelResolver(world, settings, history.resp3, subject, checker);
  if (history.obstacle === 'reconnect')
    clock.after(world.random.between(0, 700), () => resolver.links[0]?.break());
  for (const end = clock.now + runMs; clock.now < end; checker.check()) {
    clock.advance(1);
    const { master, hold } = resolver.topology;
    const lateMs = clock.now - promotedAt;
    if (master?.host === old && !hold && lateMs > (missesEvents ? noticeMs : 0))
      checker.fail('no write after the promotion', `traffic flows to ${old}, ${lateMs} ms after it`);
  }
  const { master, hold } = resolver.topology;
  if (master?.host !== leader.namedMaster || hold)
    checker.fail('ends on the master', `${leader.namedMaster}, and not ${master?.host ?? 'nowhere'}`);
  checker.check();
}

/** Returns whether the resolver can miss the leader's events. */
function obstruct(world: Deployment, leader: Sentinel, obstacle: StartHistory['obstacle']): boolean {
  if (obstacle === 'hung bystander') world.sentinel('s2').freeze();
  if (obstacle === 'dead bystander') world.sentinel('s2').crash();
  if (obstacle === 'unreachable leader') world.network.cut(client, leader.name);
  return obstacle === 'unreachable leader' || obstacle === 'reconnect';
}
