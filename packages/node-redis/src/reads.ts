import { isWrite, ReadRouter, type RecentWrites } from '@switchmaster/core/adapter';
import type { Batch } from './give.ts';
import { nameOf } from './names.ts';
import { ownOf } from './own.ts';
import type { Connecting } from './ready.ts';
import type { Chunk } from './socket.ts';

/** The client that reads from replicas. */
export interface Reader extends Connecting {
  sendCommand(args: readonly Chunk[], options: object): Promise<unknown>;
  select(database: number): Promise<unknown>;
  connect(): Promise<unknown>;
  close(): Promise<unknown>;
  destroy(): unknown;
  ref(): void;
  unref(): void;
}

/** The client that writes to the master. */
interface Resettable extends Connecting {
  readonly _self: Resettable;
  readonly options: { readonly database?: number | undefined } | undefined;
  reset(): Promise<void>;
}

/** The key under which a client keeps its `Reads`. */
export const readsOf: unique symbol = Symbol('switchmaster.reads');

/** Sends a client's reads to a second client, the reader. The reader opens and closes with the client. */
export class Reads {
  readonly reader: Reader;
  readonly #writes: RecentWrites;
  readonly #route: ReadRouter;

  constructor(client: Resettable, reader: Reader, writes: RecentWrites) {
    this.reader = reader;
    this.#writes = writes;
    this.#route = new ReadRouter(writes);
    // While the reader is away, the master answers.
    reader.on('error', () => {});
    const open = (): void => {
      if (!reader.isOpen) reader.connect().catch(() => {});
    };
    if (client.isReady) open();
    client.on('ready', open);
    client.on('end', () => {
      if (reader.isOpen) reader.destroy();
    });
    const { _self: self } = client;
    const reset = async (): Promise<void> => {
      this.readerFor(['UNWATCH']);
      this.#select(client.options?.database ?? 0);
      await ownOf(client).reset.call(client);
    };
    Object.assign(self, { reset });
  }

  /** The reader, if a replica may answer this command. To be called with each command, in their order. */
  readerFor(args: readonly Chunk[]): Reader | undefined {
    const name = nameOf(args);
    // A replica may not know the script.
    const isRead = this.#route.leadsToReplica(name) && name !== 'evalsha_ro';
    return isRead && this.reader.isReady ? this.reader : undefined;
  }

  /** To be called with each command that goes to the master. */
  given<T>(args: readonly Chunk[], reply: Promise<T>): Promise<T> {
    const name = nameOf(args);
    if (name === 'select') this.#select(Number(args[1]));
    return isWrite(name) ? this.#writing(reply) : reply;
  }

  /** To be called with each pipeline or transaction that goes to the master. */
  givenAll<T>(commands: Batch, reply: Promise<T>): Promise<T> {
    const names = commands.map(({ args }) => nameOf(args));
    const select = commands[names.lastIndexOf('select')];
    if (select) this.#select(Number(select.args[1]));
    return names.some(isWrite) ? this.#writing(reply) : reply;
  }

  #writing<T>(reply: Promise<T>): Promise<T> {
    const written = this.#writes.write();
    reply.then(written, written);
    return reply;
  }

  #select(database: number): void {
    if (this.reader.isOpen) this.reader.select(database).catch(() => {});
  }
}
