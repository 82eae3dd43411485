import { formatAddress } from '@switchmaster/core';
import { pauseOf, sayPause } from '../pause/state.ts';
import { type Diagnosis, examine } from './examine.ts';
import { isFailingOver, stateOfMaster } from './outage.ts';
import { nodeDown } from './rules/node-down.ts';
import { refusesWrites } from './rules/refuses-writes.ts';
import { staleMaster } from './rules/stale-master.ts';
import { isReached, masterOf, type Survey } from './survey.ts';
import { credentialsToCheck } from './trouble.ts';
import { sentence } from './words.ts';

/** The first sentence of a report, and its finding. */
export interface Headline {
  readonly text: string;
  /** Why nobody can write; `undefined` while writes go on. */
  readonly outage: Diagnosis | undefined;
}

/** The rules that know why the master takes no writes. */
const stops = [nodeDown, staleMaster, refusesWrites];

/** Whether writes go on, why not, and the one thing to do now. */
export function headlineOf(survey: Survey): Headline {
  const master = masterOf(survey);
  if (!master) return { text: 'Nobody can write. The sentinels name no master.', outage: undefined };
  const where = formatAddress(master.address);
  const outage = examine(survey, stops).find(
    ({ severity, about }) => severity === 'problem' && about.includes(where),
  );
  const who = stateOfMaster(survey) === 'full' ? 'No further client' : 'Nobody';
  if (outage) return { text: `${who} can write. ${outage.what} ${firstSentence(outage.todo)}`, outage };
  if (stateOfMaster(survey) === 'well') {
    const more = isFailingOver(survey) ? ', and a failover is under way' : '';
    const pause = pauseOf(survey);
    return { text: `Writes go on at ${where}${more}.${pause ? ` ${sayPause(pause)}` : ''}`, outage };
  }
  const isRefused = !isReached(master) && master.trouble?.reason === 'refused';
  const why = isRefused
    ? `It refuses us: ${sentence(master.trouble?.message ?? '')} ${credentialsToCheck('node')}`
    : '';
  return { text: `The sentinels hear the master ${where}, and we cannot ask it. ${why}`.trim(), outage };
}

/** Addresses have dots of their own. */
function firstSentence(text: string): string {
  return /^.*?[.?!](?= [A-Z]|$)/.exec(text)?.[0] ?? text;
}
