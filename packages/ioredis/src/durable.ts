import { DurableWrites, type Durability, type DurableClient } from '@switchmaster/core/adapter';
import { leadsElsewhere, type Client } from './client.ts';
import type { Command } from './command.ts';

/** Makes a client acknowledge its writes when replicas have them, and its duplicates as well. */
export function makeDurable<Instance extends Client>(client: Instance, durability: Durability): Instance {
  const duplicate = client.duplicate.bind(client);
  keepFromPipelines(client.options);
  const turns = new Turns(client, durability);
  client.on('close', () => turns.goOn());
  return Object.assign(client, {
    sendCommand(command: Command, stream?: unknown): unknown {
      return turns.give(command, stream);
    },
    duplicate(override?: object): Client {
      const made = duplicate(override);
      return leadsElsewhere(override) ? made : makeDurable(made, durability);
    },
  });
}

/** With `enableAutoPipelining`, `WAIT` would be kept until its own answer, with all that is given meanwhile. */
function keepFromPipelines(options: { autoPipeliningIgnoredCommands?: readonly string[] }): void {
  options.autoPipeliningIgnoredCommands = [...(options.autoPipeliningIgnoredCommands ?? []), 'WAIT'];
}

interface Caller {
  call(command: string, ...args: number[]): Promise<unknown>;
}

interface Given {
  readonly command: Command;
  readonly stream: unknown;
}

/** Marks a write that belongs to a turn: ioredis gives a command again when its connection was lost. */
const hasTurn: unique symbol = Symbol('switchmaster.hasTurn');

class Turns {
  readonly #client: Client;
  readonly #sendCommand: Client['sendCommand'];
  readonly #writes: DurableWrites;
  /** Set while a `WAIT` is under way. */
  #confirming: object | undefined;
  readonly #kept: Given[] = [];

  constructor(client: Client, durability: Durability) {
    this.#client = client;
    this.#sendCommand = client.sendCommand.bind(client);
    const caller = client as unknown as Caller;
    const asking: DurableClient = {
      get connection() {
        return client.stream;
      },
      wait: (replicas, timeoutMs) => caller.call('WAIT', replicas, timeoutMs),
    };
    // Before the batch of the turn leaves, so that `WAIT` is in it.
    this.#writes = new DurableWrites(asking, durability, () => process.nextTick(() => void this.#end()));
  }

  /**
   * The master runs no other command of a connection that waits for replicas. What is given meanwhile leaves when that is
   * over, all of it before one `WAIT`: else each turn would take as long as the way to the replica and back.
   */
  give(command: Command, stream: unknown): unknown {
    const name = command.name.toLowerCase();
    if (name === 'multi') void this.#end();
    if (this.#confirming) {
      this.#kept.push({ command, stream });
      return command.promise;
    }
    this.#confirmed(command, name);
    return this.#sendCommand(command, stream);
  }

  /** No `WAIT` is under way any more. */
  goOn(): void {
    this.#confirming = undefined;
    for (const { command, stream } of this.#kept.splice(0)) this.give(command, stream);
  }

  #confirmed(command: Command & { [hasTurn]?: true }, name: string): void {
    const turn = this.#writes.track(name, command[hasTurn]);
    if (!turn) return;
    command[hasTurn] = true;
    const resolve = command.resolve.bind(command);
    const reject = command.reject.bind(command);
    command.resolve = (reply) => turn.answered(name, reply, resolve, reject);
  }

  async #end(): Promise<void> {
    if (!this.#writes.areOpen) return;
    const confirmed = this.#writes.confirm();
    // Without a connection, ioredis keeps it, and what is given then.
    if (this.#client.status !== 'ready') return;
    const confirming = (this.#confirming = {});
    await confirmed;
    if (this.#confirming === confirming) this.goOn();
  }
}
