import { readFileSync } from 'node:fs';
import { until } from '../eventually.ts';
import { type Launched, launcher, type Program } from './launcher.ts';

/** Options of a server process. */
export interface RedisProcessOptions extends Program {
  /** For messages: `node 127.0.0.1:20001`. */
  readonly title: string;
}

/**
 * The state of a server process. A `frozen` one is stopped by `SIGSTOP`, but the kernel still accepts its connections.
 */
export type ProcessState = 'running' | 'frozen' | 'stopped';

/** One server process. It can be killed, frozen, thawed and started again. */
export class RedisProcess {
  readonly #options: RedisProcessOptions;
  #starting: Promise<void> | undefined;
  #launched: Launched | undefined;
  #state: ProcessState = 'stopped';

  constructor(options: RedisProcessOptions) {
    this.#options = options;
  }

  get state(): ProcessState {
    return this.#state;
  }

  /** `undefined` while the process is stopped. */
  get pid(): number | undefined {
    return this.#launched?.pid;
  }

  /** Starts the process, without waiting for the server to respond. */
  async start(): Promise<void> {
    this.#starting ??= this.#start();
    await this.#starting;
  }

  /** Sends `SIGKILL`, which also kills a frozen process. Resolves when it has exited. */
  async kill(): Promise<void> {
    await this.#starting?.catch(() => {});
    const launched = this.#launched;
    if (!launched) return;
    signal(launched.pid, 'SIGKILL');
    await launcher().waitFor(launched.ended);
  }

  /** Sends `SIGSTOP`. Resolves when the process has stopped. */
  async freeze(): Promise<void> {
    const { pid } = this;
    if (pid === undefined) throw new Error(`${this.#options.title} is not running, so it cannot be frozen.`);
    signal(pid, 'SIGSTOP');
    this.#state = 'frozen';
    if (process.platform === 'linux') await until(() => isStopped(pid), { intervalMs: 1, what: 'SIGSTOP' });
  }

  /** `SIGCONT`. */
  thaw(): void {
    if (this.#state !== 'frozen' || !this.#launched) return;
    signal(this.#launched.pid, 'SIGCONT');
    this.#state = 'running';
  }

  /** The last lines of the server's log, for error messages. */
  logTail(lines = 15): string {
    try {
      return readFileSync(this.#options.logFile, 'utf8').trimEnd().split('\n').slice(-lines).join('\n');
    } catch {
      return '(no log)';
    }
  }

  async #start(): Promise<void> {
    try {
      const launched = await launcher().start(this.#options);
      this.#launched = launched;
      this.#state = 'running';
      void launched.ended.then(() => this.#end());
    } catch (error) {
      this.#end();
      throw error;
    }
  }

  #end(): void {
    this.#launched = undefined;
    this.#starting = undefined;
    this.#state = 'stopped';
  }
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    // The process has just exited, and the shell has not reported it yet.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

function isStopped(pid: number): boolean {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  // The name in parentheses may have spaces, so the state follows the last parenthesis.
  return stat.charAt(stat.lastIndexOf(')') + 2) === 'T';
}
