import type { Member } from './member.ts';
import type { RedisClient } from '../wire/redis-client.ts';
import { type Reply, ReplyError } from '../wire/resp.ts';

/** The pause between two looks at sentinels. They act on their timer, which ticks each 52 to 100 ms. */
export const pollIntervalMs = 50;

/**
 * Asks servers the same questions again and again. It keeps a connection to each, since a new one costs more than a
 * question. It gives a server a second to answer.
 */
export class PollingClient implements Disposable {
  readonly #clients = new Map<Member, Promise<RedisClient>>();

  async command(member: Member, ...args: readonly (string | number)[]): Promise<Reply> {
    const client = this.#clients.get(member) ?? member.client({ timeoutMs: 1000 });
    this.#clients.set(member, client);
    try {
      return await (await client).command(...args);
    } catch (error) {
      // An error reply leaves the connection as it is.
      if (!(error instanceof ReplyError) && this.#clients.get(member) === client)
        this.#clients.delete(member);
      throw error;
    }
  }

  [Symbol.dispose](): void {
    for (const client of this.#clients.values()) client.then((one) => one.close()).catch(() => {});
  }
}
