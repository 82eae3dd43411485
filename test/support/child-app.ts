import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';

/** An application that does not import switchmaster. It runs as a child process, driven over IPC. */
export class ChildApp {
  readonly #child: ChildProcess;
  readonly #stderr: Promise<string> = Promise.resolve('');

  /** `options` reach the application as JSON in `REDIS_OPTIONS`. `flags` are passed to Node.js. */
  constructor(file: URL, options: object, flags: readonly string[], env: NodeJS.ProcessEnv = {}) {
    const path = fileURLToPath(file);
    this.#child = fork(path, {
      cwd: dirname(path),
      stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
      execArgv: [...flags],
      env: { ...process.env, REDIS_OPTIONS: JSON.stringify(options), ...env },
    });
    const { stderr } = this.#child;
    if (stderr) this.#stderr = text(stderr);
    onTestFinished(() => void this.#child.kill('SIGKILL'));
  }

  async nextMessage(): Promise<unknown> {
    const exited = once(this.#child, 'exit').then(async () => [
      `the application exited: ${await this.end()}`,
    ]);
    return ((await Promise.race([once(this.#child, 'message'), exited])) as unknown[])[0];
  }

  async request(message: string): Promise<unknown> {
    const reply = this.nextMessage();
    this.#child.send(message);
    return await reply;
  }

  send(message: string): void {
    this.#child.send(message);
  }

  /** Resolves with the application's stderr once it has exited. */
  async end(): Promise<string> {
    return await this.#stderr;
  }
}
