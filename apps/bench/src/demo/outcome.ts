import { renderTable, type Colors } from '../util/terminal.ts';
import { formatCount, formatMs, sumOf } from '../util/numbers.ts';
import { outageOf } from '../scenario/gap.ts';
import { failoverOf, type ScenarioRun } from '../scenario/run.ts';
import { type Scenario, scenarioNamed } from '../scenario/scenarios.ts';
import { clientTimeline } from './timeline.ts';
import { labelOf } from './view.ts';

/** The scenarios by their `--fault` name. */
export const faults: Readonly<Record<FaultName, Scenario>> = {
  failover: scenarioNamed('failover'),
  kill: scenarioNamed('crash'),
  freeze: scenarioNamed('hang'),
};

export type FaultName = 'failover' | 'kill' | 'freeze';

/** One line of the final table, and one entry of `--json`. Times are in milliseconds after the fault. */
export interface Outcome {
  readonly client: string;
  readonly fault: FaultName;
  readonly acked: number;
  readonly lost: number;
  readonly failed: number;
  readonly hung: number;
  /** Write downtime. Writes that are later lost do not count as successful. */
  readonly longestGapMs: number;
  /**
   * When the new master first reported `role:master`, and when a sentinel first published `+switch-master`.
   */
  readonly promotedMs: number | null;
  readonly announcedMs: number | null;
  /** When the client began to hold writes, connected to the new master, and got its first reply there. */
  readonly heldMs: number | null;
  readonly movedMs: number | null;
  readonly firstWriteMs: number | null;
  /** The sentinels failed over twice, so the results do not describe a single failover. */
  readonly superseded: boolean;
  /** The number of rejected writes for each error message. */
  readonly errors: Readonly<Record<string, number>>;
}

export function outcomesOf(fault: FaultName, run: ScenarioRun): Outcome[] {
  const { faultAt, endAt = faultAt, results, oldMaster } = run;
  const { promoted, announcements, superseded } = failoverOf(run);
  const rounded = (ms: number | undefined): number | null => (ms === undefined ? null : Math.round(ms));
  return [...(results ?? [])].map(([writer, { acks, acked, lost, failed, hung, errors }]) => {
    const timeline = clientTimeline(writer.events, faultAt, oldMaster);
    return {
      client: labelOf(writer),
      fault,
      acked,
      lost,
      failed,
      hung,
      longestGapMs: Math.round(outageOf(acks, { from: faultAt, to: endAt }).ms),
      promotedMs: rounded(promoted?.atMs),
      announcedMs: rounded(announcements[0]?.atMs),
      heldMs: rounded(timeline.heldMs),
      movedMs: rounded(timeline.movedMs),
      firstWriteMs: rounded(timeline.firstWriteMs),
      superseded,
      errors,
    };
  });
}

function isOurs({ client }: Outcome): boolean {
  return client.startsWith('switchmaster-');
}

/** 1 if a switchmaster client had a lost, failed or hung write in the planned failover, otherwise 0. */
export function exitCode(outcomes: readonly Outcome[]): 0 | 1 {
  const hasLoss = outcomes.some(
    (outcome) =>
      isOurs(outcome) && outcome.fault === 'failover' && outcome.lost + outcome.failed + outcome.hung > 0,
  );
  return hasLoss ? 1 : 0;
}

// Minimum terminal width for wide column gaps.
const wideTerminal = 90;
const headings = ['fault', 'client', 'acknowledged', 'lost', 'rejected', 'hung', 'pause'];
const secondFailoverNote = '* There was a second failover, which Sentinel can start at short timeouts.';

export function renderOutcomes(outcomes: readonly Outcome[], width: number, colors: Colors): string {
  const highlight = (value: number): string =>
    value > 0 ? colors.red(colors.bold(formatCount(value))) : colors.green('0');
  const rows = outcomes.flatMap(
    ({ client, fault, acked, lost, failed, hung, longestGapMs, superseded }, i) => {
      const isSameFault = outcomes[i - 1]?.fault === fault;
      const gap = formatMs(longestGapMs);
      const counts = [
        formatCount(acked),
        highlight(lost),
        highlight(failed),
        highlight(hung),
        hung > 0 ? colors.red(`> ${gap}`) : gap,
      ];
      const row = [isSameFault ? '' : fault, superseded ? `${client} *` : client, ...counts];
      return i > 0 && !isSameFault ? [headings.map(() => ''), row] : [row];
    },
  );
  const table = renderTable(rows, { headings, textColumns: 2, gap: width < wideTerminal ? 1 : 3, colors });
  return outcomes.some(({ superseded }) => superseded) ? `${table}\n\n${secondFailoverNote}` : table;
}

/** One sentence about the first fault, which by default is the planned failover. */
export function renderSummary(outcomes: readonly Outcome[]): string {
  const fault = outcomes[0]?.fault ?? 'failover';
  const ofFault = outcomes.filter((outcome) => outcome.fault === fault);
  const losses = [
    ...lossOf(ofFault.filter(isOurs), 'with switchmaster'),
    ...lossOf(
      ofFault.filter((outcome) => !isOurs(outcome)),
      'without switchmaster',
    ),
  ];
  return `The ${faults[fault].title} lost ${losses.join(',\nand ')}.`;
}

function lossOf(outcomes: readonly Outcome[], side: string): string[] {
  if (outcomes.length === 0) return [];
  const lost = sumOf(outcomes, (outcome) => outcome.lost);
  const acked = sumOf(outcomes, (outcome) => outcome.acked);
  return [`${formatCount(lost)} of ${formatCount(acked)} acknowledged writes ${side}`];
}
