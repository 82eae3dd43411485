import { isQueryable, type NodeSnapshot, type Snapshot } from './snapshot.ts';
import { formatAddress, type NodeAddress, sameAddress } from '@switchmaster/core';
import { quote } from '../quote.ts';
import { list } from './format.ts';

/** Stands for a password in a command: no output ever holds one. */
export const nodePassword: unique symbol = Symbol('the password of the nodes');

export type Arg = string | number | typeof nodePassword;

/** One command for one server, as it is typed. */
export interface Command {
  readonly at: NodeAddress;
  readonly args: readonly Arg[];
  /** How long to wait before it. */
  readonly afterMs?: number;
}

/** A precondition of an advice. Returns a sentence about the obstacle, or `undefined` if there is none. */
export type Precondition = (snapshot: Snapshot) => string | undefined;

/** Commands, their servers and their preconditions. */
export interface Advice {
  /** Whole sentences that explain the commands, or that say what to do without any. */
  readonly text: string;
  readonly commands: readonly Command[];
  /** A question that the survey cannot answer. The commands apply only if the user's answer is yes. */
  readonly question?: string | undefined;
  /** What the survey must show before the commands are given. Default: {@link writesGoOn}. */
  readonly preconditions?: readonly Precondition[];
}

/** An advice whose preconditions were checked against the survey. */
export interface RenderedAdvice {
  /** The advice in words, with its commands. */
  readonly todo: string;
  /** The advice without its commands. */
  readonly text: string;
  readonly commands: readonly Command[];
  readonly question: string | undefined;
}

/** Gives an advice, or says what is in the way of it. */
export function renderAdvice(
  advice: Advice | string,
  snapshot: Snapshot,
  defaultPrecondition: Precondition,
): RenderedAdvice {
  if (typeof advice === 'string') return withoutCommands(advice);
  const { text, question, commands, preconditions = [defaultPrecondition] } = advice;
  const blockers = commands.length === 0 ? [] : preconditions.flatMap((check) => check(snapshot) ?? []);
  if (blockers.length > 0) return withoutCommands([...new Set(blockers)].join(' '));
  if (commands.length === 0) return withoutCommands(text);
  const then = question === undefined ? 'Run' : 'If so, run';
  const args = [text, question].filter(Boolean).join(' ');
  return {
    todo: `${args} ${then} ${groupSteps(commands).map(formatStep).join(', then ')}.`,
    text: question === undefined ? args : `${args} If so:`,
    commands,
    question,
  };
}

function formatStep({ at, commands }: Step): string {
  return `${formatCommands(commands)} at ${list(at.map(formatAddress))}`;
}

function withoutCommands(text: string): RenderedAdvice {
  return { todo: text, text, commands: [], question: undefined };
}

/** The same commands for each of these servers, one server after the other. */
export function runAt(
  servers: readonly { readonly address: NodeAddress }[],
  ...commands: readonly Command['args'][]
): Command[] {
  return servers.flatMap(({ address }) => commands.map((args) => ({ at: address, args })));
}

/** The command as redis-cli takes it at its prompt. */
export function formatCommand({ args }: Pick<Command, 'args'>): string {
  return args
    .map((word) => (word === nodePassword ? '<password of the nodes>' : quote(String(word), 'redis-cli')))
    .join(' ');
}

/** The same commands for one server or several. */
export interface Step {
  readonly at: readonly NodeAddress[];
  readonly commands: readonly Command[];
}

/** Keeps the order of commands, and groups servers that get the same ones. */
export function groupSteps(commands: readonly Command[]): Step[] {
  const runs: { at: NodeAddress[]; commands: Command[] }[] = [];
  for (const command of commands) {
    const last = runs.at(-1);
    if (last?.at[0] && sameAddress(last.at[0], command.at)) last.commands.push(command);
    else runs.push({ at: [command.at], commands: [command] });
  }
  const steps: { at: NodeAddress[]; commands: Command[] }[] = [];
  for (const run of runs) {
    const last = steps.at(-1);
    if (last && formatCommands(last.commands) === formatCommands(run.commands)) last.at.push(...run.at);
    else steps.push(run);
  }
  return steps;
}

/** `CONFIG SET x 1 and CONFIG REWRITE`. */
function formatCommands(commands: readonly Command[]): string {
  return commands
    .map((command) => {
      const { afterMs } = command;
      return `${afterMs === undefined ? '' : `${afterMs / 1000} seconds later `}${formatCommand(command)}`;
    })
    .join(' and ');
}

/** Commands that change settings of nodes that answer, and `CONFIG REWRITE` wherever there is a file to keep them in. */
export function persist(nodes: readonly NodeSnapshot[], ...commands: readonly Command['args'][]): Command[] {
  return nodes.filter(isQueryable).flatMap((node) => {
    const isKept = node.info.get('config_file') !== '';
    return runAt([node], ...commands, ...(isKept ? [['CONFIG', 'REWRITE']] : []));
  });
}
