import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import type { Address, Stall } from '@switchmaster/testing';
import type { Deployment } from '../clients/types.ts';
import { fromSource } from '../scenario/cli-process.ts';
import type { ClientHost, ClientStats } from './client-host.ts';

const program = fileURLToPath(new URL('client-main.ts', import.meta.url));

export interface Call {
  readonly id: number;
  readonly method: keyof ClientHost;
  readonly args: readonly unknown[];
}

export interface CallResult {
  readonly id: number;
  readonly value?: unknown;
  readonly error?: string;
}

/** Runs clients in a child process, so that they can be stalled while the faults continue. */
export class ClientProcess implements AsyncDisposable {
  readonly #child: ChildProcess;
  readonly #exited: Promise<string>;
  readonly #pending = new Map<number, (result: CallResult) => void>();
  #calls = 0;
  #proxyPid: number | undefined;

  /** @param wrapper A command that runs its arguments, such as `ip netns exec NAME`. */
  constructor(wrapper: readonly string[] = []) {
    const flags = program.endsWith('.ts') ? fromSource : [];
    const [command, ...args] = [...wrapper, process.execPath, ...flags, program];
    this.#child = spawn(command, args, { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
    this.#child.on('message', (result: CallResult) => this.#pending.get(result.id)?.(result));
    this.#exited = new Promise((resolve) => {
      this.#child.on('exit', (code, signal) => resolve(`The client process exited (${signal ?? code}).`));
    });
  }

  /** @param specs The name of a client spec for each label. */
  async connect(
    specs: Readonly<Record<string, string>>,
    { name, sentinels, address }: Deployment,
  ): Promise<void> {
    const { host, port } = address;
    this.#proxyPid = await this.call('connect', specs, { name, sentinels, address: { host, port } });
  }

  /** Calls a method of the `ClientHost` in the child process. */
  async call<Method extends keyof ClientHost>(
    method: Method,
    ...args: Parameters<ClientHost[Method]>
  ): Promise<Awaited<ReturnType<ClientHost[Method]>>> {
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
    return value as Awaited<ReturnType<ClientHost[Method]>>;
  }

  /** Looks up the acknowledged writes of the current round on the master. */
  verify({ host, port }: Address): Promise<ClientStats[]> {
    return this.call('verify', { host, port }, performance.timeOrigin);
  }

  /** Stalls the clients now. Resolves when the stall is over. */
  async stall({ kind, durationMs }: Stall): Promise<void> {
    await (kind === 'busy' ? this.call('block', durationMs) : stopFor(this.#child.pid, durationMs));
  }

  /** Stops the proxy's process, if there is one. */
  async stopProxy(durationMs: number): Promise<void> {
    await stopFor(this.#proxyPid, durationMs);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#child.connected) this.#child.disconnect();
    await this.#exited;
  }
}

/**
 * A separate shell sends SIGSTOP and SIGCONT, so that the target resumes even if this process is killed in
 * between.
 */
async function stopFor(pid: number | undefined, durationMs: number): Promise<void> {
  if (pid === undefined) return;
  const script = `kill -STOP ${pid}; sleep ${durationMs / 1000}; kill -CONT ${pid}`;
  await once(spawn('sh', ['-c', script], { stdio: 'ignore', detached: true }), 'exit');
}
