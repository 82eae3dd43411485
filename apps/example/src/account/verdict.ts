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
import { createIncident, targetsMaster, unexpectedFailover, withPhase, withReport } from './incident.ts';
import { updateParticipants } from './participants.ts';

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

/** A fault or failover during an open incident joins it, because the losses of the two cannot be told apart. */
export function startsIncident(verdict: Verdict, event: VerdictEvent): boolean {
  if (isOpen(verdict)) return false;
  // The election is the first proof of a failover. If it is missed, the move follows.
  if (event.type === 'phase') return event.phase === 'elected' || event.phase === 'moved';
  if (event.type !== 'fault' || event.state !== 'begun') return false;
  // A refusal has no result to reopen.
  return isFault(event.fault) || verdict.state === 'refused';
}

export function updateVerdict(verdict: Verdict, event: VerdictEvent, current: Current): Verdict {
  const started = startsIncident(verdict, event) ? start(event, current) : verdict;
  return withLanes(advance(applyEvent(started, event, current), event, current), current);
}

function start(event: VerdictEvent, current: Current): Verdict {
  const incident = createIncident('at' in event ? event.at : current.at, current.topology, current.lanes);
  return failingOver({ ...incident, faults: event.type === 'phase' ? [unexpectedFailover] : [] }, current);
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
  if (verdict.state === 'idle' || verdict.state === 'refused') return verdict;
  // A former master that returns can acknowledge and then discard more writes, so a repair reopens the result.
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
    return { state: 'final', incident, master, settledAt: verdict.settledAt };
  return { ...verdict, clients: clientsState(incident, current) };
}

function withLanes(verdict: Verdict, { lanes }: Current): Verdict {
  if (verdict.state === 'idle') return verdict;
  return { ...verdict, incident: { ...verdict.incident, lanes: updateParticipants(verdict, lanes) } };
}

function failingOver(incident: Incident, current: Current): Extract<Verdict, { state: 'failing-over' }> {
  return { state: 'failing-over', incident, clients: clientsState(incident, current) };
}

function clientsState(incident: Incident, { topology }: Current): ClientsState {
  const { master, phase, nodes, sentinels } = topology;
  const isMasterUp = nodes.some((node) => node.address === master && isHealthy(node));
  if (!isMasterUp) return hasMajority(sentinels) ? 'waiting' : 'no-majority';
  if (phase === 'holding') return 'waiting';
  const revival = incident.revivals?.at(-1);
  if (revival) return revival.targets.includes(master ?? '') ? 'resumed' : 'returned';
  if (incident.movedMs !== undefined) return 'moved';
  return incident.running !== undefined && targetsMaster(incident.running) ? 'waiting' : 'writing';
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
