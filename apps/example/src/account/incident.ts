import { faultCatalog } from '../cluster/fault-catalog.ts';
import type {
  Cause,
  FaultName,
  FaultReport,
  Incident,
  LaneState,
  PhaseMessage,
  Topology,
} from '../page/messages.ts';
import { participantsOf } from './participants.ts';

type Servers = Pick<Topology, 'master' | 'nodes' | 'sentinels'>;

export const unexpectedFailover: Cause = {
  name: 'unexpected-failover',
  title: 'Unexpected failover',
  count: 1,
};

const crashes: ReadonlySet<Cause['name']> = new Set(['kill', 'freeze', 'isolate']);

/** The repairs that bring back a node that was a master, and that still has this role. */
const nodeRepairs: ReadonlySet<Cause['name']> = new Set(['thaw', 'restart', 'heal']);

export function createIncident(begunAt: number, servers: Servers, lanes: readonly LaneState[]): Incident {
  return {
    faults: [],
    earlierFaults: faultsInPlace(servers),
    begunAt,
    oldMaster: servers.master,
    moves: 0,
    stalled: false,
    lanes: participantsOf(lanes),
  };
}

/** Whether the fault makes the sentinels replace the master. */
export function targetsMaster(fault: Cause['name']): boolean {
  return fault === 'failover' || crashes.has(fault);
}

export function includes(faults: readonly Cause[], name: Cause['name'] | undefined): boolean {
  return faults.some((fault) => fault.name === name);
}

function hasCrash({ faults }: Incident): boolean {
  return faults.some(({ name }) => crashes.has(name));
}

/** When a repair first brought back a master that the sentinels have replaced, if it did. */
export function staleMasterSince({ revivals = [] }: Incident, master: string | null): number | undefined {
  return revivals.find(({ targets }) => targets.some((address) => address !== master))?.at;
}

/** Whether the master was replaced by planned failovers only. */
export function isPlannedFailover(incident: Incident): boolean {
  const { faults } = incident;
  return includes(faults, 'failover') && !includes(faults, 'unexpected-failover') && !hasCrash(incident);
}

export function withReport(incident: Incident, report: FaultReport): Incident {
  const { fault, state, reason } = report;
  switch (state) {
    case 'begun':
      return {
        ...incident,
        ...timesOf(report, incident),
        faults: recount(incident, fault, 1),
        running: fault,
      };
    case 'done':
      return { ...incident, running: undefined };
    case 'failed': {
      const refusal = { title: titleOf(fault), reason: reason ?? '' };
      return { ...incident, faults: recount(incident, fault, -1), running: undefined, refusal };
    }
  }
}

export function withPhase(incident: Incident, { phase, at, failover }: PhaseMessage): Incident {
  // A `down` may be a false alarm, and a demotion may belong to an earlier failover.
  if (phase === 'down' || phase === 'demoted') return incident;
  if (phase !== 'moved') return { ...incident, failover };
  const { moves, movedMs, masterFaultAt, begunAt } = incident;
  return { ...incident, failover, moves: moves + 1, movedMs: movedMs ?? at - (masterFaultAt ?? begunAt) };
}

function timesOf(
  { fault, at, targets }: FaultReport,
  { crashTimes = [], revivals = [] }: Incident,
): Partial<Incident> {
  if (nodeRepairs.has(fault)) return { revivals: [...revivals, { at, targets }] };
  if (!targetsMaster(fault)) return {};
  return {
    masterFaultAt: at,
    movedMs: undefined,
    revivals: [],
    ...(crashes.has(fault) && { crashTimes: [...crashTimes, at] }),
  };
}

function faultsInPlace({ nodes, sentinels }: Servers): Cause[] {
  const affected: readonly (readonly [FaultName, readonly unknown[]])[] = [
    ['kill', nodes.filter(({ state }) => state === 'dead')],
    ['freeze', nodes.filter(({ state }) => state === 'frozen')],
    ['isolate', nodes.filter(({ isolated }) => isolated)],
    ['stop-sentinel', sentinels.filter(({ state }) => state === 'dead')],
  ];
  return affected
    .map(([name, servers]) => ({ name, title: titleOf(name), count: servers.length }))
    .filter(({ count }) => count > 0);
}

function recount({ faults }: Incident, name: FaultName, by: 1 | -1): Cause[] {
  return (includes(faults, name) ? faults : [...faults, { name, title: titleOf(name), count: 0 }])
    .map((fault) => (fault.name === name ? { ...fault, count: fault.count + by } : fault))
    .filter(({ count }) => count > 0);
}

function titleOf(fault: FaultName): string {
  return faultCatalog.find(({ name }) => name === fault)?.title ?? fault;
}
