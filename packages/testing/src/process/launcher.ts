import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

// The shell evaluates each line of its stdin. It prints `number pid` when a process starts, and `number` when it exits.
// When stdin closes, because we closed it or died, the shell kills the remaining processes and removes the folders.
const script = `
trap '' PIPE
folders=
launch() {
  number=$1 cwd=$2 log=$3
  shift 3
  (
    child=
    trap 'if [ -n "$child" ]; then kill -9 $child; wait $child; fi; exit' TERM
    if cd "$cwd"; then
      "$@" </dev/null >>"$log" 2>&1 &
      child=$!
      echo "$number $child"
      wait $child
    fi
    echo "$number"
  ) &
}
while IFS= read -r line; do eval "$line"; done
trap '' TERM
kill -TERM 0
wait
eval "rm -rf -- $folders"
`;

/** What to run, and where its output goes. */
export interface Program {
  readonly command: string;
  readonly args: readonly string[];
  readonly cwd: string;
  readonly logFile: string;
}

/** A process that a {@link Launcher} started. */
export interface Launched {
  readonly pid: number;
  /** Resolves when it has exited. */
  readonly ended: Promise<void>;
}

interface Callbacks {
  readonly started: (pid: number) => void;
  readonly ended: () => void;
}

/**
 * Starts processes through a helper shell, for two reasons. Forking Node.js blocks the event loop, while forking a
 * shell is fast. And the shell outlives this process, so it can clean up after a crash, `kill -9` or Ctrl-C.
 */
export class Launcher {
  readonly #shell: ChildProcess;
  readonly #callbacks = new Map<number, Callbacks>();
  readonly #closed: Promise<void>;
  #started = 0;
  #waiters = 0;

  constructor() {
    // Detached, so that Ctrl-C does not kill the shell before it has cleaned up.
    this.#shell = spawn('/bin/sh', ['-c', script], { stdio: ['pipe', 'pipe', 'ignore'], detached: true });
    this.#closed = new Promise((resolve) => {
      this.#shell.once('error', () => resolve());
      this.#shell.once('close', () => resolve());
    });
    void this.#closed.then(() => this.#onShellExit());
    this.#shell.stdin?.on('error', () => {});
    if (this.#shell.stdout) {
      createInterface(this.#shell.stdout).on('line', (line) => this.#onLine(line));
    }
    this.#keepAlive(false);
  }

  /** Removes a folder when this process exits or dies. */
  removeOnExit(folder: string): void {
    this.#send(`folders="$folders "${quote(quote(folder))}`);
  }

  async start({ command, args, cwd, logFile }: Program): Promise<Launched> {
    const number = ++this.#started;
    const { promise: ended, resolve: end } = Promise.withResolvers<void>();
    const started = new Promise<number>((resolve, reject) => {
      const fail = (): void => reject(new Error(`${command} could not be started in ${cwd}.`));
      this.#callbacks.set(number, {
        started: resolve,
        ended: () => {
          fail();
          end();
        },
      });
    });
    this.#send(['launch', number, ...[cwd, logFile, command, ...args].map(quote)].join(' '));
    return { pid: await this.waitFor(started), ended };
  }

  /** Awaits a result from the shell. The shell keeps this process alive only during such a wait. */
  async waitFor<T>(promise: Promise<T>): Promise<T> {
    this.#keepAlive(++this.#waiters > 0);
    try {
      return await promise;
    } finally {
      this.#keepAlive(--this.#waiters > 0);
    }
  }

  /** Closes the shell, which kills the remaining processes and removes the folders. */
  async close(): Promise<void> {
    this.#shell.stdin?.end();
    await this.waitFor(this.#closed);
  }

  #send(line: string): void {
    this.#shell.stdin?.write(`${line}\n`);
  }

  #onLine(line: string): void {
    const [number, pid] = line.split(' ').map(Number);
    const callbacks = this.#callbacks.get(number ?? 0);
    if (pid !== undefined) return callbacks?.started(pid);
    this.#callbacks.delete(number ?? 0);
    callbacks?.ended();
  }

  #onShellExit(): void {
    for (const { ended } of this.#callbacks.values()) ended();
    this.#callbacks.clear();
  }

  #keepAlive(enabled: boolean): void {
    const { stdin, stdout } = this.#shell;
    for (const one of [this.#shell, stdin, stdout] as unknown as (NodeJS.Timeout | null)[]) {
      if (enabled) one?.ref();
      else one?.unref();
    }
  }
}

function quote(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

let shared: Launcher | undefined;

/** The launcher of this process. */
export function launcher(): Launcher {
  return (shared ??= new Launcher());
}
