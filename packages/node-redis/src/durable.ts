import { setTimeout as sleep } from 'node:timers/promises';
import {
  DurableWrites,
  type Durability,
  type DurableClient,
  type WaitBatch,
} from '@switchmaster/core/adapter';
import type { Gate } from './gate.ts';
import { late } from './late.ts';
import { ownOf } from './own.ts';
import type { Connecting } from './ready.ts';
import type { Chunk } from './socket.ts';

/** The members of a client that this file uses. */
interface Sending extends Connecting {
  readonly _self: Sending;
  readonly _commandOptions?: object | undefined;
  readonly sendCommand: (this: Sending, args: readonly Chunk[], options: object) => Promise<unknown>;
}

/** The key of this part in a client. */
export const durableOf: unique symbol = Symbol('switchmaster.durable');

/**
 * A `WAIT` stays behind its writes for as long as these stay in the queue. Its options have the shape of the client's own:
 * node-redis merges them, and a second shape makes that slower for every command.
 */
function patientOptions({ _commandOptions: own = {} }: Sending): object {
  const undone = ['abortSignal', 'rejectInFlight', 'typeMapping'].filter((name) => name in own);
  return { timeout: 0, ...Object.fromEntries(undone.map((name) => [name, undefined])) };
}

/**
 * Acknowledges the writes of a client when replicas have them. While a `WAIT` is on the wire, the {@link Gate} keeps all
 * commands: the server would run none of them, and they share the next `WAIT`.
 */
export class Durable implements DurableClient {
  /** Counts connections. It goes up at `connect`, when all replies of the previous connection have been read. */
  connection = 0;
  readonly #client: Sending;
  readonly #gate: Gate;
  readonly #writes: DurableWrites;
  readonly #patient: object;

  /** A client with unconfirmed writes joins `open`. Call {@link confirm} of each member before the next batch leaves. */
  constructor(client: Sending, gate: Gate, open: Set<Durable>, durability: Durability) {
    this.#client = client;
    this.#gate = gate;
    this.#patient = patientOptions(client);
    this.#writes = new DurableWrites(this, durability, () => open.add(this));
    client.on('connect', () => this.connection++);
  }

  /** To be called with each command before it is given. A write has a turn, which confirms it. */
  begin(name: string): WaitBatch | undefined {
    if (name === 'multi') this.confirm();
    return this.#writes.track(name);
  }

  /** A `WAIT` behind a command that blocks would be answered as late. So it follows when the command is answered. */
  async afterwards<Reply>(name: string, reply: Promise<Reply>): Promise<Reply> {
    await reply;
    const confirmed = this.begin(name)?.confirmed(name, reply);
    this.confirm();
    return await (confirmed ?? reply);
  }

  /** Puts a `WAIT` behind all writes that have none. */
  confirm(): void {
    if (this.#writes.areOpen) void this.#writes.confirm();
  }

  async wait(replicas: number, timeoutMs: number): Promise<unknown> {
    const leaving = late(`${timeoutMs}`, (writer, part) => {
      writer.endBatch();
      this.#gate.isConfirming = true;
      return part;
    });
    try {
      return await this.#send(['WAIT', `${replicas}`, leaving]);
    } catch (error) {
      if (!this.#client.isReady) this.connection++;
      throw error;
    } finally {
      this.#gate.isConfirming = false;
    }
  }

  /** With `commandsQueueMaxLength`, there may be no room before one of the writes is answered. */
  async #send(command: readonly Chunk[]): Promise<unknown> {
    const { sendCommand: send } = ownOf(this.#client);
    for (;;) {
      try {
        return await send.call(this.#client, command, this.#patient);
      } catch (error) {
        if (!(error instanceof Error) || error.message !== 'The queue is full') throw error;
        await sleep(1);
      }
    }
  }
}
