import * as fc from 'fast-check';
import { faultyHistory, between } from './arbitraries.ts';
import { silentHostExceptions } from '../checkers/silent-host-exceptions.ts';
import type { Deployment } from '../servers/deployment.ts';
import { selectReplica } from '../servers/failover.ts';
import type { Sentinel } from '../servers/sentinel.ts';
import type { BaseHistory, Script, Simulation } from '../simulation.ts';

const roles = ['leader', 'candidate', 'master', 'other replica'] as const;
/** The kernel accepts connections for a frozen container, but not in a suspended virtual machine. */
const faults = ['drop packets', 'drop packets', 'freeze', 'suspend'] as const;
const phases = [
  '+try-failover',
  '+selected-slave',
  '+failover-state-wait-promotion',
  '+promoted-slave',
  '+failover-end',
] as const;

/** A planned failover on three hosts, during which the node and the sentinel of one host are silent. */
export interface SilentHostHistory extends BaseHistory {
  /** s1 runs on the master's host. */
  readonly leader: string;
  /** Whose host is silent. */
  readonly target: (typeof roles)[number];
  readonly fault: (typeof faults)[number];
  /** The fault begins `faultAtMs` after this event of the leader. */
  readonly phase: (typeof phases)[number];
  readonly faultAtMs: number;
  readonly faultMs: number;
}

export const silentHostHistories: fc.Arbitrary<SilentHostHistory> = fc.record({
  ...faultyHistory({
    nodes: fc.constant(3),
    sentinels: fc.constant(3),
    sharesHosts: fc.constant(true),
    hasBackup: fc.constant(false),
  }),
  leader: fc.constantFrom('s1', 's2', 's3'),
  target: fc.constantFrom(...roles),
  fault: fc.constantFrom(...faults),
  // The second between the promotion and its announcement is the most fragile.
  phase: fc.oneof(fc.constantFrom(...phases), fc.constant('+failover-state-wait-promotion')),
  faultAtMs: fc.oneof(between(0, 100), between(0, 1000)),
  // The limits are 2 s for TILT, 10 s for the hold, and 30 s for `down-after-milliseconds`.
  faultMs: fc.oneof(between(100, 2000), between(2000, 5000), between(5000, 12_000), between(12_000, 45_000)),
});

const failoverAtMs = 400;
const denseWritesMs = 5000;

export function* silentHostScript(simulation: Simulation, history: SilentHostHistory): Script {
  const { world } = simulation;
  const leader = world.sentinel(history.leader);
  let hasPhaseBegun = false;
  world.onPublish = (channel) => void (hasPhaseBegun ||= channel === history.phase);
  simulation.exceptions = silentHostExceptions;
  simulation.startReferenceClient();
  simulation.startApplication();
  yield failoverAtMs;
  leader.forceFailover();
  yield* simulation.until(() => hasPhaseBegun, Infinity, 1);
  yield history.faultAtMs;
  silence(world, hostOf(leader, history.target), history);
  for (const writer of simulation.writers) writer.denseUntil = world.clock.now + denseWritesMs;
  yield history.faultMs;
  world.clearFaults();
  // If an operator intervened before Sentinel's timeouts, no loss would be judged.
  yield* simulation.until(() => world.agreedMaster() !== undefined, 3 * world.timings.failoverTimeoutMs);
  yield* simulation.finish(() => world.agreedMaster());
}

function hostOf(leader: Sentinel, role: SilentHostHistory['target']): string {
  const candidate = leader.world.failovers[0]?.candidate || (selectReplica(leader) ?? '');
  const other = candidate === 'B' ? 'C' : 'B';
  return { leader: leader.address.host, candidate, master: 'A', 'other replica': other }[role];
}

function silence(world: Deployment, host: string, { fault, faultMs }: SilentHostHistory): void {
  const servers = [...world.nodes, ...world.sentinels].filter(({ address }) => address.host === host);
  world.trace?.log('fault', `${fault}: host ${host}, for ${faultMs} ms`);
  if (fault !== 'freeze') world.network.partition(servers.map(({ name }) => name));
  if (fault !== 'drop packets') for (const server of servers) server.freeze();
}
