import { formatAddress } from '@switchmaster/core';
import { parseAddress } from '@switchmaster/core/internal';
import { type ExitCode, exitCodes } from '../../terminal/exit-code.ts';
import type { Output } from '../../terminal/output.ts';
import { quote } from '../../terminal/quote.ts';
import { bulletList } from '../../terminal/wrap.ts';
import type { StepResult } from './run.ts';
import { type Action, type Verdict, verdictOf } from './state-machine.ts';
import type { Plan } from './plan.ts';
import type { Progress } from './context.ts';

/** The result, as `--json` prints it. Durations are in milliseconds. */
export interface Report {
  readonly verdict: Verdict;
  readonly from: string;
  readonly to: string;
  /** How long writes were paused on the old master. */
  readonly pausedMs: number | undefined;
  readonly steps: readonly StepResult[];
}

export function reportOf(
  { master, candidate }: Plan,
  progress: Progress,
  steps: readonly StepResult[],
): Report {
  const { pausedAt, demotedAt, resumedAt } = progress;
  const endedAt = demotedAt ?? resumedAt;
  return {
    verdict: verdictOf(steps),
    from: formatAddress(master),
    to: formatAddress(progress.unplannedMaster ?? candidate),
    pausedMs: pausedAt === undefined || endedAt === undefined ? undefined : Math.round(endedAt - pausedAt),
    steps,
  };
}

export function exitCodeFor(report: Report, isInterrupted: boolean): ExitCode {
  if (report.verdict === 'switched') return exitCodes.ok;
  const isUnchanged = report.verdict === 'rolled-back' && lossByRollback(report) === undefined;
  return isUnchanged && isInterrupted ? exitCodes.interrupted : exitCodes.failed;
}

/** The plan as `--dry-run --json` prints it. */
export function planJson(plan: Plan): object {
  return { ...plan, masterAlias: undefined };
}

/** Describes the plan, for the confirmation prompt. */
export function planLines(
  { name, master, candidate, sentinels, preferences, downAfterOverride: downAfter, withoutConfigFile }: Plan,
  maxPauseMs: number,
  width: number,
): string[] {
  const [from, to] = [formatAddress(master), formatAddress(candidate)];
  const leader = sentinels[0] ? formatAddress(sentinels[0]) : '';
  const overrides = preferences.map(({ address, before, priority }) => {
    return `temporarily changes replica-priority of ${formatAddress(address)} from ${before} to ${priority}`;
  });
  if (downAfter)
    overrides.push(
      `temporarily changes down-after-milliseconds of sentinel ${formatAddress(downAfter.sentinel)} from ${downAfter.before} to ${downAfter.downAfterMs}`,
    );
  return [
    `Switchover of ${name}: ${to} replaces ${from} as the master. This command:`,
    '',
    ...bulletList(
      [
        ...overrides,
        `temporarily raises repl-ping-replica-period of ${from}, which avoids a full synchronization`,
        'waits up to 12 s for the next Sentinel poll, which keeps the write pause short',
        `pauses writes on ${from}, typically for 0.5 s, and rolls back if there is no promotion within ${maxPauseMs} ms`,
        `tells sentinel ${leader} to promote ${to} once it is in sync`,
        `makes ${from} a replica and disconnects its clients, which then reconnect to the new master`,
        ...withoutConfigFile.map(
          (address) =>
            `cannot persist the new role of ${formatAddress(address)}, which has no config file: after a restart it has its original role until the sentinels correct it`,
        ),
      ],
      width,
    ),
  ];
}

/** The displayed name of each step. The keys appear in the `--json` output. */
const titles: Readonly<Record<Action, string>> = {
  claim: 'lock',
  prefer: 'set priorities',
  'await-moment': 'wait for poll',
  pause: 'pause writes',
  'catch-up': 'catch up',
  'fail-over': 'fail over',
  'await-promotion': 'promote',
  'await-announcement': 'announce',
  demote: 'demote',
  resume: 'resume',
  restore: 'restore settings',
  verify: 'verify',
  'call-off': 'abort failover',
  'take-back': 'undo promotion',
};

const titleWidth: number = Math.max(...Object.values(titles).map(({ length }) => length));

export function progressLine(action: Action): string {
  return `… ${titles[action]}`;
}

export function stepLine({ action, outcome, detail, tookMs }: StepResult, { colors }: Output): string {
  const sign = outcome === 'failed' ? colors.red('✗') : colors.green('✓');
  const title = titles[action].padEnd(titleWidth);
  return `${sign} ${title} ${colors.dim(`${tookMs}`.padStart(6))} ${colors.dim('ms')}  ${detail}`;
}

/** What the last line says beyond the report. */
export interface FinalState {
  readonly isNewMasterDown?: boolean;
  /** How to keep the data of an old master that was not demoted. */
  readonly skippedDemotionHint?: string | undefined;
  /** Why acknowledged writes may be lost. */
  readonly possibleLoss?: string | undefined;
}

/** The last line of the output. A possible loss comes first. */
export function conclusion(report: Report, output: Output, state: FinalState = {}): string {
  const loss = state.possibleLoss ?? lossByRollback(report);
  const result = describeResult(report, output, state);
  return loss === undefined ? result : `${output.colors.red(`${loss}.`)} ${result}`;
}

function lossByRollback({ to, steps }: Report): string | undefined {
  if (!steps.some(({ action }) => action === 'take-back')) return undefined;
  return `No sentinel confirmed the promotion of ${to}, so writes that clients have sent since then may be lost`;
}

/** Describes the result, with a hint for each failed cleanup step. */
function describeResult(
  { verdict, from, to, pausedMs, steps }: Report,
  { colors }: Output,
  { isNewMasterDown = false, skippedDemotionHint, possibleLoss }: FinalState,
): string {
  const down = `The new master ${to} is down or unreachable.`;
  if (skippedDemotionHint !== undefined)
    return `${colors.red(isNewMasterDown ? `Unfinished: ${down}` : 'Unfinished:')} ${skippedDemotionHint}`;
  const first = isNewMasterDown
    ? colors.red(`${down} Run "switchmaster doctor" before you start it.`)
    : headline(verdict, from, to, colors);
  const pauseNote = pausedMs === undefined || possibleLoss ? '' : ` Writes were paused for ${pausedMs} ms.`;
  // The old master must not replicate a node that may restart without its data.
  const failed = steps.filter(
    ({ action, outcome }) => outcome === 'failed' && !(isNewMasterDown && action === 'demote'),
  );
  const hints = failed.flatMap(({ action }) => cleanupHints[action]?.(from, to) ?? []);
  return [`${first}${pauseNote}`, ...hints].join(' ');
}

function headline(verdict: Verdict, from: string, to: string, colors: Output['colors']): string {
  switch (verdict) {
    case 'switched':
      return colors.green(`Switched: ${to} is the master. No acknowledged write was lost.`);
    case 'switched-with-trouble':
      // Another failover may have replaced it since.
      return colors.yellow(
        `${to} was promoted, but a step failed (see above). Check the deployment with "switchmaster doctor".`,
      );
    case 'rolled-back':
      return colors.yellow(`Rolled back: ${from} was not replaced by this switchover.`);
    case 'unfinished':
      return colors.red('Unfinished: a cleanup step failed. Run "switchmaster repair".');
  }
}

/** Formats an address as `host port` for redis-cli: without IPv6 brackets, and quoted so that it is safe to paste. */
function toCommandArgs(address: string): string {
  const { host, port } = parseAddress(address, 6379);
  return `${quote(host, 'redis-cli')} ${port}`;
}

/** What a failed action leaves behind, and how to fix it. */
const cleanupHints: Readonly<Partial<Record<Action, (from: string, to: string) => string>>> = {
  demote: (from, to) => `${from} may still be a master: run REPLICAOF ${toCommandArgs(to)} on it.`,
  resume: (from) =>
    `The write pause on ${from} expires within 25 s; run CLIENT UNPAUSE on it to lift it now.`,
  restore: () => 'A temporary setting was not restored.',
  'call-off': (from, to) =>
    `The failover to ${to} can still complete, and discard the writes that ${from} accepts until then; run SENTINEL RESET with the master's name on the leading sentinel to prevent that.`,
  'take-back': (from, to) =>
    `${to} may still be a master; the sentinels will make it a replica of ${from}, which discards any writes that it has accepted.`,
};
