import { masterTimeoutMs, type Scenario } from '../programs/scenario.ts';
import { errorOf, type Value } from '../resp.ts';
import type { Call, Moment, Transcript } from '../transcript.ts';
import { tagsIn, transientRefusal, type Facts } from '../world/facts.ts';
import type { World } from '../world/world.ts';

export interface Verdict {
  /** What is wrong, in words that are the same for all schedules with this kind of failure. */
  readonly rule: string;
  readonly detail?: string | undefined;
}

export type Rule = (outcome: Outcome) => Verdict | undefined;

/** How long node-redis' `quit()` waits for the end of a hold. */
const quitTimeoutMs = 2000;

/** A finished schedule. */
export class Outcome {
  readonly scenario: Scenario;
  readonly transcript: Transcript;
  readonly world: World;
  readonly isComplete: boolean;
  readonly calls: readonly Call[];
  readonly facts: Facts;
  /** The tags of the writes that the final master has, and of the messages that any master has published. */
  readonly ran: readonly string[];
  /** The tags that a failover was allowed to lose. */
  readonly lost: readonly string[];

  constructor(scenario: Scenario, world: World, transcript: Transcript, isComplete: boolean) {
    this.scenario = scenario;
    this.transcript = transcript;
    this.world = world;
    this.isComplete = isComplete;
    this.calls = transcript.calls;
    this.facts = world.facts;
    const { log } = world.master;
    const elsewhere = world.nodes.flatMap((node) => node.log.slice(node.inherited));
    const messages = elsewhere.filter(
      (entry) => entry.effects[0]?.args[0] === 'PUBLISH' && !log.includes(entry),
    );
    this.ran = tagsIn([...log, ...messages]);
    this.lost = tagsIn(world.facts.lostEntries);
  }

  /** Whether the client may have sent writes again on request. Each reply is then that of the last attempt. */
  get mayHaveResent(): boolean {
    if (this.scenario.options.inFlight !== 'resend') return false;
    return (
      this.facts.disturbedAt < Infinity || this.calls.some(({ answer }) => answer && this.hasTimedOut(answer))
    );
  }

  /** Whether a command had waited for a documented timeout by then, which ends the connection. */
  hasTimedOut(then: Moment): boolean {
    const { client, options } = this.scenario;
    const waitedFor = (timeoutMs: number, { sentAt, answer }: Call): boolean =>
      sentAt !== undefined && Math.min(answer?.now ?? Infinity, then.now) - sentAt.now >= timeoutMs;
    if (options.masterTimeout) return this.calls.some((call) => waitedFor(masterTimeoutMs, call));
    const quit = client === 'node-redis' && this.calls.find(({ command }) => command.name === 'QUIT');
    return Boolean(quit && waitedFor(quitTimeoutMs, quit));
  }

  timesRun({ command: { tag } }: Call): number {
    return tag === undefined ? 0 : this.ran.filter((one) => one === tag).length;
  }

  /** Whether `call` got a promoted replica's reply, and its first attempt came back when that promotion was undone. */
  hasComeBack(call: Call): boolean {
    const { restoredEntries, losses } = this.facts;
    if (restoredEntries.length === 0 || !losses.some((step) => step > (call.answer?.step ?? Infinity)))
      return false;
    const writes = [call, ...this.calls.filter((one) => this.endOfTransaction(one) === call)];
    return writes.some(({ command }) => tagsIn(restoredEntries).includes(command.tag ?? ''));
  }

  /** Whether `error` is a refusal for a reason that the reference server does not have. */
  isRefusal(error: string): boolean {
    if (error.startsWith('NOSCRIPT')) return this.facts.hasRefusedScript;
    return /^(?:(?:EXECABORT .*: )?READONLY|ERR WAIT cannot)/.test(error) || transientRefusal.test(error);
  }

  isInTransaction(call: Call): boolean {
    const at = this.calls.indexOf(call);
    const isBoundary = ({ command, answer }: Call): boolean =>
      isEnd(command.name) || (command.name === 'MULTI' && serverErrorOf(answer?.reply) === undefined);
    return this.calls.slice(0, at + 1).findLast(isBoundary)?.command.name === 'MULTI';
  }

  /** The command that ends the transaction to which `call` belongs, if it belongs to one that has ended. */
  endOfTransaction(call: Call): Call | undefined {
    const later = this.isInTransaction(call) ? this.calls.slice(this.calls.indexOf(call)) : [];
    return later.find(({ command }) => isEnd(command.name));
  }

  /** Whether a failed `call` may have run, as far as its error says. That of a queued command says nothing without `EXEC`. */
  isInDoubt(call: Call): boolean {
    if (ownErrorOf(call.answer?.reply) === 'IN_DOUBT') return true;
    const end = this.endOfTransaction(call);
    return end !== undefined && ownErrorOf(end.answer?.reply) === 'IN_DOUBT';
  }
}

function isEnd(name: string): boolean {
  return name === 'EXEC' || name === 'DISCARD' || name === 'RESET';
}

/** The code of an error that comes from switchmaster or a library, and not from a server. */
export function ownErrorOf(reply: Value | undefined): string | undefined {
  const error = errorOf(reply);
  return error === undefined ? undefined : /^(\w+) switchmaster:/.exec(error)?.[1];
}

export function serverErrorOf(reply: Value | undefined): string | undefined {
  return ownErrorOf(reply) === undefined ? errorOf(reply) : undefined;
}

/** The writes that the master has, such as `0 RPUSH log t1` for one in database 0. */
export function dataOf({ master }: World): string[] {
  const effects = master.log.flatMap((entry) => entry.effects).filter(({ args }) => args[0] !== 'PUBLISH');
  return effects.map(({ database, args }) => `${database} ${args.join(' ')}`);
}

/** Returns a verdict for `call`, or nothing if there is no call. */
export function blame(call: Call | undefined, rule: (name: string) => string): Verdict | undefined {
  const { command, answer } = call ?? {};
  const detail =
    command && `${command.line.replace('#', command.tag ?? '')} => ${JSON.stringify(answer?.reply)}`;
  return command && { rule: rule(command.name), detail };
}
