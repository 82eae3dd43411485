import { formatAddress } from '@switchmaster/core';
import { pauseOf, formatPause } from '../pause/state.ts';
import { type Diagnosis, runRules } from './run-rules.ts';
import { isFailingOver, masterState } from './outage.ts';
import { nodeDown } from './rules/node-down.ts';
import { refusesWrites } from './rules/refuses-writes.ts';
import { staleMaster } from './rules/stale-master.ts';
import { isQueryable, masterOf, type Snapshot } from './snapshot.ts';
import { credentialsHint } from './connection-failure.ts';
import { sentence } from './format.ts';

/** The first sentence of a report, and its finding. */
export interface Headline {
  readonly text: string;
  /** Why nobody can write; `undefined` while writes go on. */
  readonly outage: Diagnosis | undefined;
}

/** The rules that know why the master takes no writes. */
const outageRules = [nodeDown, staleMaster, refusesWrites];

/** Whether writes go on, why not, and the one thing to do now. */
export function headlineOf(snapshot: Snapshot): Headline {
  const master = masterOf(snapshot);
  if (!master) return { text: 'Nobody can write. The sentinels name no master.', outage: undefined };
  const where = formatAddress(master.address);
  const outage = runRules(snapshot, outageRules).find(
    ({ severity, about }) => severity === 'problem' && about.includes(where),
  );
  const who = masterState(snapshot) === 'full' ? 'No further client' : 'Nobody';
  if (outage) return { text: `${who} can write. ${outage.what} ${firstSentence(outage.todo)}`, outage };
  if (masterState(snapshot) === 'well') {
    const more = isFailingOver(snapshot) ? ', and a failover is under way' : '';
    const pause = pauseOf(snapshot);
    return { text: `Writes go on at ${where}${more}.${pause ? ` ${formatPause(pause)}` : ''}`, outage };
  }
  const isRefused = !isQueryable(master) && master.failure?.reason === 'refused';
  const why = isRefused
    ? `It refuses us: ${sentence(master.failure?.message ?? '')} ${credentialsHint('node')}`
    : '';
  return { text: `The sentinels hear the master ${where}, and we cannot ask it. ${why}`.trim(), outage };
}

/** Addresses have dots of their own. */
function firstSentence(text: string): string {
  return /^.*?[.?!](?= [A-Z]|$)/.exec(text)?.[0] ?? text;
}
