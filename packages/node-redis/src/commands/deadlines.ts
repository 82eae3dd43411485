import type { Batch, Deadline } from '../internals.ts';

interface PendingCall extends Deadline {
  readonly commands: Batch;
}

/** The pending calls that their callers may give up. node-redis cannot take back a command that it has written. */
export class Deadlines {
  readonly #pending = new Set<PendingCall>();
  /** Kept for one tick, in which the stream asks about each command in flight. */
  #aborted: ReadonlySet<string> | undefined;

  get isEmpty(): boolean {
    return this.#pending.size === 0;
  }

  /** Records a call until it settles, and returns its reply. */
  track(reply: Promise<unknown>, commands: Batch, { signal }: Deadline): Promise<unknown> {
    const call = { commands, signal };
    this.#pending.add(call);
    return reply.finally(() => this.#pending.delete(call));
  }

  /** Whether an aborted call has this command. Equal commands cannot be told apart. `args` returns Latin-1 strings. */
  isAborted(name: string, args: () => readonly string[]): boolean {
    if (!this.#aborted) queueMicrotask(() => (this.#aborted = undefined));
    this.#aborted ??= this.#abortedCommands();
    return this.#aborted.size > 0 && this.#aborted.has(keyOf([name, ...args()]));
  }

  #abortedCommands(): ReadonlySet<string> {
    const calls = this.#pending.values().filter(({ signal }) => signal?.aborted);
    return new Set(calls.flatMap(({ commands }) => commands.map(({ args }) => keyOf(args.map(toLatin1)))));
  }
}

function keyOf([name = '', ...args]: readonly string[]): string {
  return JSON.stringify([name.toLowerCase(), ...args]);
}

function toLatin1(arg: unknown): string {
  return (Buffer.isBuffer(arg) ? arg : Buffer.from(String(arg))).toString('latin1');
}
