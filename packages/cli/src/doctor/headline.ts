import { formatAddress } from '@switchmaster/core';
import { formatPause, pauseOf } from '../pause/state.ts';
import { credentialsHint } from './connection-failure.ts';
import { failureReason, sentence } from './format.ts';
import { isFailingOver, masterState } from './outage.ts';
import { nodeDown } from './rules/node-down.ts';
import { refusesWrites } from './rules/refuses-writes.ts';
import { staleMaster } from './rules/stale-master.ts';
import { type Diagnosis, runRules } from './run-rules.ts';
import { masterOf, type NodeSnapshot, type Snapshot } from './snapshot.ts';

/** The first line of a report. */
export interface Headline {
  readonly text: string;
  /** Whether the master accepts writes, or `undefined` if that is unknown. */
  readonly writable: boolean | undefined;
  /** The finding that explains why it does not. */
  readonly outage: Diagnosis | undefined;
}

const outageRules = [nodeDown, staleMaster, refusesWrites];

/** Says whether the master accepts writes and, if not, why and what to do first. A pause comes before all of that. */
export function headlineOf(snapshot: Snapshot): Headline {
  const headline = writeStatus(snapshot);
  const pause = pauseOf(snapshot);
  return pause ? { ...headline, text: `${formatPause(pause)} ${headline.text}` } : headline;
}

function writeStatus(snapshot: Snapshot): Headline {
  const master = masterOf(snapshot);
  if (!master) return unknown('The sentinels report no master.');
  const address = formatAddress(master.address);
  const state = masterState(snapshot);
  const outage = runRules(snapshot, outageRules).find(
    ({ severity, about }) => severity === 'problem' && about.includes(address),
  );
  if (outage) {
    const impact = state === 'full' ? 'New clients cannot write.' : 'No writes are possible.';
    return { text: `${impact} ${outage.what} ${firstSentence(outage.todo)}`, writable: false, outage };
  }
  if (state !== 'healthy' || master.info.size === 0) return unknown(whyUnknown(master));
  const failover = isFailingOver(snapshot) ? ' A failover is in progress.' : '';
  return { text: `Master ${address} accepts writes.${failover}`, writable: true, outage };
}

function unknown(reason: string): Headline {
  return { text: `It is unknown whether writes work. ${reason}`, writable: undefined, outage: undefined };
}

function whyUnknown({ address, failure }: NodeSnapshot): string {
  const master = `Master ${formatAddress(address)}`;
  if (!failure) return `${master} did not reply to INFO.`;
  const hint = failure.reason === 'refused' ? ` ${credentialsHint('node')}` : '';
  return sentence(`${master} cannot be queried from here: ${failureReason(failure)}`) + hint;
}

/** A dot ends a sentence only before a capital letter, because addresses contain dots. */
function firstSentence(text: string): string {
  return /^.*?[.?!](?= [A-Z]|$)/.exec(text)?.[0] ?? text;
}
