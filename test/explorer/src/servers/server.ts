import { once } from 'node:events';
import type { Socket } from 'node:net';
import { encode, errorOf, isList, type Args } from '../resp.ts';
import { poll } from '../time.ts';
import { initialState, installation } from './fixtures.ts';
import type { Effect, Operation, Output } from './operation.ts';
import type { ServerProcess } from './process.ts';

interface Link {
  readonly socket: Socket;
  readonly clientId: string;
}

/** Performs operations on a real server in a fixed order. This process is the server's only replica. */
export class Server {
  readonly #process: ServerProcess;
  readonly #sinkPort: number;
  readonly #links = new Map<number, Link>();
  #replica: Socket | undefined;
  #offset = 0;
  #database = '0';
  #isDemoted = false;
  /** The connection whose last write the server may not have read yet. */
  #unread: Socket | undefined;
  readonly #messages: Output['messages'][number][] = [];
  readonly #effects: Effect[] = [];

  /** A demoted server replicates from `sinkPort`, which never replies. */
  constructor(serverProcess: ServerProcess, sinkPort: number) {
    this.#process = serverProcess;
    this.#sinkPort = sinkPort;
  }

  async start(): Promise<void> {
    await this.#process.ready();
    for (const command of installation)
      if (errorOf(await this.#process.call(command)))
        throw new Error(
          `The server refused ${command[0]}. The explorer needs Redis 7.0 or later, or Valkey.`,
        );
    // The first replica makes the server keep a backlog. From then on, a replica can attach without a full sync.
    const first = await this.#process.open(() => {});
    first.write('PSYNC ? -1\r\n');
    await once(first, 'data');
    first.destroy();
    await this.#attach();
    await this.reset();
  }

  async reset(): Promise<void> {
    for (const { socket } of this.#links.values()) socket.destroy();
    this.#links.clear();
    if (this.#isDemoted) await this.#promote();
    await this.#process.call(...initialState);
    await this.perform({ kind: 'ack' });
  }

  async perform(operation: Operation): Promise<void> {
    if (operation.kind === 'send') return await this.#send(operation.id, operation.args);
    await this.#awaitRead();
    if ('commands' in operation) await this.#process.call(...operation.commands);
    else if (operation.kind === 'demote') await this.#demote();
    else if (operation.kind === 'ack') await this.#ack();
    else if (operation.kind === 'close') this.#unread = this.#links.get(operation.id)?.socket.destroy();
    else await this.#process.call(['CLIENT', 'UNBLOCK', this.#links.get(operation.id)?.clientId ?? '0']);
  }

  /** Waits until the server has run every operation, and returns all that it has written since the last call. */
  async collect(): Promise<Output> {
    await this.#awaitRead();
    await this.#process.call(['PING']);
    await poll();
    return { messages: this.#messages.splice(0), effects: this.#effects.splice(0) };
  }

  /** The server reads a `PING` no earlier than what was written before it, which orders different connections. */
  async #awaitRead(): Promise<void> {
    if (this.#unread) await this.#process.call(['PING']);
    this.#unread = undefined;
  }

  async #send(id: number, args: Args): Promise<void> {
    const { socket } = this.#links.get(id) ?? (await this.#link(id));
    if (socket !== this.#unread) await this.#awaitRead();
    socket.write(encode(args), 'latin1');
    this.#unread = socket;
  }

  async #link(id: number): Promise<Link> {
    let clientId: number | undefined;
    const socket = await this.#process.open((value, text) => {
      if (clientId === undefined) clientId = Number(value);
      else this.#messages.push({ id, text });
    });
    socket.on('end', () => this.#messages.push({ id, text: null })).write('CLIENT ID\r\n');
    await once(socket, 'data');
    const link = { socket, clientId: `${clientId}` };
    this.#links.set(id, link);
    return link;
  }

  async #ack(): Promise<void> {
    await this.collect();
    this.#replica?.write(encode(['REPLCONF', 'ACK', `${this.#offset}`]));
    this.#unread = this.#replica;
  }

  async #demote(): Promise<void> {
    this.#isDemoted = true;
    await this.#process.call(['REPLICAOF', '127.0.0.1', `${this.#sinkPort}`]);
  }

  async #promote(): Promise<void> {
    this.#isDemoted = false;
    await this.#process.call(['REPLICAOF', 'NO', 'ONE']);
    await this.#attach();
  }

  /** Becomes the server's replica, to see the real replication stream and to decide when `WAIT` is satisfied. */
  async #attach(): Promise<void> {
    this.#replica?.destroy();
    const info = (await this.#process.call(['INFO', 'replication'])) as string;
    const [, id = '', offset] = /master_replid:(\w+)[^]*master_repl_offset:(\d+)/.exec(info) ?? [];
    this.#offset = Number(offset);
    this.#replica = await this.#process.open(
      (args, text) => isList(args) && this.#replicate(args as Args, text.length),
    );
    this.#replica.write(encode(['PSYNC', id, `${this.#offset + 1}`]));
    await once(this.#replica, 'data');
  }

  #replicate(args: Args, bytes: number): void {
    const [name = '', database = '0'] = args;
    this.#offset += bytes;
    if (/^select$/i.test(name)) this.#database = database;
    else if (!/^(ping|replconf|multi|exec|script)$/i.test(name))
      this.#effects.push({ database: this.#database, args: args.with(0, name.toUpperCase()) });
  }
}
