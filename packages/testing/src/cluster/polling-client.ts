import type { Member } from './member.ts';
import type { RedisClient } from '../wire/redis-client.ts';
import { type Reply, ReplyError } from '../wire/resp.ts';

/** The interval between polls of a sentinel. Sentinel acts on a timer that fires every 52 to 100 ms. */
export const pollIntervalMs = 50;

const replyTimeoutMs = 1000;
/** `setTimeout()` fires at once if the delay is longer. */
const maxTimeoutMs = 2 ** 31 - 1;

/** Polls servers. It keeps one connection to each, because connecting costs more than a query. */
export class PollingClient implements Disposable {
  readonly #clients = new Map<Member, Promise<RedisClient>>();
  readonly #timeoutMs: number;

  /** `extraMs` is added to the timeout of each request. */
  constructor(extraMs: number = 0) {
    this.#timeoutMs = Math.min(replyTimeoutMs + extraMs, maxTimeoutMs);
  }

  async command(member: Member, ...args: readonly (string | number)[]): Promise<Reply> {
    const client = this.#clients.getOrInsertComputed(member, () =>
      member.client({ timeoutMs: this.#timeoutMs }),
    );
    try {
      return await (await client).command(...args);
    } catch (error) {
      // An error reply leaves the connection usable.
      if (!(error instanceof ReplyError) && this.#clients.get(member) === client)
        this.#clients.delete(member);
      throw error;
    }
  }

  [Symbol.dispose](): void {
    for (const client of this.#clients.values()) client.then((one) => one.close()).catch(() => {});
  }
}
