import { faultCatalog } from '../cluster/fault-catalog.ts';
import type { FaultName, FaultReport, Incident, PhaseMessage } from '../page/messages.ts';

const crashes: ReadonlySet<FaultName> = new Set(['kill', 'freeze', 'isolate']);

export function createIncident(begunAt: number, oldMaster: string | null): Incident {
  return { faults: [], begunAt, oldMaster, moves: 0, stalled: false, lanes: [] };
}

/** Whether the fault makes the sentinels replace the master. */
export function targetsMaster(fault: FaultName): boolean {
  return fault === 'failover' || crashes.has(fault);
}

export function hasCrash({ faults }: Incident): boolean {
  return faults.some(({ name }) => crashes.has(name));
}

/** Whether the master was replaced by planned failovers only. */
export function isPlannedFailover(incident: Incident): boolean {
  return incident.faults.some(({ name }) => name === 'failover') && !hasCrash(incident);
}

export function withReport(incident: Incident, { fault, state, at, reason }: FaultReport): Incident {
  switch (state) {
    case 'begun': {
      const begun = { ...incident, faults: recount(incident, fault, 1), running: fault };
      return targetsMaster(fault) ? { ...begun, masterFaultAt: at, movedMs: undefined } : begun;
    }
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

function recount({ faults }: Incident, name: FaultName, by: 1 | -1): Incident['faults'] {
  const isListed = faults.some((fault) => fault.name === name);
  return (isListed ? faults : [...faults, { name, title: titleOf(name), count: 0 }])
    .map((fault) => (fault.name === name ? { ...fault, count: fault.count + by } : fault))
    .filter(({ count }) => count > 0);
}

function titleOf(fault: FaultName): string {
  return faultCatalog.find(({ name }) => name === fault)?.title ?? fault;
}
