import { setTimeout as sleep } from 'node:timers/promises';

/**
 * How long messages wait for their subscribers after a reconnect. Limited, because a subscriber may never
 * return.
 */
const maxWaitMs = 1000;
const pollIntervalMs = 10;
/** Bounds memory if channel names are dynamic. */
const maxChannels = 1000;

/** The members of an ioredis client that the gate uses. */
export interface Publisher {
  readonly status: string;
  /** Nest passes its own options to the client too. */
  readonly options?: { readonly wildcards?: boolean | undefined };
  readonly stream?: object | undefined;
  call(command: string, ...args: string[]): Promise<unknown>;
  on(event: 'ready', listener: () => void): unknown;
}

/** Missed messages are older than delayed ones, so they are sent first. */
type Queue = Readonly<Record<'missed' | 'delayed', (() => void)[]>>;

/**
 * Delays messages after a failover until their subscribers have reached the new master too. Each process
 * reconnects independently, and Redis drops a message that is published before its subscriber has
 * resubscribed.
 */
export class PublishGate {
  readonly #client: Publisher;
  /** How many subscribers received the last message of each channel. */
  readonly #receivers = new Map<string, number>();
  #queue: Queue | undefined;
  #waitUntil = 0;

  constructor(client: Publisher) {
    this.#client = client;
    client.on('ready', () => {
      if (this.#receivers.size > 0) this.#waitUntil = performance.now() + maxWaitMs;
    });
  }

  /**
   * Calls `send` now or after the failover, in order. `reply` is the result of the `PUBLISH`. `resend` is called if the
   * message was sent just before a failover, and reached the new master before any of its subscribers.
   */
  publish(channel: string, reply: Promise<unknown>, send: () => void, resend: () => void): void {
    const isDelayed = this.#queue !== undefined || this.#isMoving();
    const onReply = (count: number): void => {
      const wasMissed = count === 0 && !isDelayed && this.#receivers.has(channel) && this.#isMoving();
      if (wasMissed) this.#startQueue().missed.push(resend);
      else this.#record(channel, count);
    };
    reply.then((count) => onReply(Number(count))).catch(() => {});
    if (isDelayed) this.#startQueue().delayed.push(send);
    else send();
  }

  /** Sends the delayed messages at once. */
  flush(): void {
    const { missed = [], delayed = [] } = this.#queue ?? {};
    this.#queue = undefined;
    this.#waitUntil = 0;
    for (const send of [...missed, ...delayed]) send();
  }

  #startQueue(): Queue {
    if (this.#queue) return this.#queue;
    const queue = (this.#queue = { missed: [], delayed: [] });
    void this.#flushWhenSubscribed();
    return queue;
  }

  #isMoving(): boolean {
    if (this.#receivers.size === 0) return false;
    const { status, stream } = this.#client;
    const isHeld = stream !== undefined && 'isHeld' in stream && stream.isHeld === true;
    return isHeld || status !== 'ready' || performance.now() < this.#waitUntil;
  }

  async #flushWhenSubscribed(): Promise<void> {
    try {
      // During a failover the client queues the first `PUBSUB` query like any other command, so it runs on
      // the new master.
      while (!(await this.#areSubscribersBack()) && performance.now() < this.#waitUntil)
        await sleep(pollIntervalMs);
    } catch {
      // Send the messages anyway. The user may lack permission for PUBSUB, and a connection error will be
      // reported by the PUBLISH commands too.
    }
    this.flush();
  }

  async #areSubscribersBack(): Promise<boolean> {
    const expected = [...this.#receivers];
    const [reply, patterns] = await Promise.all([
      this.#client.call('PUBSUB', 'NUMSUB', ...expected.map(([channel]) => channel)),
      // Redis reports only the total number of patterns, which includes those of unrelated applications.
      this.#client.options?.wildcards === true ? this.#client.call('PUBSUB', 'NUMPAT') : 0,
    ]);
    const counts = (reply as unknown[]).filter((_, index) => index % 2 === 1);
    return expected.every(([, count], index) => Number(counts[index]) + Number(patterns) >= count);
  }

  #record(channel: string, count: number): void {
    if (count === 0) this.#receivers.delete(channel);
    else if (this.#receivers.size < maxChannels || this.#receivers.has(channel))
      this.#receivers.set(channel, count);
  }
}
