import { formatAddress, parseAddress } from '@switchmaster/core';
import type { Output } from '../output.ts';
import { quote } from '../quote.ts';
import { bulletList } from '../wrap.ts';
import type { StepResult } from './run.ts';
import { type Action, type Verdict, verdictOf } from './state-machine.ts';
import type { Plan } from './plan.ts';
import type { Progress } from './context.ts';

/** How it ended: what `--json` writes. Durations are in milliseconds. */
export interface Report {
  readonly verdict: Verdict;
  readonly from: string;
  readonly to: string;
  /** How long writes waited at the old master. */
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
    to: formatAddress(candidate),
    pausedMs: pausedAt === undefined || endedAt === undefined ? undefined : Math.round(endedAt - pausedAt),
    steps,
  };
}

/** Describes the switchover for the confirmation. */
export function planLines(
  { name, master, candidate, sentinels, preferences, patience, coordinated, forgetful }: Plan,
  maxPauseMs: number,
  width: number,
): string[] {
  const [from, to] = [formatAddress(master), formatAddress(candidate)];
  const leader = sentinels[0] ? formatAddress(sentinels[0]) : '';
  const steer = preferences.map(({ address, before, priority }) => {
    return `sets replica-priority of ${formatAddress(address)} from ${before} to ${priority} for the time being`;
  });
  if (patience)
    steer.push(
      `sets down-after-milliseconds of sentinel ${formatAddress(patience.sentinel)} from ${patience.before} to ${patience.downAfterMs} for the time being`,
    );
  return [
    `Switchover of ${name}: ${to} becomes the master in place of ${from}.`,
    '',
    ...bulletList(
      [
        ...steer,
        'waits up to 12 s for a moment at which the sentinels notice a promotion soon',
        `makes writes at ${from} wait, for ${coordinated ? 'a second' : 'half a second'} as a rule and ${maxPauseMs} ms at most before the promotion`,
        coordinated
          ? `has ${from} hand over to ${to}, led by sentinel ${leader}; who writes there before the sentinels say so may see READONLY`
          : `has ${to} promoted by sentinel ${leader} when it has every byte`,
        `makes ${from} its replica and ends the connections of its clients, who find the new master`,
        ...forgetful.map(
          (address) =>
            `${formatAddress(address)} runs without a configuration file: when it restarts, it has the role that it was started in, until the sentinels correct that`,
        ),
      ],
      width,
    ),
  ];
}

const titles: Readonly<Record<Action, string>> = {
  claim: 'claim',
  prefer: 'choose',
  'await-moment': 'wait for the moment',
  pause: 'pause writes',
  'catch-up': 'catch up',
  'fail-over': 'fail over',
  'await-promotion': 'promote',
  'await-announcement': 'announce',
  demote: 'demote',
  resume: 'resume',
  restore: 'restore priorities',
  verify: 'verify',
  'call-off': 'call off',
  'take-back': 'take back',
};

const titleWidth: number = Math.max(...Object.values(titles).map(({ length }) => length));

/** The progress messages. */
export function progressLine(action: Action): string {
  return `… ${titles[action]}`;
}

export function stepLine({ action, outcome, detail, tookMs }: StepResult, { colors }: Output): string {
  const sign = outcome === 'failed' ? colors.red('✗') : colors.green('✓');
  const title = titles[action].padEnd(titleWidth);
  return `${sign} ${title} ${colors.dim(`${tookMs}`.padStart(6))} ${colors.dim('ms')}  ${detail}`;
}

/** Describes the result, and the state that is left. */
export function conclusion({ verdict, from, to, pausedMs, steps }: Report, { colors }: Output): string {
  const waited = pausedMs === undefined ? '' : ` Writes waited ${pausedMs} ms.`;
  const left = steps.filter(({ outcome }) => outcome === 'failed').map(({ action }) => leftBehind[action]);
  const rest = left.filter((text) => text !== undefined).map((text) => ` ${text(from, to)}`);
  return `${headline(verdict, from, to, colors)}${waited}${rest.join('')}`;
}

function headline(verdict: Verdict, from: string, to: string, colors: Output['colors']): string {
  switch (verdict) {
    case 'switched':
      return colors.green(`Switched: ${to} is the master. No acknowledged write is lost.`);
    case 'switched-with-trouble':
      return colors.yellow(
        `Switched: ${to} is the master. No acknowledged write is lost, but not all went well.`,
      );
    case 'rolled-back':
      return colors.yellow(
        `Rolled back: ${from} is the master, as before, and no acknowledged write is lost.`,
      );
    case 'unfinished':
      return colors.red('Unfinished: "switchmaster repair" puts right what is left.');
  }
}

/** As a command takes an address: no brackets, and nothing that would be another command. */
function asWords(address: string): string {
  const { host, port } = parseAddress(address, 6379);
  return `${quote(host, 'redis-cli')} ${port}`;
}

/** What a failed action leaves, and what to do about it. */
const leftBehind: Readonly<Partial<Record<Action, (from: string, to: string) => string>>> = {
  demote: (from, to) => `${from} may still say master; run REPLICAOF ${asWords(to)} there.`,
  resume: (from) => `The pause at ${from} ends by itself in 25 s at most; CLIENT UNPAUSE there ends it now.`,
  restore: () => 'A setting is not what it was, see above.',
  'call-off': (_, to) => `A sentinel may still promote ${to}; SENTINEL RESET there ends that.`,
  'take-back': (from, to) => `${to} may still say master; the sentinels make it a replica of ${from}.`,
};
