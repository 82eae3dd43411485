import type { Follower, Resolver, SwitchmasterError } from '@switchmaster/core';
import { closed, step, type Breaker, type BreakerInput, type BreakerSettings } from './breaker.ts';
import type { Connection } from '../redis/client.ts';
import type { Journal } from '../journal/journal.ts';
import type { Layout } from '../layout/layout.ts';
import { Link, NotSent } from '../redis/link.ts';
import { asStoreError, isAnswer, isRefusal } from '../redis/refusal.ts';
import { Replayer } from '../journal/replayer.ts';

/** Stands for a reply: the command was not executed, and Redis has the old value. */
export const undone: unique symbol = Symbol('undone');
/** Stands for a reply: the command was sent and not answered, and may have been executed. */
export const unknown: unique symbol = Symbol('unknown');

export function isReply(reply: unknown): boolean {
  return reply !== undone && reply !== unknown;
}

export interface GuardOptions {
  readonly source: Connection | Promise<Connection>;
  readonly resolver: Resolver | undefined;
  readonly journal: Journal;
  readonly layout: Layout;
  readonly breaker: BreakerSettings;
  readonly readTimeoutMs: number;
  readonly writeTimeoutMs: number;
  readonly clearTimeoutMs: number;
}

export interface GuardListener {
  state(state: Breaker['state']): void;
  /** Is told the errors that open the breaker, and none until it is closed again. */
  error(error: SwitchmasterError): void;
}

/**
 * Stands between the store and Redis. It lets commands pass only while the breaker is closed, and closes it when the
 * journal has been replayed. Other commands wait, but never longer than their limit.
 */
export class Guard {
  readonly link: Link;
  readonly counts = { failures: 0, bypassed: 0 };
  readonly #options: GuardOptions;
  readonly #listener: GuardListener;
  readonly #replayer: Replayer;
  readonly #unfollow: readonly (() => void)[];
  #breaker: Breaker = closed;
  #attempt = 0;
  /** How many requests are under way. */
  #underWay = 0;
  #onIdle: (() => void) | undefined;
  #lastAnswerAt = 0;
  /** Whether the connection was lost since the breaker was last closed. */
  #isElsewhere = false;
  /**
   * Whether a planned failover took place since then. The new master has every write that was acknowledged before it.
   */
  #isPlanned = false;
  #isFlushing = false;
  #timer: NodeJS.Timeout | undefined;
  #closed = false;

  constructor(options: GuardOptions, listener: GuardListener) {
    this.#options = options;
    this.#listener = listener;
    const { source, resolver, readTimeoutMs, writeTimeoutMs, clearTimeoutMs } = options;
    this.link = new Link(source, Math.min(readTimeoutMs, writeTimeoutMs, clearTimeoutMs), {
      ready: () => this.#input('ready'),
      lost: () => this.#input('lost'),
      late: () => this.#input('late'),
    });
    this.#replayer = new Replayer({
      ...options,
      link: this.link,
      limitMs: writeTimeoutMs,
      onRefusal: (error) => this.#listener.error(error),
    });
    this.#unfollow = resolver ? this.#follow(resolver) : [];
  }

  get state(): Breaker['state'] {
    return this.#breaker.state;
  }

  get replayed(): number {
    return this.#replayer.count;
  }

  /** Whether operations may pass. */
  get isClosed(): boolean {
    return this.#breaker.state === 'closed' && !this.#closed;
  }

  /** Whether the store was disconnected. */
  get isOver(): boolean {
    return this.#closed;
  }

  /** The reply to one command, {@link undone} or {@link unknown}; never rejects. */
  request(command: readonly string[], limitMs: number): Promise<unknown> {
    return this.requestFor(command, limitMs, (reply) => reply);
  }

  /** Resolves with what `use` makes of that reply, and takes a promise less than `request().then(use)`. */
  requestFor<T>(command: readonly string[], limitMs: number, use: (reply: unknown) => T): Promise<T> {
    if (this.#isBypassed(limitMs)) return Promise.resolve(this.#bypass()).then(use);
    this.#underWay++;
    // Not `async`, which takes more memory while it waits: there may be 100,000 at once.
    return this.link.request(command, limitMs).then(
      (reply) => {
        this.#succeeded();
        this.#ended();
        return use(reply);
      },
      (error: unknown) => {
        const reply = this.#failed(error, command);
        this.#ended();
        // All failures of this turn reach the breaker first.
        return Promise.resolve(reply).then(use);
      },
    );
  }

  /** Sends several commands at once, and returns the same for each. */
  async requestAll(commands: readonly (readonly string[])[], limitMs: number): Promise<readonly unknown[]> {
    if (this.#isBypassed(limitMs)) return commands.map(() => this.#bypass());
    this.#underWay++;
    try {
      const replies = await this.link.requestAll(commands, limitMs);
      this.#succeeded();
      return replies.map((reply, at) =>
        reply instanceof Error ? this.#failed(reply, commands[at] ?? []) : reply,
      );
    } catch (error) {
      return commands.map((command) => this.#failed(error, command));
    } finally {
      this.#ended();
    }
  }

  /**
   * Deletes the journal's keys, as soon as it has all failures of this turn. The deletes follow the unanswered writes
   * on the wire. So if such a write is executed after all, its value does not last.
   */
  async flush(): Promise<void> {
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    await new Promise((resolve) => setImmediate(resolve));
    this.#isFlushing = false;
    if (!this.isClosed) return;
    if (!(await this.#replayer.replay())) this.#input('failure');
    this.#schedule();
  }

  /** Tells listeners of an error, unless they know already that Redis is away. */
  report(error: unknown, what: string): void {
    if (this.isClosed) this.#listener.error(asStoreError(error, what));
  }

  /** Lets no more commands pass, and waits for those under way. Each has its deadline. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#attempt++;
    clearTimeout(this.#timer);
    for (const unfollow of this.#unfollow) unfollow();
    this.link.close();
    if (this.#underWay === 0) return;
    await new Promise<void>((resolve) => {
      this.#onIdle = resolve;
    });
  }

  #follow(resolver: Resolver): readonly (() => void)[] {
    const follower: Follower = {
      hold: () => this.#input('hold'),
      move: () => this.#input('move'),
      release: () => this.#input('release'),
    };
    return [
      resolver.follow(follower),
      resolver.on('switch', ({ phases }) => {
        this.#isPlanned = phases.heldAt !== undefined && phases.downAt === undefined;
      }),
    ];
  }

  #isBypassed(limitMs: number): boolean {
    return this.#closed || (!this.isClosed && this.link.isSilentFor(limitMs));
  }

  #bypass(): typeof undone {
    this.counts.bypassed++;
    return undone;
  }

  #succeeded(): void {
    this.#lastAnswerAt = performance.now();
    this.#input('success', this.#lastAnswerAt);
  }

  #failed(error: unknown, command: readonly string[]): typeof undone | typeof unknown {
    this.counts.failures++;
    this.#failure(error, command);
    return error instanceof NotSent || isAnswer(error) ? undone : unknown;
  }

  #ended(): void {
    if (--this.#underWay === 0) this.#onIdle?.();
  }

  #failure(error: unknown, [command = '']: readonly string[]): void {
    this.report(error, command);
    if (isRefusal(error)) return;
    const { resolver } = this.#options;
    const master = resolver?.topology.master;
    if (this.isClosed && master) resolver.suspect(master, error);
    this.#input('failure');
  }

  #input(input: BreakerInput, now: number = performance.now()): void {
    if (this.#closed) return;
    if (input === 'lost' || input === 'move') this.#isElsewhere = true;
    const before = this.#breaker;
    this.#breaker = step(before, input, now, this.#options.breaker);
    if (this.#breaker === before) return;
    this.#schedule();
    if (this.#breaker.state !== before.state) this.#listener.state(this.#breaker.state);
    if (this.#breaker.state === 'recovering') void this.#recover();
    if (this.isClosed) this.#isElsewhere = this.#isPlanned = false;
    this.link.hold(!this.isClosed);
  }

  async #recover(): Promise<void> {
    const attempt = ++this.#attempt;
    // Followers are told one after the other, so the client may leave its old connection only later in this turn.
    await new Promise((resolve) => setImmediate(resolve));
    if (attempt !== this.#attempt) return;
    const { journal } = this.#options;
    if (this.#isElsewhere) journal.recall(this.#lastAnswerAt, this.#isPlanned ? 'kept' : 'unsure');
    const isDone = await this.#replayer.replay({ probe: true });
    // A later attempt may have closed the breaker. The keys that this attempt took are in the journal again.
    if (attempt !== this.#attempt) return this.#schedule();
    this.#input(isDone ? 'recovered' : 'unrecovered');
  }

  /** Timers sometimes fire a little too early. */
  #tick(): void {
    this.#input('tick');
    this.#schedule();
  }

  /**
   * The only timer. While the breaker is open, it starts a recovery. While the breaker is closed, it replays the rest
   * of the journal.
   */
  #schedule(): void {
    clearTimeout(this.#timer);
    const breaker = this.#breaker;
    if (this.#closed) return;
    if (breaker.state === 'open' && breaker.retryAt < Infinity) {
      const delayMs = Math.max(1, Math.ceil(breaker.retryAt - performance.now()));
      this.#timer = setTimeout(() => this.#tick(), delayMs).unref();
    } else if (breaker.state === 'closed' && this.#options.journal.size > 0) {
      this.#timer = setTimeout(() => void this.flush(), this.#options.breaker.retryMs).unref();
    }
  }
}
