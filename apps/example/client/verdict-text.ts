import { hasCrash, targetsMaster } from '../src/account/incident.ts';
import { hasMajority } from '../src/cluster/fault-plan.ts';
import type { ClientsState, Incident, LaneState, Verdict } from '../src/page/messages.ts';
import { formatDuration, shortAddress } from './format.ts';
import type { Model } from './model.ts';
import { overloadOf } from './overload.ts';
import { nameOf, type Row, rowsOf } from './verdict-rows.ts';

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
    case 'writing':
      return verifying('Clients keep writing.');
  }
}

function finalText({ incident, master }: Extract<Verdict, { state: 'final' }>, model: Model): VerdictText {
  const lanes = model.lanes.filter(({ name }) => incident.lanes.includes(name));
  const ours = lanes.filter((lane) => lane.ours);
  const current = model.topology.master ?? master;
  const later = `A later failover has made ${shortAddress(current)} the master. The numbers include it.`;
  return {
    tone: toneOf(ours),
    headline: `${titleOf(incident)}: ${summarize(ours)}. ${outcomeOf(incident, master)}`,
    details: [
      ...(current === master ? [] : [later]),
      ...notesOn(incident, model),
      ...explain(incident, lanes),
    ],
    rows: rowsOf(lanes),
  };
}

function toneOf(ours: readonly LaneState[]): VerdictText['tone'] {
  if (ours.length === 0) return 'calm';
  return ours.every(({ sinceFault: { lost, hung } }) => lost + hung === 0) ? 'good' : 'bad';
}

/** `Kill the master + Stop a sentinel (2 times)`. */
function titleOf({ faults }: Incident): string {
  return faults.map(({ title, count }) => (count > 1 ? `${title} (${count} times)` : title)).join(' + ');
}

/** Counts the lanes that lost writes, because a total of their writes could not be compared with one baseline. */
function summarize(ours: readonly LaneState[]): string {
  if (ours.length === 0) return 'no switchmaster lane was running';
  const losing = ours.filter(hasLost).length;
  if (losing === 0) return 'no writes lost with switchmaster';
  return `${losing} of ${ours.length} switchmaster lanes lost writes`;
}

function outcomeOf({ oldMaster, moves }: Incident, master: string): string {
  if (master !== oldMaster) return `The new master is ${shortAddress(master)}.`;
  return moves > 0 ? `${shortAddress(master)} is the master again.` : 'The master has not changed.';
}

/** What has happened besides the faults in the headline. */
function notesOn({ faults, moves, refusal }: Incident, { topology, verdict }: Model): string[] {
  const expected = faults.reduce((sum, { name, count }) => sum + (targetsMaster(name) ? count : 0), 0);
  const isInHeadline = 'clients' in verdict && verdict.clients === 'no-majority';
  return [
    refusal && `${refusal.title} was not possible: ${refusal.reason}`,
    moves > 1 && `The sentinels failed over ${moves} times.`,
    moves > expected &&
      'On a busy machine, the sentinels can replace a healthy master. Any client can lose writes then.',
    !hasMajority(topology.sentinels) &&
      !isInHeadline &&
      'If the master fails now, no failover is possible without a majority of the sentinels.',
  ].filter((note) => typeof note === 'string');
}

/** The reasons for the numbers that a visitor would not expect. */
function explain(incident: Incident, lanes: readonly LaneState[]): string[] {
  const isPartition = incident.faults.some(({ name }) => name === 'isolate');
  const cause = isPartition ? 'The partition cut the master off' : 'The master stopped';
  const hung = lanes.filter(({ sinceFault }) => sinceFault.hung > 0).map(nameOf);
  return [
    hasCrash(incident) &&
      lanes.some((lane) => lane.ours && lane.kind === 'writes' && hasLost(lane)) &&
      `Redis acknowledges a write before it replicates it. ${cause} in between, so the new master lacks the last ` +
        'writes. That affects any client, unless it waits for the replicas, as the “durable” option does.',
    hung.length > 0 && `Still waiting for replies: ${list.format(hung)}.`,
  ].filter((note) => typeof note === 'string');
}

function hasLost({ sinceFault }: LaneState): boolean {
  return sinceFault.lost > 0;
}
