import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import type { Address } from '@switchmaster/testing';
import { fromSource } from './cli-process.ts';
import type {
  WriterResult,
  ParentMessage,
  Progress,
  WriterMessage,
  WriterConfig,
  TimedEvent,
} from './messages.ts';

const program = fileURLToPath(new URL('writer-main.ts', import.meta.url));
const replyTimeoutMs = 120_000;

/** Runs one client in a child process, which exits when this process does. */
export class WriterProcess implements AsyncDisposable {
  readonly name: string;
  readonly events: TimedEvent[] = [];
  readonly progress: Progress[] = [];
  readonly #child: ChildProcess;
  readonly #closed: Promise<Error>;
  readonly #ready: Promise<WriterMessage>;
  #stderr = '';
  #exitError: Error | undefined;

  constructor(config: WriterConfig) {
    this.name = config.clientName;
    this.#child = fork(program, [JSON.stringify(config)], {
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      execArgv: program.endsWith('.ts') ? [...fromSource] : [],
    });
    this.#child.stderr?.on('data', (chunk: Buffer) => (this.#stderr += chunk.toString()));
    this.#child.on('message', (message: WriterMessage) => {
      if (message.type === 'event') this.events.push(message.event);
      if (message.type === 'progress') this.progress.push(message.progress);
    });
    this.#closed = new Promise((resolve) => {
      this.#child.on('close', (code, signal) => {
        const cause = signal ?? `exit code ${code}`;
        const text = `The writer process for ${this.name} exited (${cause}).\n${this.#stderr}`;
        this.#exitError = new Error(text.trimEnd());
        resolve(this.#exitError);
      });
    });
    this.#ready = this.#nextMessage('ready');
    // Avoid an unhandled rejection. `ready()` awaits the same promise and reports the error.
    this.#ready.catch(() => {});
  }

  /** Resolves when the client is connected. */
  async ready(): Promise<void> {
    await this.#ready;
  }

  write(): void {
    this.#send({ type: 'write' });
  }

  /** Stops writing, verifies the writes on the given master, and ends the process. */
  async stop({ host, port }: Address): Promise<WriterResult> {
    const message = this.#nextMessage('result');
    this.#send({ type: 'stop', master: { host, port } });
    const { result } = await message;
    await this.#closed;
    return result;
  }

  /** Throws if the process has exited unexpectedly. */
  throwIfExited(): void {
    if (this.#exitError) throw this.#exitError;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#closed;
  }

  #send(command: ParentMessage): void {
    // Sending fails only if the process has exited, which `throwIfExited()` reports.
    this.#child.send(command, () => {});
  }

  /** Waits for the next message of a type. */
  async #nextMessage<T extends WriterMessage['type']>(type: T): Promise<Extract<WriterMessage, { type: T }>> {
    const signal = AbortSignal.timeout(replyTimeoutMs);
    const received = new Promise<WriterMessage>((resolve) => {
      this.#child.on('message', (message: WriterMessage) => message.type === type && resolve(message));
    });
    const timedOut = once(signal, 'abort').then(() => {
      throw new Error(
        `Timed out after ${replyTimeoutMs} ms waiting for "${type}" from the writer for ${this.name}.`,
      );
    });
    const exited = this.#closed.then((error) => {
      throw error;
    });
    return (await Promise.race([received, timedOut, exited])) as Extract<WriterMessage, { type: T }>;
  }
}
