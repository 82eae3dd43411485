import { formatAddress } from '@switchmaster/core';
import { formatPause, pauseOf } from '../temporary-settings/pause/state.ts';
import { credentialsHint } from '../snapshot/connection-failure.ts';
import { failureReason, sentence } from '../terminal/format.ts';
import { isFailingOver, masterState } from '../snapshot/master-state.ts';
import { replicaMinimum } from './evidence.ts';
import { whyReplicasAreMissing } from './missing-replicas.ts';
import { nodeDown } from './rules/node-down.ts';
import { refusesWrites } from './rules/refuses-writes.ts';
import { staleMaster } from './rules/stale-master.ts';
import { stuckFailover } from './rules/stuck-failover.ts';
import { type Diagnosis, runRules } from './run-rules.ts';
import { masterOf, type NodeSnapshot, type Snapshot } from '../snapshot/snapshot.ts';

/** The first line of a report. */
export interface Headline {
  readonly text: string;
  /** Whether the master accepts writes, or `undefined` if that is unknown. */
  readonly writable: boolean | undefined;
  /** The finding that explains why the master does not accept writes, if there is an outage. */
  readonly outage: Diagnosis | undefined;
  /** The findings about other nodes that explain the outage. */
  readonly causes?: readonly Diagnosis[];
}

const outageRules = [stuckFailover, nodeDown, staleMaster, refusesWrites];

/**
 * Builds the first line of the report: whether the master accepts writes and, if it does not, the cause and the first
 * step to take. If `switchmaster pause` is in effect, the line starts with a notice about the pause.
 */
export function headlineOf(snapshot: Snapshot): Headline {
  const headline = writeStatus(snapshot);
  const pause = pauseOf(snapshot);
  return pause ? { ...headline, text: `${formatPause(pause)} ${headline.text}` } : headline;
}

function writeStatus(snapshot: Snapshot): Headline {
  const master = masterOf(snapshot);
  if (!master) return unknownStatus('The sentinels report no master.');
  const address = formatAddress(master.address);
  const state = masterState(snapshot);
  const outage = runRules(snapshot, outageRules).find(
    ({ severity, about }) => severity === 'problem' && about.includes(address),
  );
  if (outage) {
    // `full` means that the master has reached `maxclients`, so existing connections still work.
    const impact = state === 'full' ? 'New clients cannot write.' : 'No writes are possible.';
    const causes = outage.lacksReplicas === true ? whyReplicasAreMissing(snapshot) : [];
    const [cause] = causes;
    const next = cause ? `${cause.what} ${firstSentence(cause.todo)}` : firstSentence(outage.todo);
    return { text: `${impact} ${outage.what} ${next}`, writable: false, outage, causes };
  }
  if (state !== 'healthy' || master.info.size === 0) return unknownStatus(whyUnknown(master));
  const unproven = replicaMinimum(snapshot);
  const note = failoverNote(snapshot);
  if (unproven)
    return unknownStatus(`${sentence(unproven)} Allow CONFIG GET, or bring the replicas back.${note}`);
  return { text: `Master ${address} accepts writes.${note}`, writable: true, outage };
}

function failoverNote(snapshot: Snapshot): string {
  const [stuck] = runRules(snapshot, [stuckFailover]);
  if (stuck) return ` ${stuck.what} ${firstSentence(stuck.todo)}`;
  return isFailingOver(snapshot) ? ' A failover is in progress.' : '';
}

function unknownStatus(reason: string): Headline {
  return { text: `It is unknown whether writes work. ${reason}`, writable: undefined, outage: undefined };
}

function whyUnknown({ address, failure }: NodeSnapshot): string {
  const master = `Master ${formatAddress(address)}`;
  if (!failure) return `${master} did not reply to INFO.`;
  // `refused` means that the master rejected the credentials.
  const hint = failure.reason === 'refused' ? ` ${credentialsHint('node')}` : '';
  return sentence(`${master} cannot be queried from here: ${failureReason(failure)}`) + hint;
}

/**
 * Returns the first sentence. A period counts as its end only before a capital letter or at the end of the text,
 * because addresses contain periods too.
 */
function firstSentence(text: string): string {
  return /^.*?[.?!](?= [A-Z]|$)/.exec(text)?.[0] ?? text;
}
