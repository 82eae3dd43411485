import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

// The shell runs each line of its input. It prints the number of a process and its pid when the process has started, and
// the number alone when it has ended. When the input ends, the shell kills what still runs and removes the folders. The
// input ends when we close it, and when we die.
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

/** A process of a {@link Launcher}. */
export interface Launched {
  readonly pid: number;
  /** Resolves when it has ended. */
  readonly ended: Promise<void>;
}

interface Callbacks {
  readonly started: (pid: number) => void;
  readonly ended: () => void;
}

/**
 * Starts processes by way of a shell, for two reasons. This process stands still while the system copies it for a new one,
 * and a shell is copied in a fraction of the time. And the shell outlives this process: after a crash, `kill -9` or Ctrl-C
 * it kills what it has started, and removes the folders that it was told of.
 */
export class Launcher {
  readonly #shell: ChildProcess;
  readonly #callbacks = new Map<number, Callbacks>();
  readonly #closed: Promise<void>;
  #started = 0;
  #waiters = 0;

  constructor() {
    // The shell is detached: a Ctrl-C in the terminal must not end it before it has cleaned up.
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

  /** Removes a folder when this process is dead. */
  removeOnExit(folder: string): void {
    this.#send(`folders="$folders "${quote(quote(folder))}`);
  }

  async start({ command, args, cwd, logFile }: Program): Promise<Launched> {
    const number = ++this.#started;
    let end: () => void = () => {};
    const ended = new Promise<void>((resolve) => (end = resolve));
    const started = new Promise<number>((resolve, reject) => {
      const fail = (): void => reject(new Error(`${command} could not be started in ${cwd}.`));
      this.#callbacks.set(number, { started: resolve, ended: () => (fail(), end()) });
    });
    this.#send(['launch', number, ...[cwd, logFile, command, ...args].map(quote)].join(' '));
    return { pid: await this.waitFor(started), ended };
  }

  /** Waits for an answer of the shell. Only such a wait keeps this process alive, and not the shell itself. */
  async waitFor<T>(promise: Promise<T>): Promise<T> {
    this.#keepAlive(++this.#waiters > 0);
    try {
      return await promise;
    } finally {
      this.#keepAlive(--this.#waiters > 0);
    }
  }

  /** Ends the shell, which kills and removes what is left. */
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
