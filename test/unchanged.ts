import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';

/** An application that does not import switchmaster. It gets the options of its client, and answers by messages. */
export class Unchanged {
  readonly #child: ChildProcess;
  readonly #said: Promise<string> = Promise.resolve('');

  /** `flags` are options of Node.js. */
  constructor(file: URL, options: object, flags: readonly string[], env: NodeJS.ProcessEnv = {}) {
    const path = fileURLToPath(file);
    this.#child = fork(path, {
      cwd: dirname(path),
      stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
      execArgv: [...flags],
      env: { ...process.env, REDIS_OPTIONS: JSON.stringify(options), ...env },
    });
    const { stderr } = this.#child;
    if (stderr) this.#said = text(stderr);
    onTestFinished(() => void this.#child.kill('SIGKILL'));
  }

  /** The next message. */
  async message(): Promise<unknown> {
    const gone = once(this.#child, 'exit').then(async () => [`it ended: ${await this.end()}`]);
    return ((await Promise.race([once(this.#child, 'message'), gone])) as unknown[])[0];
  }

  async ask(question: string): Promise<unknown> {
    const answer = this.message();
    this.#child.send(question);
    return await answer;
  }

  tell(what: string): void {
    this.#child.send(what);
  }

  /** Resolves when the application has ended, with its output on stderr. */
  async end(): Promise<string> {
    return await this.#said;
  }
}
