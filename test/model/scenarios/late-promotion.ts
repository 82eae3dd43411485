import * as fc from 'fast-check';
import { faultyHistory, between } from './arbitraries.ts';
import { client } from '../base/network.ts';
import type { Roles } from '../servers/failover.ts';
import type { BaseHistory, Script, Simulation } from '../simulation.ts';

const targets = ['candidate', 'candidate', 'leader', 'both'] as const;
const faults = ['freeze', 'freeze', 'crash', 'isolate'] as const;
const phases = ['+selected-slave', '+failover-state-wait-promotion', '+promoted-slave'] as const;

/** A planned failover whose candidate or leader fails, and returns at about the time at which a hold expires. */
export interface LatePromotionHistory extends BaseHistory {
  readonly target: (typeof targets)[number];
  readonly fault: (typeof faults)[number];
  /** The fault begins at this event of the leader. */
  readonly phase: (typeof phases)[number];
  /** The fault lasts for the sum of these two. */
  readonly limitMs: number;
  readonly offsetMs: number;
  /** Whether the sentinels cannot reach the candidate meanwhile, so that they do not undo its promotion. */
  readonly hidesCandidate?: boolean;
}

export const latePromotionHistories: fc.Arbitrary<LatePromotionHistory> = fc.record({
  ...faultyHistory({ hasBackup: fc.constant(false) }, { switchOn: fc.constant('announcement') }),
  target: fc.constantFrom(...targets),
  fault: fc.constantFrom(...faults),
  phase: fc.oneof(fc.constantFrom(...phases), fc.constant('+selected-slave')),
  limitMs: fc.constantFrom(1500, 2000, 10_000, 10_000),
  offsetMs: fc.oneof(between(-150, 150), between(-1200, 1200)),
});

const failoverAtMs = 400;
/** The time for a new connection to the candidate, and a poll. */
const noticeMs = 60;
/** How long traffic waits for the sentinels to undo a promotion. */
const undoMs = 30_000;

export function* latePromotionScript(simulation: Simulation, history: LatePromotionHistory): Script {
  const { world } = simulation;
  const leader = world.sentinel('s1');
  let hasFaultBegun = false;
  world.onPublish = (channel) => {
    if (channel !== history.phase || hasFaultBegun || !leader.failover) return;
    hasFaultBegun = true;
    // The leader first completes its tick.
    world.clock.after(0, interrupt.bind(undefined, leader.failover, history));
  };
  checkReleases(simulation);
  simulation.startReferenceClient();
  simulation.startApplication();
  yield failoverAtMs;
  leader.forceFailover();
  yield* simulation.until(() => hasFaultBegun, Infinity, 1);
  yield history.limitMs + history.offsetMs;
  world.clearFaults();
  const isOver = (): boolean => !leader.failover && world.agreedMaster() !== undefined;
  yield* simulation.until(isOver, 2 * undoMs);
  yield* simulation.finish(() => world.agreedMaster());
}

function interrupt({ leader, candidate }: Roles, history: LatePromotionHistory): void {
  const { target, fault, hidesCandidate } = history;
  const { world } = leader;
  const node = world.node(candidate);
  const servers = { candidate: [node], leader: [leader], both: [node, leader] }[target];
  world.trace?.log('fault', `${fault}: ${target}`);
  if (fault === 'isolate') world.network.partition(servers.map(({ name }) => name));
  else for (const server of servers) server[fault]();
  if (hidesCandidate) for (const { name } of world.sentinels) world.network.cut(name, node.name);
}

/** A hold must not end on the old master while the candidate would reply that it is a master, and can still be announced. */
function checkReleases(simulation: Simulation): void {
  const { world, checker } = simulation;
  let wasHeld = false;
  simulation.onStep = ({ hold }) => {
    const isReleased = wasHeld && simulation.target === 'A';
    wasHeld = hold !== undefined;
    const [promotion] = world.promotions;
    if (!isReleased || !promotion?.failover) return;
    const { node, at, failover } = promotion;
    const { now } = world.clock;
    const isVisible =
      now > at + noticeMs && !world.network.faults.has(client, node.name, now - noticeMs, now);
    const mayBeAnnounced = failover.leader.failover === failover || failover.announcedAt < now;
    if (isVisible && node.isMaster && mayBeAnnounced && now < at + undoMs)
      checker.fail(
        'no release after the promotion',
        `${node.name} was promoted ${(now - at).toFixed(0)} ms ago`,
      );
  };
}
