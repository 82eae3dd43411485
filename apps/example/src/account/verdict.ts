import { faultCatalog } from '../cluster/fault-catalog.ts';
import { hasMajority, isHealthy } from '../cluster/fault-plan.ts';
import type { Interval } from '../load/load-generator.ts';
import type {
  ClientsState,
  FaultName,
  FaultReport,
  Incident,
  LaneState,
  PhaseMessage,
  Topology,
  TopologyMessage,
  Verdict,
} from '../page/messages.ts';
import { createIncident, targetsMaster, withPhase, withReport } from './incident.ts';

/** What can change the verdict. */
export type VerdictEvent = FaultReport | PhaseMessage | TopologyMessage | Interval;

/** The state of the application at the time of an event. */
export interface Current {
  readonly at: number;
  readonly lanes: readonly LaneState[];
  readonly topology: Pick<Topology, 'master' | 'phase' | 'settled' | 'nodes' | 'sentinels'>;
}

/** The verdicts whose writes are not verified yet. */
type Open = Extract<Verdict, { state: 'failing-over' | 'checking' }>;

/** These repairs bring back a former master, which can acknowledge and then discard more writes. */
const revivals: ReadonlySet<FaultName> = new Set(['thaw', 'heal']);

/** A fault during an open incident joins it, because the losses of the two cannot be told apart. */
export function startsIncident(verdict: Verdict, event: VerdictEvent): boolean {
  return event.type === 'fault' && event.state === 'begun' && isFault(event.fault) && !isOpen(verdict);
}

export function updateVerdict(verdict: Verdict, event: VerdictEvent, current: Current): Verdict {
  return withLanes(advance(applyEvent(verdict, event, current), event, current), current);
}

function applyEvent(verdict: Verdict, event: VerdictEvent, current: Current): Verdict {
  if (event.type === 'fault') return applyReport(verdict, event, current);
  if (!isOpen(verdict)) return verdict;
  if (event.type === 'interval' && event.stalled)
    return { ...verdict, incident: { ...verdict.incident, stalled: true } };
  if (event.type !== 'phase') return verdict;
  const incident = withPhase(verdict.incident, event);
  // After another move, the writes up to the next settled state must be verified too.
  return event.phase === 'moved' ? failingOver(incident, current) : { ...verdict, incident };
}

function applyReport(verdict: Verdict, report: FaultReport, current: Current): Verdict {
  if (startsIncident(verdict, report))
    return failingOver(withReport(createIncident(report.at, current.topology.master), report), current);
  if (verdict.state === 'idle' || verdict.state === 'refused') return verdict;
  if (!isFault(report.fault) && !revivals.has(report.fault)) return verdict;
  const incident = withReport(verdict.incident, report);
  return incident.faults.length === 0 ? { state: 'refused', incident } : failingOver(incident, current);
}

function advance(verdict: Verdict, event: VerdictEvent, current: Current): Verdict {
  if (!isOpen(verdict)) return verdict;
  const { incident } = verdict;
  const master = settledMaster(current);
  if (verdict.state === 'failing-over') {
    const isOver = master !== undefined && incident.running === undefined;
    const open = failingOver(incident, current);
    return isOver ? { ...open, state: 'checking', settledAt: current.at } : open;
  }
  // Only an interval brings the losses into the chart, so the result waits for one.
  if (master !== undefined && event.type === 'interval' && isVerified(current.lanes, verdict.settledAt))
    return { state: 'final', incident, master };
  return { ...verdict, clients: clientsState(incident, current) };
}

/** A lane that is enabled only after the cluster has settled says nothing about the incident. */
function withLanes(verdict: Verdict, { lanes }: Current): Verdict {
  if (verdict.state === 'idle') return verdict;
  const { state, incident } = verdict;
  const takesPart = ({ name, enabled, sinceFault }: LaneState): boolean =>
    incident.lanes.includes(name) || sinceFault.lost > 0 || (enabled && state === 'failing-over');
  return { ...verdict, incident: { ...incident, lanes: lanes.filter(takesPart).map(({ name }) => name) } };
}

function failingOver(incident: Incident, current: Current): Extract<Verdict, { state: 'failing-over' }> {
  return { state: 'failing-over', incident, clients: clientsState(incident, current) };
}

function clientsState(incident: Incident, { topology }: Current): ClientsState {
  const { master, phase, nodes, sentinels } = topology;
  const isMasterUp = nodes.some((node) => node.address === master && isHealthy(node));
  if (!isMasterUp) return hasMajority(sentinels) ? 'waiting' : 'no-majority';
  if (phase === 'holding') return 'waiting';
  if (incident.movedMs !== undefined) return 'moved';
  if (incident.running !== undefined && targetsMaster(incident.running)) return 'waiting';
  return incident.faults.some(({ name }) => revivals.has(name)) ? 'resumed' : 'writing';
}

/** The resolver may still name the old master when the servers have settled. */
function settledMaster({ topology: { master, settled, nodes } }: Current): string | undefined {
  const node = nodes.find(({ address }) => address === master);
  return settled && node?.role === 'master' && isHealthy(node) ? node.address : undefined;
}

function isVerified(lanes: readonly LaneState[], upTo: number): boolean {
  return lanes.every(({ unverifiedSince }) => unverifiedSince === null || unverifiedSince > upTo);
}

function isOpen(verdict: Verdict): verdict is Open {
  return verdict.state === 'failing-over' || verdict.state === 'checking';
}

function isFault(name: FaultName): boolean {
  return faultCatalog.some((fault) => fault.name === name && !fault.repair);
}
