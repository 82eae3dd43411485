import { AsyncResource } from 'node:async_hooks';
import { formatAddress } from '../address.ts';
import { after, afterIo, keepProcessAlive, now, sleep } from '../clock.ts';
import { Queue } from '../queue.ts';
import { SwitchmasterError } from '../errors.ts';
import { isPromotionExpected } from '../event-loop/event-loop-lag.ts';
import { holdLimitError, reserve, type Reservation } from '../hold-limit.ts';
import { reportRejection } from '../resolver/rejections.ts';
import type { Resolver } from '../resolver/resolver.ts';
import { createCloseController, linkSignals } from '../waiters.ts';
import { abandoned, type ClientHandle } from './client-handle.ts';
import type { ClientManager, ReadyHandle } from './client-manager.ts';
import { retryAfter, type Retry } from './retry-policy.ts';
import type { CallFailure, ClientFactory, FactorySettings, RunOptions } from './types.ts';

interface Call<Client> {
  /** The position in the order of `run()` calls. */
  readonly id: number;
  readonly run: (client: Client) => Promise<unknown>;
  readonly options: RunOptions;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
  /** When the wait for a client times out. */
  deadline: number;
  retries: number;
  /**
   * How many attempts failed with a lost connection or a timeout, and on which master (`generation` counts master
   * changes).
   */
  losses?: { readonly generation: number; readonly count: number };
  /** The caller's async context, captured when the call is first queued. */
  context?: AsyncResource;
  /** Set if a hold has queued it. Its arguments are unknown, so they do not count. */
  reservation?: Reservation | undefined;
  /** The delay before this call is retried. Later calls also wait for it, to preserve their order. */
  delay?: Promise<void> | undefined;
}

/** A refused call is retried after this delay, during which the resolver checks the master. */
const refusedRetryMs = 100;

/**
 * Sends calls to the current master's client, in order. Calls are queued while there is no client, traffic is held, or
 * too many calls are in flight.
 */
export class CallQueue<Client> {
  readonly #resolver: Resolver;
  readonly #clients: ClientManager<Client>;
  readonly #get: ClientFactory<Client>['get'];
  readonly #settings: FactorySettings<Client>;
  readonly #queued = new Queue<Call<Client>>();
  /** Sorted by `id`. They are older than all queued calls, so they go first. */
  #retries: Call<Client>[] = [];
  readonly #closed = createCloseController();
  #nextId = 0;
  #isDraining = false;
  #masterProbe: Promise<void> | undefined;

  constructor(
    resolver: Resolver,
    clients: ClientManager<Client>,
    get: ClientFactory<Client>['get'],
    settings: FactorySettings<Client>,
  ) {
    this.#resolver = resolver;
    this.#clients = clients;
    this.#get = get;
    this.#settings = settings;
  }

  run(run: Call<Client>['run'], options: RunOptions = {}): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const call = { id: this.#nextId++, run, options, resolve, reject, deadline: Infinity, retries: 0 };
      const handle = this.#first ? undefined : this.#clients.ready;
      if (handle?.hasCapacity && !handle.isStalled) return this.#send(call, handle);
      if (!this.#admit(call)) return this.#reject(call, holdLimitError());
      this.#queued.push(call);
      this.#startWaiting(call);
    });
  }

  close(reason: Error): void {
    this.#closed.abort(reason);
    this.#rejectWaiting(reason);
  }

  get #first(): Call<Client> | undefined {
    return this.#retries[0] ?? this.#queued.peek();
  }

  /** Whether a new call may be queued. During a hold, it counts towards the limit. */
  #admit(call: Call<Client>): boolean {
    if (this.#resolver.topology.phase !== 'holding') return true;
    call.reservation = reserve([]);
    return call.reservation !== undefined;
  }

  #dequeue(): void {
    this.#queued.shift()?.reservation?.release();
  }

  #startWaiting(call: Call<Client>): void {
    call.context ??= new AsyncResource('switchmaster.call');
    call.deadline = now() + this.#settings.masterTimeoutMs;
    if (!this.#isDraining) void this.#drain();
  }

  async #drain(): Promise<void> {
    this.#isDraining = true;
    const releaseProcess = keepProcessAlive();
    for (let call = this.#first; call; call = this.#first) {
      const handle = this.#clients.ready;
      if (call.delay) {
        await call.delay;
        call.delay = undefined;
      } else if (!handle) await this.#waitForClient(call.deadline);
      else if (!handle.hasCapacity || handle.isStalled) await handle.nextChange();
      else this.#sendQueued(handle);
    }
    releaseProcess();
    this.#isDraining = false;
  }

  /**
   * Without a failover, sends the whole queue even if that stalls the event loop. Otherwise a busy process would queue
   * more calls in each iteration than it sends.
   */
  #sendQueued(handle: ReadyHandle<Client>): void {
    for (let call = this.#first; call && !call.delay; call = this.#first) {
      if (!this.#retries.shift()) this.#dequeue();
      const next = call;
      next.context?.runInAsyncScope(() => this.#send(next, handle));
      if (this.#clients.ready !== handle || !handle.hasCapacity) return;
      if (isPromotionExpected() && handle.isStalled) return;
    }
  }

  /** Resolves when there may be a client. Rejects the calls that cannot get one. */
  async #waitForClient(deadline: number): Promise<void> {
    const { signal, cancel } = this.#timeout(deadline - now());
    try {
      await this.#get({ signal });
    } catch (error) {
      if (signal.aborted || now() >= deadline) this.#rejectWaiting(error, Math.max(now(), deadline));
      else if (this.#settings.classifyError(error)) await sleep(refusedRetryMs, this.#closed.signal);
      else this.#rejectWaiting(error);
    } finally {
      cancel();
    }
  }

  /** Rejects the waiting calls whose deadline is no later than `at`. */
  #rejectWaiting(error: unknown, at: number = Infinity): void {
    for (const call of this.#retries) if (call.deadline <= at) call.reject(error);
    this.#retries = this.#retries.filter((call) => call.deadline > at);
    for (let call = this.#queued.peek(); call && call.deadline <= at; call = this.#queued.peek()) {
      this.#dequeue();
      call.reject(error);
    }
  }

  #send(call: Call<Client>, handle: ReadyHandle<Client>): void {
    const repliesBefore = handle.replies;
    const sentAt = call.options.blocking ? undefined : now();
    const lateAt = handle.results.begin();
    const onResult = (result: unknown): void => {
      handle.replyReceived(sentAt);
      this.#deliver(call, handle, result, lateAt);
    };
    const onError = (error: unknown): void => {
      if (error === abandoned) {
        const hasMoved = handle.generation !== this.#clients.generation;
        return this.#retryOrReject(call, handle, 'lost', inDoubt(handle, hasMoved), hasMoved);
      }
      const failure = this.#settings.classifyError(error);
      if (failure) return this.#onFailure(call, handle, failure, error, handle.replies === repliesBefore);
      handle.replyReceived(sentAt);
      this.#reject(call, error);
    };
    handle.callStarted(sentAt === undefined);
    void handle
      .track(invoke(call, handle.ready.client))
      .then(onResult, onError)
      .catch(call.reject)
      .then(() => handle.callEnded(sentAt));
  }

  /** A result can wait for the outcome of a failover, which has no limit if the new master is unusable. */
  #deliver(call: Call<Client>, handle: ClientHandle<Client>, result: unknown, lateAt: number): void {
    let isDecided = false;
    let cancelTimeout = (): void => {};
    handle.results.check((isSafe) => {
      if (isDecided) return;
      isDecided = true;
      cancelTimeout();
      if (isSafe) call.resolve(result);
      else this.#retryOrReject(call, handle, 'lost', inDoubt(handle, true), true);
    }, lateAt);
    if (isDecided) return;
    cancelTimeout = afterIo(this.#settings.resultTimeoutMs, () => {
      isDecided = true;
      this.#reject(call, inDoubt(handle, true));
    });
  }

  /** `wasSilent`: the client has received no reply since the call was sent. */
  #onFailure(
    call: Call<Client>,
    handle: ClientHandle<Client>,
    failure: CallFailure,
    error: unknown,
    wasSilent: boolean,
  ): void {
    if (handle === this.#clients.current) this.#resolver.suspect(handle.address, error);
    if (handle === this.#clients.current && failure === 'lost' && wasSilent)
      this.#clients.replaceUnresponsive(handle);
    if (failure === 'refused') this.#clients.onRefused(handle);
    if (failure === 'lacks-replicas' && !this.#resolver.topology.lacksReplicas)
      return this.#reject(call, error);
    this.#retryOrReject(call, handle, failure, error, handle.generation !== this.#clients.generation);
  }

  #retryOrReject(
    call: Call<Client>,
    { generation }: ClientHandle<Client>,
    failure: CallFailure,
    error: unknown,
    hasMoved: boolean,
  ): void {
    const earlierLosses = call.losses?.generation === generation ? call.losses.count : 0;
    const losses = earlierLosses + (failure === 'lost' ? 1 : 0);
    const { repeat } = call.options;
    const retry = retryAfter({ failure, error, repeat, retries: call.retries, losses, hasMoved });
    if (retry === 'never' || this.#closed.signal.aborted) return this.#reject(call, error);
    call.retries++;
    call.losses = { generation, count: losses };
    call.delay = this.#delay(retry, generation, error).catch((reason: unknown) => {
      this.#retries = this.#retries.filter((other) => other !== call);
      this.#reject(call, reason);
    });
    this.#retries.splice(this.#retries.findLastIndex(({ id }) => id < call.id) + 1, 0, call);
    this.#startWaiting(call);
  }

  #reject(call: Call<Client>, error: unknown): void {
    reportRejection(this.#resolver, error);
    call.reject(error);
  }

  /** Resolves when the call may be resent, and rejects if it must not be. */
  async #delay(retry: Retry, generation: number, error: unknown): Promise<void> {
    if (retry === 'now') return;
    if (retry === 'after-delay') return await sleep(refusedRetryMs, this.#closed.signal);
    await (this.#masterProbe ??= this.#probeMaster().finally(() => (this.#masterProbe = undefined)));
    if (retry === 'if-moved' && generation === this.#clients.generation) throw error;
  }

  /** Resolves when a master has confirmed its role on a new connection. */
  async #probeMaster(): Promise<void> {
    const { signal, cancel } = this.#timeout(this.#settings.masterTimeoutMs);
    (await this.#resolver.connect({ signal }).finally(cancel)).destroy();
  }

  /** A signal that aborts after `delayMs`, or when the queue is closed. */
  #timeout(delayMs: number): { readonly signal: AbortSignal; readonly cancel: () => void } {
    const controller = new AbortController();
    const cancelTimer = after(delayMs, () =>
      controller.abort(new DOMException('masterTimeoutMs expired.', 'TimeoutError')),
    );
    const { signal, unlink } = linkSignals(controller.signal, this.#closed.signal);
    return {
      signal,
      cancel: () => {
        cancelTimer();
        unlink();
      },
    };
  }
}

/** Turns a synchronous throw into a rejection. */
function invoke<Client>({ run }: Call<Client>, client: Client): Promise<unknown> {
  try {
    return Promise.resolve(run(client));
  } catch (error) {
    return Promise.reject(error);
  }
}

function inDoubt({ address }: ClientHandle<unknown>, hasMoved: boolean): SwitchmasterError {
  const problem = hasMoved
    ? `Master ${formatAddress(address)} may have been replaced before the call was replicated`
    : `The client for master ${formatAddress(address)} was closed before the call finished`;
  const message = `${problem}, so whether the call took effect is unknown. Check before you retry it.`;
  return new SwitchmasterError('IN_DOUBT', message);
}
