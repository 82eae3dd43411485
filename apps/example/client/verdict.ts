import type { FaultReport, LaneName, LaneState, Topology } from '../src/page/messages.ts';
import { count, duration, plural, seconds, short } from './format.ts';
import type { Model } from './model.ts';

/**
 * What became of the latest fault.
 *
 * - `idle`: nothing was broken yet.
 * - `failing-over`: the fault has begun, and the cluster has not settled. The clients may have moved already.
 * - `checking`: the cluster has settled, and the acknowledged writes are being looked up.
 * - `final`: every write was looked up, so the losses are known.
 * - `refused`: the fault was not possible.
 */
export type Verdict =
  | { state: 'idle' }
  | { state: 'failing-over'; fault: Fault }
  | { state: 'checking'; fault: Fault; to: string | null; until: ReadonlyMap<LaneName, number> }
  | { state: 'final'; fault: Fault; to: string | null; lanes: readonly LaneState[] }
  | { state: 'refused'; fault: Fault; reason: string };

export interface Fault {
  readonly report: FaultReport;
  readonly begunAt: number;
  readonly title: string;
  /** Whether the fault ends with another master. */
  readonly moves: boolean;
  /** How long after the fault the clients were told to move. */
  readonly movedMs?: number;
  /** Whether a repair has ended since, which may leave the master where it was. */
  readonly repaired: boolean;
}

type Evidence = Pick<Model, 'lanes' | 'faults' | 'topology' | 'phases'>;

export const nothingBroken: Verdict = { state: 'idle' };

export function judge(verdict: Verdict, evidence: Evidence, report?: FaultReport): Verdict {
  const next = noteMove(report ? heed(verdict, evidence, report) : verdict, evidence);
  if (next.state === 'failing-over' && isOver(next.fault, evidence.topology)) {
    const until = new Map(
      watched(evidence.lanes).map(({ name, sinceFault }) => [name, sinceFault.acknowledged]),
    );
    return { state: 'checking', fault: next.fault, to: evidence.topology.master, until };
  }
  if (next.state === 'checking' && isChecked(next.until, evidence.lanes)) {
    return { state: 'final', fault: next.fault, to: next.to, lanes: watched(evidence.lanes) };
  }
  return next;
}

function heed(verdict: Verdict, { faults, topology }: Evidence, report: FaultReport): Verdict {
  const offer = faults.find(({ name }) => name === report.fault);
  if (!offer) return verdict;
  if (offer.repair) {
    if (verdict.state !== 'failing-over' || report.state !== 'done') return verdict;
    return { ...verdict, fault: { ...verdict.fault, repaired: true } };
  }
  if (report.state === 'begun') {
    const moves =
      report.fault === 'failover' || (topology.master !== null && report.targets.includes(topology.master));
    const fault = { report, begunAt: report.at, title: offer.title, moves, repaired: false };
    return { state: 'failing-over', fault };
  }
  if (verdict.state === 'idle' || verdict.fault.report.id !== report.id) return verdict;
  const fault = { ...verdict.fault, report };
  return report.state === 'failed'
    ? { state: 'refused', fault, reason: report.reason ?? '' }
    : { ...verdict, fault };
}

function noteMove(verdict: Verdict, { phases }: Evidence): Verdict {
  if (verdict.state !== 'failing-over' || verdict.fault.movedMs !== undefined) return verdict;
  const { fault } = verdict;
  const moved = phases.find(({ phase, at }) => phase === 'moved' && at >= fault.begunAt);
  return moved ? { ...verdict, fault: { ...fault, movedMs: moved.at - fault.begunAt } } : verdict;
}

function isOver({ report, moves, repaired }: Fault, { master, settled }: Topology): boolean {
  if (report.state !== 'done' || !settled || master === null) return false;
  return !moves || repaired || !report.targets.includes(master);
}

/**
 * Whether every write was looked up that had been acknowledged when the cluster settled. The oldest are looked up
 * first.
 */
function isChecked(until: ReadonlyMap<LaneName, number>, lanes: readonly LaneState[]): boolean {
  return watched(lanes).every(({ name, sinceFault }) => {
    return sinceFault.acknowledged - sinceFault.unverified >= (until.get(name) ?? 0);
  });
}

function watched(lanes: readonly LaneState[]): readonly LaneState[] {
  return lanes.filter(({ enabled }) => enabled);
}

/** A verdict in words. They change only with the verdict, so that a screen reader can read them aloud. */
export interface Words {
  readonly tone: 'calm' | 'busy' | 'good' | 'bad';
  readonly headline: string;
  readonly details: readonly string[];
}

export function inWords(verdict: Verdict): Words {
  switch (verdict.state) {
    case 'idle':
      return {
        tone: 'calm',
        headline: 'All is well. Break something.',
        details: ['Every acknowledged write is looked up on the master afterwards.'],
      };
    case 'failing-over':
    case 'checking':
      return earlyWords(verdict.fault);
    case 'refused':
      return { tone: 'bad', headline: `${verdict.fault.title}: not possible`, details: [verdict.reason] };
    case 'final':
      return finalWords(verdict);
  }
}

/** The verdict before the numbers are known. The numbers need a settled cluster, which takes ten seconds and more. */
function earlyWords({ title, moves, movedMs }: Fault): Words {
  const details = [`${title}: the numbers follow when every node replicates the master.`];
  if (!moves) return { tone: 'busy', headline: 'Clients write on; checking every write', details };
  if (movedMs === undefined) {
    return { tone: 'busy', headline: `${title}: under way`, details: ['Clients wait for the next master.'] };
  }
  return {
    tone: 'busy',
    headline: `Clients have moved after ${seconds(movedMs)}; checking every write`,
    details,
  };
}

function finalWords({ fault, to, lanes }: Extract<Verdict, { state: 'final' }>): Words {
  const ours = lanes.filter((lane) => lane.ours);
  const lost = sum(ours, 'lost');
  const gap = Math.max(0, ...ours.map(({ sinceFault }) => sinceFault.longestGapMs));
  const where = fault.moves && to ? `, the master is ${short(to)}` : '';
  return {
    tone: lost + sum(ours, 'hung') === 0 ? 'good' : 'bad',
    headline: `${fault.title}: ${lost === 0 ? 'no write lost' : `${plural(lost, 'write')} lost`}${where}`,
    details: [
      `With switchmaster: ${count(lost)} lost, ${count(sum(ours, 'failed'))} failed, longest gap ${duration(gap)}.`,
      ...lanes.filter((lane) => !lane.ours).map(contrastWords),
    ],
  };
}

function contrastWords({ title, sinceFault: { lost, failed, longestGapMs } }: LaneState): string {
  return `${title}: ${count(lost)} lost, ${count(failed)} failed, longest gap ${duration(longestGapMs)}.`;
}

function sum(lanes: readonly LaneState[], what: 'lost' | 'failed' | 'hung'): number {
  return lanes.reduce((total, { sinceFault }) => total + sinceFault[what], 0);
}
