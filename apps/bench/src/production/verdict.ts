// Decides whether the working tree passed. Other releases and plain clients serve only as evidence and for comparison.

import { sumOf } from '../util/numbers.ts';
import type { ProcessOutcome } from './application-process.ts';
import { lossAlerts } from './events.ts';
import { isInterrupted, isPlanned } from './plan.ts';
import { current } from './release.ts';
import type { RoundResult } from './round.ts';

export const counters = ['lost', 'duplicated', 'rejected', 'closed', 'missed'] as const;

/** A master that restarts during the election can accept writes until the resolver learns of the failover. */
const maxLostSeconds = 2;

/** How many acknowledged writes a client may lose. Clients write at a steady rate, so a queue counts with its age. */
function maxLostIn({ round: { kind }, rate }: RoundResult): number {
  if (isPlanned(kind) || kind === 'frozen-leader') return 0;
  return isInterrupted(kind) ? maxLostSeconds * rate : Infinity;
}

/** What must never happen, however busy the machine is. */
export function violationsOf(result: RoundResult): string[] {
  const maxLost = maxLostIn(result);
  return processesOf([result], current).flatMap((process) => [
    ...(hasUnreportedLoss(process, result)
      ? [`the ${process.role} process reported no loss, but writes were lost`]
      : []),
    ...process.clients.flatMap(({ client, lost, hung, writePauseMs }) => [
      ...(lost > maxLost ? [`${client} lost writes: ${lost}, where at most ${maxLost} may be lost`] : []),
      ...(hung > 0 ? [`${client} left writes without a reply`] : []),
      ...(writePauseMs === null ? [`${client} did not resume`] : []),
    ]),
  ]);
}

/** What must not happen in a planned failover, unless a process stalls. */
export function disturbancesOf({ round, processes }: RoundResult): string[] {
  if (!isPlanned(round.kind) || round.stalls.length > 0) return [];
  const expectedAlerts: string[] = totalOf(processes, 'lost') > 0 ? Object.values(lossAlerts) : [];
  return processesOf([{ processes }], current).flatMap((process) => [
    ...process.clients.flatMap((one) =>
      counters.filter((name) => one[name] > 0).map((name) => `${one.client}: ${one[name]} ${name}`),
    ),
    ...alertsOf(process)
      .filter((alert) => !expectedAlerts.includes(alert))
      .map((alert) => `the ${process.role} process raised the false alert ${alert}`),
  ]);
}

/** Where the working tree did worse than a release. In a crash, the counts are chance, so only planned failovers count. */
export function regressionsOf(results: readonly RoundResult[], release: string): string[] {
  const planned = results.filter(({ round }) => isPlanned(round.kind));
  return counters.flatMap((name) => {
    const ours = totalOf(processesOf(planned, current), name);
    const theirs = totalOf(processesOf(planned, release), name);
    return name !== 'missed' && ours > theirs ? [`${ours} ${name}, against ${theirs} with ${release}`] : [];
  });
}

/** A process that ran before the fault must report the loss of any client's writes. A new one must report its own. */
export function hasUnreportedLoss(process: ProcessOutcome, result: RoundResult): boolean {
  const hasReported = Object.values(lossAlerts).some((alert) => alertsOf(process).includes(alert));
  if (result.round.kind !== 'frozen-leader' || result.hasNewMaster)
    return totalOf(process.role === 'running' ? result.processes : [process], 'lost') > 0 && !hasReported;
  // For a resolver that never moved to the abandoned candidate, the master has not changed. The proxy has its own resolver.
  const hasProxyReported = process.events.some(({ text }) => /^proxy: type=loss(?! bytes=0)/.test(text));
  return process.clients.some(
    ({ client, lost }) => lost > 0 && !(client === 'switchmaster-proxy' ? hasProxyReported : hasReported),
  );
}

/** The processes that use this release of switchmaster. */
export function processesOf(
  results: readonly Pick<RoundResult, 'processes'>[],
  name: string,
): ProcessOutcome[] {
  return results
    .flatMap(({ processes }) => processes)
    .filter(({ release, role }) => release === name && role !== 'plain');
}

function alertsOf({ events }: ProcessOutcome): string[] {
  return [...new Set(events.flatMap(({ alert }) => alert || []))];
}

function totalOf(processes: readonly ProcessOutcome[], name: (typeof counters)[number]): number {
  return sumOf(
    processes.flatMap(({ clients }) => clients),
    (client) => client[name],
  );
}
