import type { Scenario } from '../programs/scenario.ts';
import { errorOf, type Value } from '../resp.ts';
import type { Call, Moment, Transcript } from '../transcript.ts';
import { tagsIn, transientRefusal, type Attempt, type Facts } from '../world/facts.ts';
import type { Interruption } from '../world/node.ts';
import type { World } from '../world/world.ts';
import { mustBeProven, wasChecked } from './proof.ts';

export interface Verdict {
  /** What is wrong, in words that are the same for all schedules with this kind of failure. */
  readonly rule: string;
  readonly detail?: string | undefined;
}

export type Rule = (outcome: Outcome) => Verdict | undefined;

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
  /** Whether the client still had a socket, or was waiting for one. */
  readonly isConnected: boolean;
  /** Whether the client may have sent writes again on request. Each reply is then that of the last attempt. */
  readonly mayHaveResent: boolean;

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
    this.isConnected = world.isConnected;
    this.mayHaveResent = this.calls.some((call) => hasSideEffect(call) && this.mayBeResent(call));
  }

  /** When the application sent `QUIT`, or asked its client to close after the last reply. */
  get closingSince(): Moment | undefined {
    return this.calls.find(({ command }) => command.name === 'QUIT')?.sentAt ?? this.transcript.endedAt;
  }

  before(call: Call): readonly Call[] {
    return this.calls.slice(0, this.calls.indexOf(call));
  }

  after(call: Call): readonly Call[] {
    return this.calls.slice(this.calls.indexOf(call) + 1);
  }

  /** The calls that share the error of `call`: those of a pipeline of node-redis. */
  batchOf(call: Call): readonly Call[] {
    const reply = call.answer?.reply;
    return this.calls.filter(({ answer }) => answer?.reply === reply);
  }

  /** Until which step a client was responsible for `call`. A library may still send a command that has timed out. */
  settledAt({ answer }: Call): number {
    return answer && !/Command timed out($| after \d+ms waiting for)/.test(errorOf(answer.reply) ?? '')
      ? answer.step
      : Infinity;
  }

  /** A command without a tag may get those of an equal command that was pending at the same time. */
  attemptsOf(call: Call, to: number = this.settledAt(call)): Attempt[] {
    const { name, tag, args } = call.command;
    if (tag !== undefined) return this.facts.attempts.filter((one) => one.args.at(-1) === tag);
    const from = call.sentAt?.step ?? 0;
    // The engine sends PING in place of a WAIT that must fail.
    const isAttempt = (one: Attempt): boolean =>
      (one.name === name && one.args[1] === args[1]) || (name === 'WAIT' && one.name === 'PING');
    return this.facts.attempts.filter((one) => isAttempt(one) && from <= one.step && one.step <= to);
  }

  /** The attempts of `call` that were on a connection when a fault affected it, or on a replica when the master was lost. */
  interruptedAttempts(call: Call): Attempt[] {
    const settledAt = this.settledAt(call);
    const isInterrupted = ({ link, step: sentAt }: Attempt): boolean =>
      link.interruptions.some(({ step }) => step <= settledAt) ||
      (link.node.isReplica && this.facts.losses.some((step) => sentAt <= step && step <= settledAt));
    return this.attemptsOf(call).filter((one) => isInterrupted(one) && !wasChecked(this.world, one));
  }

  /** Whether `call` was in flight at a fault. A command in a transaction also is while its `EXEC` is. */
  wasInFlight(call: Call): boolean {
    return [call, this.endOfTransaction(call) ?? call].some(
      (one) => this.interruptedAttempts(one).length > 0,
    );
  }

  /** Whether `call` was in flight at a fault, and the client had no way to learn what became of it. */
  mayBeInDoubt(call: Call): boolean {
    const attempts = [call, this.endOfTransaction(call) ?? call].flatMap((one) =>
      this.interruptedAttempts(one),
    );
    return attempts.some(
      (attempt) =>
        this.scenario.options.durable === true || !mustBeProven(this.world, attempt, this.settledAt(call)),
    );
  }

  mayBeResent(call: Call): boolean {
    const { inFlight } = this.scenario.options;
    // No other command of a program with a side effect is harmless to resend.
    const isResent = inFlight === 'resend' || (inFlight === 'harmless' && call.command.name === 'PUBLISH');
    return isResent && this.mayBeInDoubt(call);
  }

  /** Whether a fault had affected one of the client's connections to a master by `step`. */
  wasInterrupted(kind: Interruption['kind'], step: number): boolean {
    const connections = this.world.nodes.flatMap((node) => (node.isReplica ? [] : node.connections));
    return connections.some(({ interruptions }) =>
      interruptions.some((one) => one.kind === kind && one.step <= step),
    );
  }

  /** Whether a `WAIT` of a durable client had timed out by `step`, because no replica acknowledged. */
  hadShortage(step: number): boolean {
    const { options, faults } = this.scenario;
    const lacksAcks = options.noAcks === true || faults.some((fault) => /shortage/i.test(fault));
    const timedOut = options.durable && lacksAcks ? this.facts.answered(/^WAIT$/, /^:0/) : [];
    return timedOut.some(({ readAt = Infinity }) => readAt <= step);
  }

  wasDestroyed(step: number): boolean {
    return this.scenario.options.shutdown?.kind === 'destroy' && this.facts.shutdownAt <= step;
  }

  /** Whether a library had lost a connection before it settled `call`, or the master to which it moved had refused it. */
  hasReconnected(call: Call, step: number = this.settledAt(call)): boolean {
    const wasRefused = this.world.resolver.refusedDials > 0 && this.wasInterrupted('replaced', step);
    return wasRefused || this.wasInterrupted('lost', step);
  }

  /** Whether a command had waited for the client's timeout at that moment. The stream then fails all that are queued. */
  hasTimedOut(then: Moment): boolean {
    const { timeoutMs = Infinity } = this.scenario.options;
    return this.calls.some(
      ({ sentAt, answer }) =>
        (answer?.step ?? Infinity) >= then.step && then.now - (sentAt?.now ?? Infinity) >= timeoutMs - 1,
    );
  }

  /** Whether a command has timed out by `step`. The stream then replaces its connection. */
  hadTimeout(step: number): boolean {
    return this.calls.some(
      ({ answer }) => answer && answer.step <= step && ownErrorOf(answer.reply) && this.hasTimedOut(answer),
    );
  }

  timesRun({ command: { tag } }: Call): number {
    return tag === undefined ? 0 : this.ran.filter((one) => one === tag).length;
  }

  /** Whether a server has refused `call`, or a command of its transaction, for the time being. */
  wasRefused(call: Call): boolean {
    // An open transaction is queued again after a move, when its commands already have their replies.
    return [call, ...this.transactionOf(call)].some((one) =>
      this.attemptsOf(one, Math.max(this.settledAt(one), this.settledAt(call))).some(({ reply }) =>
        transientRefusal.test(reply?.text ?? ''),
      ),
    );
  }

  /** Whether `error` is a refusal for a reason that the reference server does not have. */
  isRefusal(error: string): boolean {
    if (error.startsWith('NOSCRIPT')) return this.facts.answered(/^SCRIPT$/, /^-/).length > 0;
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

  /** The calls from `MULTI` to `EXEC`, if `call` is one of them. */
  transactionOf(call: Call): readonly Call[] {
    const previous = this.before(call).at(-1);
    const member = isEnd(call.command.name) ? previous : call;
    if (!member || !this.isInTransaction(member)) return [];
    const from = this.calls.indexOf(this.#startOfTransaction(member));
    const end = this.endOfTransaction(member);
    return this.calls.slice(from, end && this.calls.indexOf(end) + 1);
  }

  /** Whether a failed `call` may have run, as far as its error says. That of a queued command says nothing without `EXEC`. */
  isInDoubt(call: Call): boolean {
    if (ownErrorOf(call.answer?.reply) === 'IN_DOUBT') return true;
    const end = this.endOfTransaction(call);
    return end !== undefined && ownErrorOf(end.answer?.reply) === 'IN_DOUBT';
  }

  #startOfTransaction(member: Call): Call {
    const previous = this.before(member).at(-1);
    return previous && this.isInTransaction(previous) ? this.#startOfTransaction(previous) : member;
  }
}

export function hasSideEffect({ command: { name, tag } }: Call): boolean {
  return tag !== undefined || /^(EVAL|FCALL|BLMOVE|EXEC|LSET|NOPE)/.test(name);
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
  const effects = master.log
    .flatMap((entry) => entry.effects)
    .filter(({ args }) => !args[0]?.endsWith('PUBLISH'));
  return effects.map(({ database, args }) => `${database} ${args.join(' ')}`);
}

/** Returns a verdict for `call`, or nothing if there is no call. */
export function blame(call: Call | undefined, rule: (name: string) => string): Verdict | undefined {
  const { command, answer } = call ?? {};
  const detail =
    command && `${command.line.replace('#', command.tag ?? '')} => ${JSON.stringify(answer?.reply)}`;
  return command && { rule: rule(command.name), detail };
}
