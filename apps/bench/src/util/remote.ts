// Calls the methods of an object that lives in a child process.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fromSource } from '../scenario/cli-process.ts';

type Methods<Host> = Record<keyof Host, (...args: never[]) => unknown>;

interface Call {
  readonly id: number;
  readonly method: PropertyKey;
  readonly args: readonly unknown[];
}

interface CallResult {
  readonly id: number;
  readonly value?: unknown;
  readonly error?: string;
}

interface RemoteOptions {
  /** A command that runs its arguments, such as `ip netns exec NAME`. */
  readonly wrapper?: readonly string[];
  /** Flags for Node.js. */
  readonly flags?: readonly string[];
  /** With `pipe`, the output appears only in the error that reports an exit. */
  readonly stderr?: 'inherit' | 'pipe';
}

/** A child process whose program calls {@link serveCalls}. It exits when this process does. */
export class RemoteProcess<Host extends Methods<Host>, Event = never> implements AsyncDisposable {
  readonly #child: ChildProcess;
  readonly #exited: Promise<string>;
  readonly #pending = new Map<number, (result: CallResult) => void>();
  #calls = 0;
  #exitMessage: string | undefined;

  constructor(program: string, options: RemoteOptions = {}) {
    const { wrapper = [], flags = program.endsWith('.ts') ? fromSource : [], stderr = 'inherit' } = options;
    const [command, ...args] = [...wrapper, process.execPath, ...flags, program];
    this.#child = spawn(command, args, { stdio: ['ignore', 'ignore', stderr, 'ipc'] });
    this.#child.on('message', (result: CallResult) => this.#pending.get(result.id)?.(result));
    const output = this.#child.stderr ? text(this.#child.stderr) : '';
    this.#exited = once(this.#child, 'exit').then(async ([code, signal]) => {
      this.#exitMessage = `The client process exited (${signal ?? code}).\n${await output}`.trimEnd();
      return this.#exitMessage;
    });
  }

  /** Receives what the program passes to {@link sendEvent}. */
  onEvent(listener: (event: Event) => void): void {
    this.#child.on('message', ({ event }: { event?: Event }) => event && listener(event));
  }

  throwIfExited(): void {
    if (this.#exitMessage) throw new Error(this.#exitMessage);
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  async call<Method extends keyof Host>(
    method: Method,
    ...args: Parameters<Host[Method]>
  ): Promise<Awaited<ReturnType<Host[Method]>>> {
    const id = ++this.#calls;
    const replied = new Promise<CallResult>((resolve) => this.#pending.set(id, resolve));
    // Sending fails only if the process is dead, which `#exited` reports.
    this.#child.send({ id, method, args } satisfies Call, () => {});
    const { value, error } = await Promise.race([
      replied,
      this.#exited.then((message): CallResult => ({ id, error: message })),
    ]);
    this.#pending.delete(id);
    if (error !== undefined) throw new Error(error);
    return value as Awaited<ReturnType<Host[Method]>>;
  }

  kill(signal: NodeJS.Signals = 'SIGKILL'): void {
    this.#child.kill(signal);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#child.connected) this.#child.disconnect();
    await this.#exited;
  }
}

/** Runs the calls of the parent's {@link RemoteProcess} on the object that `createHost` returns. */
export function serveCalls<Host extends Methods<Host>>(createHost: () => Host): void {
  process.on('disconnect', () => process.exit());
  // The parent may have exited while the program was loading.
  if (!process.connected) process.exit();
  // Created after the first listener, which keeps the IPC channel open, so that a leak check does not count the channel.
  const host = createHost();
  const run = async ({ id, method, args }: Call): Promise<CallResult> => {
    try {
      return { id, value: await Reflect.apply(host[method as keyof Host], host, args) };
    } catch (error) {
      return { id, error: error instanceof Error ? error.message : String(error) };
    }
  };
  process.on('message', (call: Call) => void run(call).then((result) => process.send?.(result)));
}

export function sendEvent(event: object): void {
  process.send?.({ event });
}

/** A separate shell sends SIGSTOP and SIGCONT, so that the target resumes even if this process is killed in between. */
export async function stopFor(pid: number | undefined, durationMs: number): Promise<void> {
  if (pid === undefined) return;
  const script = `kill -STOP ${pid}; sleep ${durationMs / 1000}; kill -CONT ${pid}`;
  await once(spawn('sh', ['-c', script], { stdio: 'ignore', detached: true }), 'exit');
}
