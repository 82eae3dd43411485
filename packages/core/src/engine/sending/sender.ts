import type { Resolver } from '../../resolver/types.ts';
import type { EngineOptions } from '../options.ts';
import type { Request } from '../protocol/request.ts';
import type { Upstream } from '../upstream.ts';
import type { WaitSettings } from './durable.ts';
import type { ReplicaReads } from './replica-reads.ts';
import type { RequestQueue } from './request-queue.ts';

/** Caps the size of a batch, so that one batch cannot greatly exceed the limit on bytes in flight. */
const maxBatchBytes = 1024 * 1024;

/** Sends queued requests to the master or the replica, up to the capacity of each connection. */
export class Sender {
  readonly #resolver: Resolver;
  readonly #options: EngineOptions;
  readonly #requests: RequestQueue;
  readonly #reads: ReplicaReads | undefined;
  #lastDurable: { readonly confirmation: { readonly status: string } } | undefined;

  constructor(
    resolver: Resolver,
    options: EngineOptions,
    requests: RequestQueue,
    reads: ReplicaReads | undefined,
  ) {
    this.#resolver = resolver;
    this.#options = options;
    this.#requests = requests;
    this.#reads = reads;
  }

  /**
   * Sends as many requests as possible. `isMasterDrained` is whether the client has received all replies from the
   * master. To preserve command order, only one connection has commands in flight at a time.
   */
  send(master: Upstream | undefined, isMasterDrained: boolean): void {
    const reads = this.#reads;
    let isDrained = isMasterDrained;
    for (let first = this.#requests.peek(); first; first = this.#requests.peek()) {
      if (reads?.accepts(first)) {
        const replica = isDrained ? reads.acquire() : undefined;
        if (!replica || !this.#sendBatch(replica, (request) => reads.accepts(request))) return;
      } else {
        if (!master || reads?.isBusy || this.#awaitsConfirmation(master)) return;
        if (!this.#sendBatch(master, undefined)) return;
        isDrained = false;
      }
    }
  }

  /** Sends all requests regardless of flow control, before the connection is half-closed. */
  flush(master: Upstream): void {
    while (master.acceptsCommands && this.#sendBatch(master, undefined, Infinity));
  }

  /**
   * Whether a `WAIT` is in flight. Later commands would block behind it anyway, so they stay queued and share the next
   * `WAIT`.
   */
  #awaitsConfirmation(master: Upstream): boolean {
    return this.#lastDurable?.confirmation.status === 'pending' && !master.isIdle;
  }

  /** Returns whether it sent anything. */
  #sendBatch(
    upstream: Upstream,
    accepts: ((request: Request) => boolean) | undefined,
    capacity: number = upstream.capacity,
  ): boolean {
    const batch = this.#take(capacity, accepts);
    if (batch.length === 0) return false;
    const exchanges = upstream.send(batch, accepts ? undefined : this.#waitSettings());
    if (this.#reads || this.#options.durable) {
      const write = exchanges.findLast(({ sent }) => sent.command.effect === 'write');
      if (write) this.#reads?.beginWrite(write);
      this.#lastDurable = write?.durable;
    }
    this.#options.onSent?.(batch.length);
    return true;
  }

  #take(capacity: number, accepts: ((request: Request) => boolean) | undefined): Request[] {
    const batch: Request[] = [];
    for (let bytes = 0; batch.length < capacity && bytes < maxBatchBytes;) {
      const request = this.#requests.peek();
      if (!request || accepts?.(request) === false) break;
      this.#requests.shift();
      batch.push(request);
      bytes += request.to - request.from;
      if (request.command.kind === 'quit') break;
    }
    return batch;
  }

  #waitSettings(): WaitSettings | undefined {
    const { durable } = this.#options;
    if (!durable) return undefined;
    const { replicas, timeoutMs } = durable;
    return {
      replicas: replicas === 'all' ? Math.max(1, this.#resolver.topology.promotableReplicas ?? 1) : replicas,
      timeoutMs,
    };
  }
}
