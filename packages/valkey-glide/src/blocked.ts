import { once } from 'node:events';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Resolver } from '@switchmaster/core';
import type { Connected } from './connected.ts';

/** How long a closed client looks for the commands that wait at the master: the last one may still be on its way. */
const patienceMs = 1000;
const intervalMs = 20;

/**
 * Commands that wait at the master, such as `BLPOP`. GLIDE does not end the connection of a closed client on which one waits:
 * the master would give it the next item of a queue, and the item would be lost.
 */
export class Blocked {
  /** The numbers of their connections at the server. */
  readonly #connections = new Map<object, number>();

  /** Runs a command, and remembers meanwhile where it waits. */
  async during<Answer>({ client, connection }: Connected, command: () => Promise<Answer>): Promise<Answer> {
    const call = {};
    this.#connections.set(call, connection);
    // GLIDE may have connected again. This is answered first, since it is on the same connection.
    const note = (current: number): unknown =>
      this.#connections.has(call) && this.#connections.set(call, current);
    client.clientId().then(note, () => {});
    try {
      return await command();
    } finally {
      this.#connections.delete(call);
    }
  }

  /** Ends the waiting commands when their client is closed. */
  async end(resolver: Resolver): Promise<void> {
    const connections = [...this.#connections.values()];
    if (connections.length === 0) return;
    const signal = AbortSignal.timeout(patienceMs);
    try {
      const socket = await resolver.connect({ signal });
      for (const connection of connections) {
        await unblock(socket, connection, signal);
        // Otherwise GLIDE keeps the connection for some seconds more.
        socket.write(`CLIENT KILL ID ${connection}\r\n`);
        await once(socket, 'data', { signal });
      }
      socket.destroy();
    } catch {
      // Without a master, nobody waits there.
    }
  }
}

async function unblock(socket: Socket, connection: number, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    socket.write(`CLIENT UNBLOCK ${connection} ERROR\r\n`);
    const [answer] = (await once(socket, 'data', { signal })) as [Buffer];
    // The server has no such command yet, or not any more.
    if (String(answer) !== ':0\r\n') return;
    await sleep(intervalMs);
  }
}
