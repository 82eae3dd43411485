import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import { quote } from '../terminal/quote.ts';
import { list } from '../terminal/format.ts';
import { isQueryable, isSameProcess, type NodeSnapshot, type Snapshot } from '../snapshot/snapshot.ts';

/** A placeholder for the password that sentinels use for the nodes, so that no output contains it. */
export const nodePassword: unique symbol = Symbol('node password');

export type Arg = string | number | typeof nodePassword;

/** A Redis command for one server. */
export interface Command {
  readonly at: NodeAddress;
  readonly args: readonly Arg[];
  /** How long to wait before sending it. */
  readonly afterMs?: number;
  /** If set, the command is repeated until it gets this reply, so that no later command runs before that. */
  readonly until?: 'PONG';
  /**
   * Whether the command restores a setting that an earlier command changed. Such a command must run even if another
   * command fails.
   */
  readonly isCleanup?: boolean;
}

/**
 * Checks that the commands of an advice are safe to run. Returns `undefined` if they are, or else a sentence that says
 * what to do instead.
 */
export type Precondition = (snapshot: Snapshot) => string | undefined;

/** How to save the data that the rest of an advice, or the sentinels, would delete. */
export interface Backup {
  /** Whole sentences. */
  readonly text: string;
  /** The arguments of the first are options of redis-cli, and not a Redis command. */
  readonly commands?: readonly Command[];
}

/** What to do about a finding. */
export interface Advice {
  /** It comes first. It changes nothing, so neither the question nor the preconditions apply to it. */
  readonly backup?: Backup | undefined;
  /** Whole sentences. The first one is the action: in an outage it appears in the report's first line. */
  readonly text: string;
  readonly commands: readonly Command[];
  /** A question that only the user can answer. The commands apply only if the answer is yes. */
  readonly question?: string | undefined;
  /** Conditions for running the commands. Default: the master is healthy and no failover is in progress. */
  readonly preconditions?: readonly Precondition[];
  /** Set if the commands end an outage by making this node the master. `switchmaster repair` runs such commands. */
  readonly newMaster?: NodeAddress | undefined;
}

/** Advice whose preconditions were checked. */
export interface RenderedAdvice extends Omit<Advice, 'text' | 'preconditions'> {
  /** The advice's text alone. */
  readonly explanation: string;
  /** The text and the question, leading up to a list of the commands. */
  readonly intro: string;
  /** The backup, the text, the question and the commands as one string. */
  readonly todo: string;
}

/** Formats advice. If a precondition fails, its message replaces everything but the backup. */
export function renderAdvice(
  advice: Advice | string,
  snapshot: Snapshot,
  defaultPrecondition: Precondition,
): RenderedAdvice {
  if (typeof advice === 'string') return withoutCommands(advice);
  const { backup } = advice;
  const rendered = renderCommands(advice, snapshot, defaultPrecondition);
  return backup ? { ...rendered, backup, todo: `${formatBackup(backup)} ${rendered.todo}` } : rendered;
}

function formatBackup({ text, commands }: Backup): string {
  return commands
    ? `${text} Run redis-cli ${commands.map((one) => formatSteps([one])).join(', then ')}.`
    : text;
}

function renderCommands(
  advice: Advice,
  snapshot: Snapshot,
  defaultPrecondition: Precondition,
): RenderedAdvice {
  const { text, question, commands, newMaster, preconditions = [defaultPrecondition] } = advice;
  if (commands.length === 0) return withoutCommands(text);
  const blockers = preconditions.flatMap((check) => check(snapshot) ?? []);
  if (blockers.length > 0) return withoutCommands([...new Set(blockers)].join(' '));
  const run = question === undefined ? 'Run' : `${question} If so, run`;
  const viaRepair =
    ' "switchmaster repair", which rechecks the deployment first. Or, if nothing has changed since this report, run';
  const intro = `${text} ${run}${newMaster ? viaRepair : ''}`.trim();
  return {
    todo: `${intro} ${formatSteps(commands)}.`,
    explanation: text,
    intro: `${intro}:`,
    commands,
    question,
    newMaster,
  };
}

function withoutCommands(text: string): RenderedAdvice {
  return { todo: text, explanation: text, intro: text, commands: [] };
}

/** Builds a list that runs all of `commands` on the first server, then on the second, and so on. */
export function runAt(
  servers: readonly { readonly address: NodeAddress }[],
  ...commands: readonly Command['args'][]
): Command[] {
  return servers.flatMap(({ address }) => commands.map((args) => ({ at: address, args })));
}

/** The same commands for each node that responds, followed by `CONFIG REWRITE` if the node has a config file. */
export function persist(nodes: readonly NodeSnapshot[], ...commands: readonly Command['args'][]): Command[] {
  return nodes.filter(isQueryable).flatMap((node) => {
    const hasFile = node.info.get('config_file') !== '';
    return runAt([node], ...commands, ...(hasFile ? [['CONFIG', 'REWRITE']] : []));
  });
}

/** `REPLICAOF` for each node, except the master itself under any of its addresses. */
export function replicate(nodes: readonly NodeSnapshot[], master: NodeSnapshot): Command[] {
  const others = nodes.filter((node) => !isSameProcess(node, master));
  return runAt(others, ['REPLICAOF', master.address.host, master.address.port]);
}

/** Adds a wait before the first command. */
export function delayed(afterMs: number, commands: readonly Command[]): Command[] {
  return commands.map((command, i) => (i === 0 && afterMs > 0 ? { ...command, afterMs } : command));
}

/** Formats a command for the redis-cli prompt. */
export function formatCommand({ args }: Pick<Command, 'args'>): string {
  return args
    .map((arg) => (arg === nodePassword ? '<password of the nodes>' : quote(String(arg), 'redis-cli')))
    .join(' ');
}

/** A sequence of commands, and the servers that each get that sequence. */
export interface Step {
  readonly at: readonly NodeAddress[];
  readonly commands: readonly Command[];
}

/** Groups consecutive servers that get the same commands. The order of commands is kept. */
export function groupSteps(commands: readonly Command[]): Step[] {
  const perServer: { at: NodeAddress[]; commands: Command[] }[] = [];
  for (const command of commands) {
    const last = perServer.at(-1);
    const continues = last?.at[0] && sameAddress(last.at[0], command.at) && command.afterMs === undefined;
    if (continues) last.commands.push(command);
    else perServer.push({ at: [command.at], commands: [command] });
  }
  const steps: typeof perServer = [];
  for (const step of perServer) {
    const last = steps.at(-1);
    const hasWait = step.commands[0]?.afterMs !== undefined;
    if (last && !hasWait && formatCommands(last) === formatCommands(step)) last.at.push(...step.at);
    else steps.push(step);
  }
  return steps;
}

export function formatSteps(commands: readonly Command[]): string {
  return groupSteps(commands).map(formatStep).join(', then ');
}

/** For example `after 2 s CONFIG SET x 1 and CONFIG REWRITE at a:6379 and b:6379`. */
export function formatStep(step: Step): string {
  const afterMs = step.commands[0]?.afterMs;
  const wait = afterMs === undefined ? '' : `after ${afterMs / 1000} s `;
  return `${wait}${formatCommands(step)} at ${list(step.at.map(formatAddress))}`;
}

function formatCommands({ commands }: Step): string {
  return commands
    .map((one) => `${formatCommand(one)}${one.until ? ` (repeated until ${one.until})` : ''}`)
    .join(' and ');
}
