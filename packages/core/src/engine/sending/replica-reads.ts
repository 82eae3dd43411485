import { RecentWrites } from '../../connection/recent-writes.ts';
import { now } from '../../clock.ts';
import type { Resolver } from '../../resolver/types.ts';
import type { Exchange } from '../exchange.ts';
import type { EngineOptions } from '../options.ts';
import type { Request } from '../protocol/request.ts';
import { replaySession } from '../recovery/replay.ts';
import type { Session } from '../session/session.ts';
import { Upstream, type UpstreamOwner } from '../upstream.ts';

/** After a failed attempt to reach a replica, the master answers reads for this long. */
const retryMs = 1000;

/**
 * Manages the replica connection of a client with `readReplicas`, and decides which commands are sent to the replica.
 */
export class ReplicaReads {
  upstream: Upstream | undefined;
  readonly recentWrites: RecentWrites;
  readonly #resolver: Resolver;
  readonly #session: Session;
  readonly #options: EngineOptions;
  readonly #owner: UpstreamOwner;
  #pendingWrite: { last: Exchange; readonly done: () => void } | undefined;
  /** The version of the session's settings that was last replayed on the replica connection. */
  #settingsVersion = -1;
  #isPreparing = false;
  #retryAt = -Infinity;

  constructor(resolver: Resolver, session: Session, options: EngineOptions, owner: UpstreamOwner) {
    this.#resolver = resolver;
    this.#session = session;
    this.#options = options;
    this.#owner = owner;
    this.recentWrites = options.recentWrites ?? new RecentWrites(options.afterWriteMs ?? 0, now);
  }

  /** Whether reads of the client are in flight. */
  get isBusy(): boolean {
    return this.upstream !== undefined && !this.#isPreparing && !this.upstream.isIdle;
  }

  /** Whether a replica should answer the request. */
  accepts({ command, masterOnly, retry }: Request): boolean {
    const isRead =
      command.effect === 'read' || this.#options.replicaCommands?.includes(command.name) === true;
    if (!isRead || masterOnly || retry || !this.#session.isPlain) return false;
    return !this.recentWrites.areRecent && now() >= this.#retryAt;
  }

  /**
   * Returns the replica connection if it is ready. Otherwise starts to connect or to replay the settings, and calls
   * `onChange` when done.
   */
  acquire(): Upstream | undefined {
    if (this.#isPreparing) return undefined;
    if (this.upstream && this.#settingsVersion === this.#session.settings.version) return this.upstream;
    void this.#prepare();
    return undefined;
  }

  /** Records that writes are in flight. `last` is the last write of the batch. */
  beginWrite(last: Exchange): void {
    if (this.#pendingWrite) this.#pendingWrite.last = last;
    else this.#pendingWrite = { last, done: this.recentWrites.write() };
  }

  /**
   * Starts the `afterWriteMs` period if all writes have been answered. With `force`, starts it without waiting for the
   * replies.
   */
  endWrite(force: boolean = false): void {
    if (!force && !this.#pendingWrite?.last.reply?.isComplete) return;
    this.#pendingWrite?.done();
    this.#pendingWrite = undefined;
  }

  /** If the replica connection has ended, discards it and returns its in-flight exchanges. */
  takeLost(): Exchange[] | undefined {
    const { upstream } = this;
    if (!upstream?.hasEnded || this.#isPreparing) return undefined;
    if (!upstream.isReplaced) upstream.suspect(upstream.socket?.errored ?? undefined);
    upstream.close();
    this.upstream = undefined;
    return upstream.reader.inFlight.takeAll().filter(({ onReply }) => !onReply);
  }

  close(): void {
    this.endWrite(true);
    this.#retryAt = Infinity;
    this.upstream?.close();
  }

  async #prepare(): Promise<void> {
    const { prefer, credentials } = this.#options;
    const options = { role: 'replica', prefer, timeoutMs: retryMs * 5 } as const;
    const upstream = (this.upstream ??= new Upstream(this.#resolver, this.#session, options, this.#owner));
    this.#isPreparing = true;
    try {
      if (!upstream.socket) await upstream.open();
      this.#settingsVersion = this.#session.settings.version;
      await replaySession(upstream, this.#session, credentials);
    } catch {
      upstream.close();
      this.upstream = undefined;
      this.#retryAt = Math.max(this.#retryAt, now() + retryMs);
    }
    this.#isPreparing = false;
    this.#owner.onChange();
  }
}
