import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encode, reader, type Args, type Value } from '../resp.ts';
import { realTimeout } from '../time.ts';

const startAttempts = 1500;

/** A real server on a Unix socket, with a connection for administration. It ends with this process. */
export class ServerProcess {
  readonly #path: string;
  readonly #waiting: ((reply: Value) => void)[] = [];
  #admin: Socket | undefined;

  constructor(binary: string) {
    const dir = mkdtempSync(join(tmpdir(), 'explorer-'));
    this.#path = join(dir, 'socket');
    // The server must do nothing by itself, such as pinging its replica.
    const settings = {
      port: 0,
      unixsocket: this.#path,
      dir,
      save: '',
      'repl-backlog-ttl': 0,
      'repl-ping-replica-period': 86_400,
      'repl-timeout': 90_000,
      'repl-diskless-sync-delay': 0,
    };
    const args = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, `${value}`]);
    const child = spawn(binary, args, { stdio: 'ignore' });
    child.on('error', ({ message }) => fail(`${binary} could not be started: ${message}`));
    child.on('exit', () => fail(`${binary} has exited.`));
    process.on('exit', () => {
      child.kill('SIGKILL');
      rmSync(dir, { recursive: true, force: true, maxRetries: 3 });
    });
  }

  async ready(): Promise<void> {
    for (let attempt = 1; !this.#admin; attempt++) {
      await new Promise((resolve) => realTimeout(resolve, 20));
      try {
        this.#admin = await this.open((reply) => this.#waiting.shift()?.(reply));
      } catch (error) {
        if (attempt === startAttempts) throw error;
      }
    }
  }

  async open(onMessage: (value: Value, text: string) => void): Promise<Socket> {
    const socket = connect(this.#path);
    await once(socket, 'connect');
    return socket.on('data', reader(onMessage)).on('error', () => {});
  }

  /** Runs commands in one round trip, and resolves to the last reply. */
  call(...commands: readonly Args[]): Promise<Value> {
    this.#admin?.write(commands.map(encode).join(''), 'latin1');
    return new Promise((resolve) => this.#waiting.push(...commands.slice(1).map(() => () => {}), resolve));
  }
}

function fail(message: string): never {
  console.error(message);
  process.exit(2);
}
