import { includes, staleMasterSince, targetsMaster } from '../src/account/incident.ts';
import { hasMajority } from '../src/cluster/fault-plan.ts';
import {
  type Cause,
  type ClientsState,
  type Incident,
  replicationMs,
  type Verdict,
} from '../src/page/messages.ts';
import { formatDuration, shortAddress } from './format.ts';
import type { Model } from './model.ts';
import { overloadOf } from './overload.ts';
import { type ResultLane, resultLanes } from './result-lanes.ts';
import { type Row, rowsOf } from './verdict-rows.ts';

/** The result of the last incident. Only the rows have running counts, so that screen readers can announce the rest. */
export interface VerdictText {
  readonly tone: 'calm' | 'busy' | 'good' | 'bad';
  readonly headline: string;
  readonly details: readonly string[];
  readonly rows?: readonly Row[];
}

const list = new Intl.ListFormat('en-US');

export function describeVerdict(model: Model): VerdictText {
  const text = describeState(model);
  const overload = overloadOf(model);
  if (overload === undefined) return text;
  const notice = 'This machine is too overloaded for a fair result.';
  const advice = `${overload} Stop other programs, or lower the rates.`;
  return model.verdict.state === 'idle'
    ? { tone: 'bad', headline: notice, details: [advice] }
    : { ...text, details: [`${notice} ${advice}`, ...text.details] };
}

function describeState(model: Model): VerdictText {
  const { verdict } = model;
  switch (verdict.state) {
    case 'idle':
      return {
        tone: 'calm',
        headline: 'The cluster is healthy. Choose a fault to inject.',
        details: ['Afterwards, every acknowledged write is verified on the master.'],
      };
    case 'failing-over':
    case 'checking': {
      const text = pendingText(verdict.incident, verdict.clients);
      return { ...text, details: [...text.details, ...notesOn(verdict.incident, model)] };
    }
    case 'refused': {
      const { title = '', reason = '' } = verdict.incident.refusal ?? {};
      return { tone: 'bad', headline: `${title}: not possible`, details: [reason] };
    }
    case 'final':
      return finalText(verdict, model);
  }
}

/** The text to show until the cluster has settled, which takes ten seconds or more. */
function pendingText(incident: Incident, clients: ClientsState): VerdictText {
  const title = titleOf(incident);
  const verifying = (progress: string): VerdictText => ({
    tone: 'busy',
    headline: `${progress} Verifying writes…`,
    details: [`${title}: results follow once all nodes replicate from the master.`],
  });
  switch (clients) {
    case 'waiting':
      return {
        tone: 'busy',
        headline: `${title}: in progress`,
        details: ['Clients are waiting for the new master.'],
      };
    case 'no-majority':
      return {
        tone: 'bad',
        headline: `${title}: no failover is possible without a majority of the sentinels.`,
        details: ['The master is down, so no client can write. Press “Start the sentinel”.'],
      };
    case 'moved':
      return verifying(`Clients moved after ${formatDuration(incident.movedMs ?? 0)}.`);
    case 'resumed':
      return verifying('The master is back.');
    case 'returned':
      return verifying('The former master is back.');
    case 'writing':
      return verifying('Clients keep writing.');
  }
}

function finalText({ incident, master }: Extract<Verdict, { state: 'final' }>, model: Model): VerdictText {
  const { compared, leftOut } = resultLanes(incident, model.lanes);
  // The headline must not deny a loss, even that of a lane that is left out.
  const lanes = [...compared, ...leftOut.filter(hasLost)];
  const ours = lanes.filter((lane) => lane.ours);
  return {
    tone: toneOf(ours),
    headline: `${titleOf(incident)}: ${summarize(ours)}. ${outcomeOf(incident, master)}`,
    details: [...notesOn(incident, model), ...explain(incident, master, lanes), ...noteOnLeftOut(leftOut)],
    rows: rowsOf(compared),
  };
}

function toneOf(ours: readonly ResultLane[]): VerdictText['tone'] {
  if (ours.length === 0) return 'calm';
  return ours.every(({ totals: { lost, hung } }) => lost + hung === 0) ? 'good' : 'bad';
}

/** `Isolate the master (earlier) + Stop a sentinel (2 times)`. */
function titleOf({ earlierFaults, faults }: Incident): string {
  return [
    ...earlierFaults.map((fault) => labelOf(fault, 'earlier')),
    ...faults.map((fault) => labelOf(fault)),
  ].join(' + ');
}

function labelOf({ title, count }: Cause, ...remarks: readonly string[]): string {
  const all = count > 1 ? [`${count} times`, ...remarks] : remarks;
  return all.length > 0 ? `${title} (${all.join(', ')})` : title;
}

/** Counts the lanes that lost writes, because a total of their writes could not be compared with one baseline. */
function summarize(ours: readonly ResultLane[]): string {
  if (ours.length === 0) return 'no switchmaster lane ran throughout';
  const losing = ours.filter(hasLost).length;
  if (losing === 0) return 'no writes lost with switchmaster';
  return `${losing} of ${ours.length} switchmaster lanes lost writes`;
}

function outcomeOf(incident: Incident, master: string): string {
  if (master !== incident.oldMaster) return `The new master is ${shortAddress(master)}.`;
  if (incident.moves > 0) return `${shortAddress(master)} is the master again.`;
  const hasReturned = staleMasterSince(incident, master) !== undefined;
  return hasReturned ? 'The former master is now a replica.' : 'The master has not changed.';
}

/** What has happened besides the faults in the headline. */
function notesOn({ faults, moves, refusal }: Incident, { topology, verdict }: Model): string[] {
  const expected = faults.reduce((sum, { name, count }) => sum + (targetsMaster(name) ? count : 0), 0);
  const isInHeadline = 'clients' in verdict && verdict.clients === 'no-majority';
  return [
    refusal && `${refusal.title} was not possible: ${refusal.reason}`,
    moves > 1 && `The sentinels failed over ${moves} times.`,
    moves > expected && 'On a busy machine, the sentinels can replace a healthy master.',
    !hasMajority(topology.sentinels) &&
      !isInHeadline &&
      'If the master fails now, no failover is possible without a majority of the sentinels.',
  ].filter((note) => typeof note === 'string');
}

/**
 * A sentence about a cause names the lanes that it has affected, and appears only if there are any. A loss is found
 * long after its write, so the time of the write decides.
 */
function explain(incident: Incident, master: string, lanes: readonly ResultLane[]): string[] {
  const { crashTimes = [], faults } = incident;
  const returnedAt = staleMasterSince(incident, master) ?? Infinity;
  const namesOf = (isAffected: (lane: ResultLane) => boolean | undefined): string =>
    list.format(lanes.filter(isAffected).map(({ title }) => title));
  const inCrash = namesOf(
    ({ totals: { lostAt } }) =>
      lostAt && crashTimes.some((at) => Math.abs(lostAt.first - at) < replicationMs),
  );
  // The losses of a planned failover continue for seconds, so they may outlast the return.
  const decisive = includes(faults, 'failover') ? 'first' : 'last';
  const afterReturn = namesOf(({ totals: { lostAt } }) => lostAt && lostAt[decisive] >= returnedAt);
  const waiting = namesOf(({ totals, isStopped }) => totals.hung > 0 && !isStopped);
  return [
    inCrash &&
      `Redis acknowledges a write before it replicates it, so the new master lacks the last writes of ${inCrash}. ` +
        'That affects any client, unless it waits for the replicas, as the “durable” option does.',
    afterReturn &&
      `After the former master returned, ${afterReturn} lost writes. A stale master acknowledges writes, and ` +
        'discards them when it becomes a replica.',
    waiting && `Still waiting for replies: ${waiting}.`,
  ].filter((note) => note !== '');
}

function noteOnLeftOut(lanes: readonly ResultLane[]): string[] {
  const names = lanes.map((lane) => (hasLost(lane) ? `${lane.title} (which lost writes)` : lane.title));
  return names.length > 0 ? [`Lanes that did not run throughout are left out: ${list.format(names)}.`] : [];
}

function hasLost({ totals }: ResultLane): boolean {
  return totals.lost > 0;
}
