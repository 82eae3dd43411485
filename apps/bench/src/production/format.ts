import type { Stall } from '@switchmaster/testing';
import { formatCount, median, sumOf } from '../util/numbers.ts';
import { type Colors, renderTable } from '../util/terminal.ts';
import type { ProcessOutcome } from './application-process.ts';
import type { ClientOutcome } from './application.ts';
import type { TraceEvent } from './events.ts';
import { current } from './release.ts';
import type { RoundResult } from './round.ts';
import type { CountedWrite } from './traffic.ts';
import { counters, hasUnreportedLoss, processesOf } from './verdict.ts';

/** A trace has only the stalls this close to the fault, because a busy machine causes hundreds. */
const stallWindowMs = 3000;

/** What each client noticed. A failure or a duplicate of the working tree adds a trace, as does `tracesAll`. */
export function formatRound(result: RoundResult, failures: readonly string[], tracesAll: boolean): string {
  const { kind, number, leaderDistance, hasPlainClients, hasMinReplicas } = result.round;
  const title = [
    `${failures.length > 0 ? 'FAILED' : 'ok    '} ${kind} ${number}`,
    ...(leaderDistance === 0 && ['failover', 'coordinated', 'frozen-leader'].includes(kind)
      ? ["leader on the master's host"]
      : []),
    ...(hasPlainClients ? ['with plain clients'] : []),
    ...(hasMinReplicas ? [] : ['without min-replicas-to-write']),
    ...(result.hasNewMaster ? [] : ['the master stayed']),
  ].join(', ');
  const details = result.processes.flatMap((process) => {
    const lines = process.clients.flatMap((client) => formatClient(process, client));
    if (process.role === 'plain') return lines;
    if (hasUnreportedLoss(process, result)) lines.push(`${process.release}: no loss event`);
    const needsTrace = failures.length > 0 || process.clients.some(({ duplicated }) => duplicated > 0);
    return tracesAll || (needsTrace && process.release === current)
      ? [...lines, ...formatTrace(process, result)]
      : lines;
  });
  return [title, ...failures, ...details].join('\n         ');
}

function formatClient(process: ProcessOutcome, client: ClientOutcome): string[] {
  const found = counters.filter((name) => client[name] > 0).map((name) => `${client[name]} ${name}`);
  if (client.writePauseMs === null) found.unshift(`never recovered (${client.hung} writes got no reply)`);
  return found.length === 0
    ? []
    : [`${labelOf(process, client).join(', ')}: ${[...found, ...client.errors].join(', ')}`];
}

function labelOf({ role, release }: ProcessOutcome, { client }: ClientOutcome): string[] {
  return [role === 'starting' ? `${client} (starting)` : client, role === 'plain' ? 'plain' : release];
}

/** The writes, stalls and events of one process, and the steps of the servers, in the order in which they happened. */
function formatTrace(process: ProcessOutcome, { round, faultAt, serverEvents }: RoundResult): string[] {
  const injected = (stall: Stall, what: string): TraceEvent => ({
    at: faultAt + stall.startMs,
    text: `injected: ${what} for ${stall.durationMs} ms`,
  });
  const planned =
    process.role === 'starting'
      ? [{ at: faultAt + round.startMs, text: 'the clients are created' }]
      : [
          ...round.stalls.map((stall) =>
            injected(stall, stall.kind === 'stop' ? 'SIGSTOP' : 'blocked event loop'),
          ),
          ...round.proxyStalls.map((stall) => injected(stall, 'SIGSTOP of the proxy')),
        ];
  const writes = process.clients.flatMap(({ client, traced }) =>
    traced.map((write) => ({ at: write.sentAt, text: `WRITE of ${client}: ${formatWrite(write, faultAt)}` })),
  );
  const events = process.events.filter(
    ({ at, isStall }) => !isStall || Math.abs(at - faultAt) < stallWindowMs,
  );
  const lines = [...planned, ...writes, ...events, ...serverEvents]
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, text }) => `${formatCount(at - faultAt).padStart(8)}  ${text}`);
  return [`trace of the ${process.role} process of ${process.release}, in ms after the fault:`, ...lines];
}

function formatWrite({ runs, detail, settledAt, error }: CountedWrite, faultAt: number): string {
  const effect = detail ?? `took effect ${runs === 1 ? 'once' : `${runs} times`}`;
  if (settledAt === undefined) return `${effect}, no reply`;
  return `${effect}, ${error === undefined ? 'acknowledged' : 'rejected'} at ${formatCount(settledAt - faultAt)}`;
}

/** A row for each client and release, and then the total of each release. */
export function formatTotals(
  results: readonly RoundResult[],
  releases: readonly string[],
  colors: Colors,
): string {
  const byLabel = new Map<string, ClientOutcome[]>();
  for (const process of results.flatMap(({ processes }) => processes)) {
    for (const client of process.clients) {
      const label = labelOf(process, client).join('\t');
      byLabel.getOrInsert(label, []).push(client);
    }
  }
  const rows = [
    ...[...byLabel.keys()].toSorted().map((label) => rowOf(label.split('\t'), byLabel.get(label) ?? [])),
    ...releases.map((name) =>
      rowOf(
        ['total', name],
        processesOf(results, name).flatMap(({ clients }) => clients),
      ),
    ),
  ];
  const headings = [
    'client',
    'release',
    'acknowledged',
    ...counters,
    'median pause',
    'worst pause',
    'median read pause',
  ];
  return renderTable(rows, { headings, textColumns: 2, gap: 2, colors });
}

/** A row for each kind of fault. A cell has the working tree's total, and then the release's. */
export function formatComparison(results: readonly RoundResult[], release: string, colors: Colors): string {
  const timeouts = ({ client, timedOut }: ClientOutcome): number =>
    client.includes('node-redis') ? timedOut : 0;
  const columns: Record<string, (client: ClientOutcome) => number> = {
    lost: ({ lost }) => lost,
    duplicated: ({ duplicated }) => duplicated,
    "rejected by node-redis' timeout": timeouts,
    'rejected otherwise': (client) => client.rejected - timeouts(client),
  };
  const rows = [...new Set(results.map(({ round }) => round.kind))].map((kind) => {
    const own = results.filter(({ round }) => round.kind === kind);
    const sides = [current, release].map((name) => processesOf(own, name).flatMap(({ clients }) => clients));
    const totals = Object.values(columns).map((count) =>
      sides.map((side) => formatCount(sumOf(side, count))),
    );
    return [kind, ...totals.map((pair) => pair.join(' / '))];
  });
  const headings = [`${current} / ${release}`, ...Object.keys(columns)];
  return renderTable(rows, { headings, textColumns: 1, gap: 3, colors });
}

function rowOf(label: readonly string[], outcomes: readonly ClientOutcome[]): string[] {
  const totals = (['acked', ...counters] as const).map((name) => sumOf(outcomes, (one) => one[name]));
  const pauses = outcomes.map(({ writePauseMs }) => writePauseMs ?? Infinity);
  const readPause = median(outcomes.map(({ readPauseMs }) => readPauseMs ?? Infinity));
  return [...label, ...[...totals, median(pauses), Math.max(...pauses), readPause].map(formatCount)];
}
