import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';

const root: string = fileURLToPath(new URL('../..', import.meta.url));

export interface ProcessInfo {
  readonly pid: number;
  readonly parent: number;
  readonly command: string;
}

/** A bundle from `bundleProgram()`, run as a child process in the repository root. It is killed after the test. */
export class Program {
  stdout = '';
  stderr = '';
  readonly child: ChildProcess;
  readonly #closed: Promise<unknown[]>;

  constructor(file: string, args: readonly string[]) {
    const child = spawn(process.execPath, [file, ...args], { cwd: root });
    child.stdout.on('data', (chunk: Buffer) => (this.stdout += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (this.stderr += chunk.toString()));
    this.child = child;
    this.#closed = once(child, 'close');
    onTestFinished(() => void child.kill('SIGKILL'));
  }

  /** Resolves with the exit code, or with the signal that ended it. */
  async end(): Promise<unknown> {
    const [code, signal] = await this.#closed;
    return code ?? signal;
  }

  /** Awaits a promise, but rejects with the program's stderr if the program exits first. */
  async whileRunning<T>(promise: Promise<T>): Promise<T> {
    const exited = this.#closed.then(() => {
      throw new Error(`The program exited early: ${this.stderr}`);
    });
    return await Promise.race([promise, exited]);
  }

  /** Its direct and indirect child processes whose command line matches. */
  descendants(pattern: RegExp): readonly ProcessInfo[] {
    const all = listProcesses();
    const childrenOf = (pid: number): ProcessInfo[] =>
      all.filter(({ parent }) => parent === pid).flatMap((one) => [one, ...childrenOf(one.pid)]);
    return childrenOf(this.child.pid ?? 0).filter(({ command }) => pattern.test(command));
  }
}

export function stillRunning(processes: readonly ProcessInfo[]): readonly ProcessInfo[] {
  const all = listProcesses();
  return processes.filter(({ pid, command }) =>
    all.some((one) => one.pid === pid && one.command === command),
  );
}

function listProcesses(): ProcessInfo[] {
  const lines = execFileSync('ps', ['-A', '-o', 'pid=,ppid=,args='], { encoding: 'utf8' }).trim().split('\n');
  return lines.flatMap((line) => {
    const [, pid, parent, command = ''] = /^ *(\d+) +(\d+) (.*)$/.exec(line) ?? [];
    return pid === undefined ? [] : [{ pid: Number(pid), parent: Number(parent), command }];
  });
}
