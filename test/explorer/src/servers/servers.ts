import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import type { Value } from '../resp.ts';
import { History, Recorder } from './histories.ts';
import { ServerProcess } from './process.ts';
import { Server } from './server.ts';

/** Any server can stand for any node. With one for each of these uses, fewer histories have to be run again. */
const uses = ['master', 'successor', 'replica', 'reference'] as const;
export type Use = (typeof uses)[number];

/** The real servers, and all that is known of their behavior. */
export class Servers {
  /** The empty history, from which the known ones descend. */
  root: History = new History();
  readonly recorders: Readonly<Record<Use, Recorder>>;
  /** The flags of each command, such as `loading`, by its lowercase name: `get`, `client|setname`. */
  readonly commandFlags: Map<string, readonly Value[]> = new Map();

  private constructor(servers: readonly Server[], commands: Value) {
    const entries = servers.map((server, at) => [uses[at], new Recorder(server)]);
    this.recorders = Object.fromEntries(entries) as Record<Use, Recorder>;
    this.#addCommands(commands);
  }

  static async start(binary: string): Promise<Servers> {
    const sink = createServer((socket) => socket.on('error', () => {}).resume()).listen(0, '127.0.0.1');
    await once(sink, 'listening');
    const processes = uses.map(() => new ServerProcess(binary));
    const servers = processes.map((one) => new Server(one, (sink.address() as AddressInfo).port));
    await Promise.all(servers.map((server) => server.start()));
    return new Servers(servers, (await processes[0]?.call(['COMMAND'])) ?? []);
  }

  /** Frees the memory of the known histories. */
  forget(): void {
    this.root = new History();
  }

  #addCommands(commands: Value | undefined): void {
    for (const command of commands as Value[][]) {
      this.commandFlags.set(command[0] as string, command[2] as Value[]);
      this.#addCommands(command[9]);
    }
  }
}
