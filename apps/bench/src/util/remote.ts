// Calls the methods of an object that lives in a child process.

import { type ChildProcess, spawn } from 'node:child_process';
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

/** A child process whose program calls {@link serveCalls}. It exits when this process does. */
export class RemoteProcess<Host extends Methods<Host>> implements AsyncDisposable {
  readonly #child: ChildProcess;
  readonly #exited: Promise<string>;
  readonly #pending = new Map<number, (result: CallResult) => void>();
  #calls = 0;

  /**
   * @param wrapper A command that runs its arguments, such as `ip netns exec NAME`.
   * @param flags Flags for Node.js.
   */
  constructor(
    program: string,
    wrapper: readonly string[] = [],
    flags: readonly string[] = program.endsWith('.ts') ? fromSource : [],
  ) {
    const [command, ...args] = [...wrapper, process.execPath, ...flags, program];
    this.#child = spawn(command, args, { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
    this.#child.on('message', (result: CallResult) => this.#pending.get(result.id)?.(result));
    this.#exited = new Promise((resolve) => {
      this.#child.on('exit', (code, signal) => resolve(`The client process exited (${signal ?? code}).`));
    });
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
      this.#exited.then((text): CallResult => ({ id, error: text })),
    ]);
    this.#pending.delete(id);
    if (error !== undefined) throw new Error(error);
    return value as Awaited<ReturnType<Host[Method]>>;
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
