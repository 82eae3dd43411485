import type { Command } from './programs/compile.ts';
import { errorOf, isList, type Args, type Value } from './resp.ts';
import { clock } from './time.ts';
import type { World } from './world/world.ts';

/** The reply to a command in a transaction that a library sends as a whole. The application sees only that of `EXEC`. */
export const hidden = '(hidden)';

export interface Moment {
  readonly step: number;
  readonly now: number;
}

export interface Answer extends Moment {
  readonly reply: Value;
  /** Whether the master had just been promoted and lacked replicas. */
  readonly lackedReplicas: boolean;
}

/** A command that the program has sent. */
export interface Call {
  readonly command: Command;
  readonly args: Args;
  /** For `SSCAN`: the call whose cursor it continues. */
  readonly previousPage: Call | undefined;
  sentAt?: Moment;
  answer?: Answer;
  /** The answer, or for a queued command its part of the reply to `EXEC`. */
  result?: Answer;
}

/** What the application has seen. */
export class Transcript {
  readonly calls: Call[] = [];
  /** The Pub/Sub messages, such as `pmessage a news`. */
  readonly messages: string[] = [];
  readonly complaints: string[] = [];
  /** Set when the stream has closed. `unsent` is its property of that name. */
  closed: (Moment & { readonly unsent: number }) | undefined;
  /** When the application asked its client to close after the last reply. */
  endedAt: Moment | undefined;
  pending = 0;
  isOver = false;
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  prepare(command: Command): Call {
    if (command.name !== 'SSCAN') return { command, args: command.args, previousPage: undefined };
    const last = this.calls.findLast((call) => pageOf(call) !== undefined);
    const cursor = (last && pageOf(last)?.cursor) ?? '0';
    return {
      command,
      args: command.args.with(2, cursor),
      previousPage: cursor === '0' ? undefined : last,
    };
  }

  send(call: Call): void {
    this.#world.trace?.(`    client sends ${call.command.line.replace('#', call.command.tag ?? '')}`);
    if (call.command.name === 'end()') return;
    call.sentAt = { step: this.#world.step, now: clock.now };
    this.calls.push(call);
    this.pending++;
  }

  answer(call: Call, reply: Value): void {
    if (this.isOver) return;
    const { step, resolver, trace } = this.#world;
    trace?.(`    ${call.command.line} => ${JSON.stringify(reply).slice(0, 140)}`);
    const answer = (call.answer = { reply, step, now: clock.now, lackedReplicas: resolver.lacksReplicas });
    this.pending--;
    this.#world.facts.progressed();
    if (reply !== 'QUEUED' && reply !== hidden) call.result = answer;
    if (call.command.name !== 'EXEC' || !isList(reply)) return;
    for (const [at, queued] of queuedBefore(this.calls, call).entries())
      queued.result = { ...answer, reply: reply[at] ?? null };
  }

  message(kind: string, channel: string, payload: string): void {
    this.#world.trace?.(`    ${kind} on ${channel}: ${payload}`);
    if (!this.isOver) this.messages.push(`${kind} ${channel} ${payload}`);
  }

  /** Takes an `error` event. */
  error(text: string): void {
    this.#world.trace?.(`    error: ${text.slice(0, 140)}`);
    if (!this.isOver && text.startsWith('UNKNOWN ')) this.complaints.push(`an unknown error: ${text}`);
  }

  /** Takes an error that would have ended the application's process. `event` is that of the process. */
  thrown(event: string, error: unknown): void {
    const text = `${event}: ${(Error.isError(error) && error.stack) || String(error)}`;
    this.#world.trace?.(`    ${text.split('\n')[0]}`);
    this.complaints.push(text);
  }

  end(): void {
    this.endedAt ??= { step: this.#world.step, now: clock.now };
  }

  close(unsent: number): void {
    if (this.isOver) return;
    this.#world.trace?.(`    closed, unsent: ${unsent}`);
    this.closed = { step: this.#world.step, now: clock.now, unsent };
  }
}

/** The commands whose results are the elements of the reply to `exec`. */
export function queuedBefore(calls: readonly Call[], exec: Call): Call[] {
  const earlier = calls.slice(0, calls.indexOf(exec));
  // ioredis still sends a command that has timed out.
  const hasTimedOut = ({ answer }: Call): boolean =>
    errorOf(answer?.reply)?.endsWith('Error: Command timed out') === true;
  const start = earlier.findLastIndex(
    (call) => call.command.name === 'MULTI' && (!errorOf(call.answer?.reply) || hasTimedOut(call)),
  );
  const isQueued = (call: Call): boolean =>
    call.answer?.reply === 'QUEUED' || call.answer?.reply === hidden || hasTimedOut(call);
  return earlier.slice(start + 1).filter(isQueued);
}

export function pageOf({ command, result }: Call): { cursor: string; members: Args } | undefined {
  if (command.name !== 'SSCAN' || !isList(result?.reply)) return undefined;
  const [cursor, members] = result.reply as [string, Args];
  return { cursor, members };
}
