import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

/** Runs the application as a child process, and sends HTTP requests to it. */
export class ApplicationProcess {
  output = '';
  bootMs = 0;
  #child;
  #url = '';

  static async start(folder, env, timeoutMs) {
    const application = new ApplicationProcess();
    await application.#start(folder, env, timeoutMs);
    return application;
  }

  async #start(folder, env, timeoutMs) {
    const startedAt = performance.now();
    this.#child = spawn(process.execPath, ['dist/main.js'], {
      cwd: folder,
      env: { ...process.env, ...env, NO_COLOR: '1' },
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    });
    this.#child.stdout.on('data', (chunk) => (this.output += chunk));
    this.#child.stderr.on('data', (chunk) => (this.output += chunk));
    const ready = once(this.#child, 'message').then(([port]) => port);
    const port = await Promise.race([ready, once(this.#child, 'exit').then(() => 0), timeout(timeoutMs)]);
    this.bootMs = performance.now() - startedAt;
    if (!port) {
      this.#child.kill('SIGKILL');
      throw new Error(`the application did not start\n${this.output}`);
    }
    this.#url = `http://127.0.0.1:${port}`;
  }

  /** Returns the status, body and duration of a request. The status is 0 after a timeout. */
  async request(method, path, timeoutMs = 5000) {
    const startedAt = performance.now();
    const result = await this.#fetch(method, path, timeoutMs);
    return { ...result, tookMs: performance.now() - startedAt };
  }

  async #fetch(method, path, timeoutMs) {
    try {
      const response = await fetch(this.#url + path, { method, signal: AbortSignal.timeout(timeoutMs) });
      return { status: response.status, body: await response.json() };
    } catch (error) {
      return { status: 0, body: String(error) };
    }
  }

  get isRunning() {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /** Sends `SIGTERM`, and returns the duration of a clean exit, or `Infinity`. */
  async stop(timeoutMs) {
    const startedAt = performance.now();
    const exited = once(this.#child, 'exit');
    this.#child.kill('SIGTERM');
    const [code, signal] = (await Promise.race([exited, timeout(timeoutMs)])) ?? [];
    return code === 0 || signal === 'SIGTERM' ? performance.now() - startedAt : Infinity;
  }

  kill() {
    this.#child?.kill('SIGKILL');
  }
}

function timeout(ms) {
  return sleep(ms, undefined, { ref: false });
}
