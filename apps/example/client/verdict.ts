import type {
  FaultInfo,
  FaultReport,
  LaneName,
  LaneState,
  PhaseMessage,
  Topology,
} from '../src/page/messages.ts';

/**
 * The result of the last fault.
 *
 * - `idle`: no fault has been injected yet.
 * - `failing-over`: the cluster has not settled yet. The clients may already have moved.
 * - `checking`: the cluster has settled, and the acknowledged writes are being verified.
 * - `final`: those writes are verified. Only a later loss changes the result.
 * - `refused`: the fault could not be injected.
 */
export type Verdict =
  | { state: 'idle' }
  | { state: 'failing-over'; fault: Fault }
  | { state: 'checking'; fault: Fault; to: string | null; ackedWhenSettled: ReadonlyMap<LaneName, number> }
  | { state: 'final'; fault: Fault; to: string | null; lanes: readonly LaneState[] }
  | { state: 'refused'; fault: Fault; reason: string };

export interface Fault {
  readonly report: FaultReport;
  readonly begunAt: number;
  readonly title: string;
  /** Whether the fault leads to a failover. */
  readonly causesFailover: boolean;
  /** Time from the fault until the resolver moved the clients. */
  readonly movedMs?: number;
  /** Whether the fault was repaired early, in which case there may be no failover. */
  readonly repaired: boolean;
}

interface VerdictInput {
  readonly lanes: readonly LaneState[];
  readonly faults: readonly FaultInfo[];
  readonly topology: Topology;
  readonly phases: readonly PhaseMessage[];
}

export const initialVerdict: Verdict = { state: 'idle' };

export function updateVerdict(verdict: Verdict, input: VerdictInput, report?: FaultReport): Verdict {
  const next = recordMove(report ? applyReport(verdict, input, report) : verdict, input);
  if (next.state === 'failing-over' && isOver(next.fault, input.topology)) {
    const ackedWhenSettled = new Map(
      enabledLanes(input.lanes).map(({ name, sinceFault }) => [name, sinceFault.acknowledged]),
    );
    return { state: 'checking', fault: next.fault, to: input.topology.master, ackedWhenSettled };
  }
  if (next.state === 'checking' && isVerified(next.ackedWhenSettled, input.lanes)) {
    return { state: 'final', fault: next.fault, to: next.to, lanes: enabledLanes(input.lanes) };
  }
  return next.state === 'final' ? withLaterLosses(next, input.lanes) : next;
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

function applyReport(verdict: Verdict, { faults, topology }: VerdictInput, report: FaultReport): Verdict {
  const info = faults.find(({ name }) => name === report.fault);
  if (!info) return verdict;
  if (info.repair) {
    if (verdict.state !== 'failing-over' || report.state !== 'done') return verdict;
    return { ...verdict, fault: { ...verdict.fault, repaired: true } };
  }
  if (report.state === 'begun') {
    const causesFailover =
      report.fault === 'failover' || (topology.master !== null && report.targets.includes(topology.master));
    const fault = { report, begunAt: report.at, title: info.title, causesFailover, repaired: false };
    return { state: 'failing-over', fault };
  }
  if (verdict.state === 'idle' || verdict.fault.report.id !== report.id) return verdict;
  const fault = { ...verdict.fault, report };
  return report.state === 'failed'
    ? { state: 'refused', fault, reason: report.reason ?? '' }
    : { ...verdict, fault };
}

function recordMove(verdict: Verdict, { phases }: VerdictInput): Verdict {
  if (verdict.state !== 'failing-over' || verdict.fault.movedMs !== undefined) return verdict;
  const { fault } = verdict;
  const moved = phases.find(({ phase, at }) => phase === 'moved' && at >= fault.begunAt);
  return moved ? { ...verdict, fault: { ...fault, movedMs: moved.at - fault.begunAt } } : verdict;
}

function isOver({ report, causesFailover, repaired }: Fault, { master, settled }: Topology): boolean {
  if (report.state !== 'done' || !settled || master === null) return false;
  return !causesFailover || repaired || !report.targets.includes(master);
}

/**
 * Whether all writes acknowledged before the cluster settled are verified. Verification goes oldest first.
 */
function isVerified(ackedWhenSettled: ReadonlyMap<LaneName, number>, lanes: readonly LaneState[]): boolean {
  return enabledLanes(lanes).every(({ name, sinceFault }) => {
    return sinceFault.acknowledged - sinceFault.unverified >= (ackedWhenSettled.get(name) ?? 0);
  });
}

function enabledLanes(lanes: readonly LaneState[]): readonly LaneState[] {
  return lanes.filter(({ enabled }) => enabled);
}
