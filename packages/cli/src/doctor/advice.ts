import { formatAddress, type NodeAddress, sameAddress } from '@switchmaster/core';
import { quote } from '../quote.ts';
import type { Survey } from './survey.ts';
import { list } from './words.ts';

/** Stands for a password in a command: no output ever holds one. */
export const nodePassword: unique symbol = Symbol('the password of the nodes');

export type Word = string | number | typeof nodePassword;

/** One command for one server, as it is typed. */
export interface Command {
  readonly at: NodeAddress;
  readonly words: readonly Word[];
  /** How long to wait before it. */
  readonly afterMs?: number;
}

/** A precondition of an advice. Returns a sentence about the obstacle, or `undefined` if there is none. */
export type Need = (survey: Survey) => string | undefined;

/** Commands, their servers and their preconditions. */
export interface Advice {
  /** Whole sentences that explain the commands, or that say what to do without any. */
  readonly say: string;
  readonly commands: readonly Command[];
  /** A question that the survey cannot answer. The commands apply only if the user's answer is yes. */
  readonly ask?: string | undefined;
  /** What the survey must show before the commands are given. Default: {@link writesGoOn}. */
  readonly needs?: readonly Need[];
}

/** An advice whose preconditions were checked against the survey. */
export interface Given {
  /** The advice in words, with its commands. */
  readonly todo: string;
  /** The advice without its commands. */
  readonly say: string;
  readonly commands: readonly Command[];
  readonly ask: string | undefined;
}

/** Gives an advice, or says what is in the way of it. */
export function give(advice: Advice | string, survey: Survey, usual: Need): Given {
  if (typeof advice === 'string') return withoutCommands(advice);
  const { say, ask, commands, needs = [usual] } = advice;
  const obstacles = commands.length === 0 ? [] : needs.flatMap((need) => need(survey) ?? []);
  if (obstacles.length > 0) return withoutCommands([...new Set(obstacles)].join(' '));
  if (commands.length === 0) return withoutCommands(say);
  const then = ask === undefined ? 'Run' : 'If so, run';
  const words = [say, ask].filter(Boolean).join(' ');
  return {
    todo: `${words} ${then} ${stepsOf(commands).map(sayStep).join(', then ')}.`,
    say: ask === undefined ? words : `${words} If so:`,
    commands,
    ask,
  };
}

function sayStep({ at, commands }: Step): string {
  return `${inWords(commands)} at ${list(at.map(formatAddress))}`;
}

function withoutCommands(say: string): Given {
  return { todo: say, say, commands: [], ask: undefined };
}

/** The same commands for each of these servers, one server after the other. */
export function runAt(
  servers: readonly { readonly address: NodeAddress }[],
  ...commands: readonly Command['words'][]
): Command[] {
  return servers.flatMap(({ address }) => commands.map((words) => ({ at: address, words })));
}

/** The command as redis-cli takes it at its prompt. */
export function typed({ words }: Pick<Command, 'words'>): string {
  return words
    .map((word) => (word === nodePassword ? '<password of the nodes>' : quote(String(word), 'redis-cli')))
    .join(' ');
}

/** The same commands for one server or several. */
export interface Step {
  readonly at: readonly NodeAddress[];
  readonly commands: readonly Command[];
}

/** Keeps the order of commands, and groups servers that get the same ones. */
export function stepsOf(commands: readonly Command[]): Step[] {
  const turns: { at: NodeAddress[]; commands: Command[] }[] = [];
  for (const command of commands) {
    const last = turns.at(-1);
    if (last?.at[0] && sameAddress(last.at[0], command.at)) last.commands.push(command);
    else turns.push({ at: [command.at], commands: [command] });
  }
  const steps: { at: NodeAddress[]; commands: Command[] }[] = [];
  for (const turn of turns) {
    const last = steps.at(-1);
    if (last && inWords(last.commands) === inWords(turn.commands)) last.at.push(...turn.at);
    else steps.push(turn);
  }
  return steps;
}

/** `CONFIG SET x 1 and CONFIG REWRITE`. */
function inWords(commands: readonly Command[]): string {
  return commands
    .map((command) => {
      const { afterMs } = command;
      return `${afterMs === undefined ? '' : `${afterMs / 1000} seconds later `}${typed(command)}`;
    })
    .join(' and ');
}
