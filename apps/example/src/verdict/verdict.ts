import { faultCatalog } from '../cluster/fault-catalog.ts';
import type { Fault, FaultReport, LaneState, PhaseMessage, Topology, Verdict } from '../page/messages.ts';
import type { Update } from '../page/page-events.ts';

/** The state of the application at the time of an update. */
export interface Current {
  readonly lanes: readonly LaneState[];
  readonly topology: Pick<Topology, 'master' | 'settled'>;
}

/** Returns the same object if the update changes nothing. */
export function updateVerdict(verdict: Verdict, update: Update, { lanes, topology }: Current): Verdict {
  const enabled = lanes.filter((lane) => lane.enabled);
  return advance(applyUpdate(verdict, update, topology.master), { lanes: enabled, topology });
}

function applyUpdate(verdict: Verdict, update: Update, master: string | null): Verdict {
  if (update.type === 'fault' && update.state === 'begun') return begin(update, master) ?? verdict;
  if (verdict.state !== 'failing-over' && verdict.state !== 'checking') return verdict;
  const fault = updateFault(verdict.fault, update);
  if (fault.report.state === 'failed') return { state: 'refused', fault };
  return fault === verdict.fault ? verdict : { ...verdict, fault };
}

/** A fault starts a new verdict, but a repair does not. */
function begin(report: FaultReport, master: string | null): Verdict | undefined {
  const info = faultCatalog.find(({ name }) => name === report.fault);
  if (!info || info.repair) return undefined;
  const fault = {
    report,
    begunAt: report.at,
    title: info.title,
    oldMaster: master,
    targetsMaster: report.targets.some((target) => target === master),
    repaired: false,
    stalled: false,
  };
  return { state: 'failing-over', fault };
}

function updateFault(fault: Fault, update: Update): Fault {
  switch (update.type) {
    case 'fault':
      if (update.id === fault.report.id) return { ...fault, report: update };
      return isRepairOf(fault, update) ? { ...fault, repaired: true } : fault;
    case 'phase':
      return withPhase(fault, update);
    case 'samples':
      return update.stalled && !fault.stalled ? { ...fault, stalled: true } : fault;
    default:
      return fault;
  }
}

function withPhase(fault: Fault, { phase, at, failover }: PhaseMessage): Fault {
  // A `down` may be a false alarm, and a demotion may belong to an earlier failover.
  if (phase === 'down' || phase === 'demoted') return fault;
  const isFirstMove = phase === 'moved' && fault.movedMs === undefined;
  return { ...fault, failover, ...(isFirstMove && { movedMs: at - fault.begunAt }) };
}

function isRepairOf({ report }: Fault, { state, targets }: FaultReport): boolean {
  return state === 'done' && targets.some((target) => report.targets.includes(target));
}

function advance(verdict: Verdict, { lanes, topology: { master, settled } }: Current): Verdict {
  if (verdict.state === 'final') return withLaterLosses(verdict, lanes);
  if (!settled || master === null) return verdict;
  if (verdict.state === 'failing-over' && isOver(verdict.fault, master)) {
    const acknowledged = lanes.map(({ name, sinceFault }) => [name, sinceFault.acknowledged] as const);
    return { state: 'checking', fault: verdict.fault, ackedWhenSettled: Object.fromEntries(acknowledged) };
  }
  if (verdict.state === 'checking' && isVerified(verdict, lanes))
    return { state: 'final', fault: verdict.fault, master, lanes };
  return verdict;
}

function isOver({ report, repaired }: Fault, master: string): boolean {
  return report.state === 'done' && (repaired || !report.targets.includes(master));
}

/**
 * Whether all writes acknowledged before the cluster settled are verified. Verification goes oldest first.
 */
function isVerified(
  { ackedWhenSettled }: Extract<Verdict, { state: 'checking' }>,
  lanes: readonly LaneState[],
): boolean {
  return lanes.every(({ name, sinceFault }) => {
    return sinceFault.acknowledged - sinceFault.unverified >= (ackedWhenSettled[name] ?? 0);
  });
}

/** A client that stays on the old master still loses writes after the cluster has settled. */
function withLaterLosses(
  verdict: Extract<Verdict, { state: 'final' }>,
  current: readonly LaneState[],
): Verdict {
  const lanes = verdict.lanes.map((shown) => {
    const lane = current.find(({ name }) => name === shown.name);
    return lane && lane.sinceFault.lost > shown.sinceFault.lost ? lane : shown;
  });
  return lanes.every((lane, i) => lane === verdict.lanes[i]) ? verdict : { ...verdict, lanes };
}
