import { after, now, sleep, keepProcessAlive } from '../clock.ts';
import { createCloseController } from '../waiters.ts';
import type { Resolver } from '../resolver/resolver.ts';
import type { CallFailure, ClientFactory, ClientFactoryOptions, RunOptions } from './types.ts';
import type { ClientManager, ReadyClient } from './client-manager.ts';
import type { ClientHandle } from './client-handle.ts';

interface Call<Client> {
  readonly run: (client: Client) => Promise<unknown>;
  readonly options: RunOptions;
  /** The end of the call's wait for a client. */
  readonly until: number;
  /** How often the call was repeated. */
  readonly repeats: number;
}

interface QueuedCall<Client> extends Call<Client> {
  readonly resolve: (answer: Promise<unknown>) => void;
  readonly reject: (error: unknown) => void;
}

const defaultMasterTimeoutMs = 10_000;

/** How long a refused call waits before it is given again: the resolver asks the master meanwhile. */
const refusedMs = 100;

/** A call that crashes its server must not be repeated for ever. */
const mostRepeats = 16;

/**
 * Gives calls in order to the client of the current master. Calls wait while there is no client, while traffic is held,
 * and while the client has too many unanswered calls.
 */
export class CallQueue<Client> {
  readonly #resolver: Resolver;
  readonly #clients: ClientManager<Client>;
  readonly #get: ClientFactory<Client>['get'];
  readonly #classifyError: NonNullable<ClientFactoryOptions<Client>['classifyError']>;
  readonly #masterTimeoutMs: number;
  readonly #waiting = new Set<QueuedCall<Client>>();
  readonly #closed = createCloseController();
  #isGiving = false;

  constructor(
    resolver: Resolver,
    clients: ClientManager<Client>,
    get: ClientFactory<Client>['get'],
    {
      classifyError = () => undefined,
      masterTimeoutMs = defaultMasterTimeoutMs,
    }: ClientFactoryOptions<Client>,
  ) {
    this.#resolver = resolver;
    this.#clients = clients;
    this.#get = get;
    this.#classifyError = classifyError;
    this.#masterTimeoutMs = masterTimeoutMs;
  }

  run(run: Call<Client>['run'], options: RunOptions = {}): Promise<unknown> {
    const call = { run, options, until: now() + this.#masterTimeoutMs, repeats: 0 };
    const made = this.#waiting.size === 0 ? this.#clients.ready : undefined;
    return made?.hasRoom ? this.#give(call, made) : this.#wait(call);
  }

  close(reason: Error): void {
    this.#closed.abort(reason);
    this.#reject(reason);
  }

  #wait(call: Call<Client>): Promise<unknown> {
    const answer = new Promise((resolve, reject) => this.#waiting.add({ ...call, resolve, reject }));
    if (!this.#isGiving) void this.#giveAll();
    return answer;
  }

  async #giveAll(): Promise<void> {
    this.#isGiving = true;
    const releaseProcess = keepProcessAlive();
    for (const call of this.#waiting) {
      let made = this.#clients.ready;
      while (!made?.hasRoom && this.#waiting.has(call)) {
        await (made ? made.room() : this.#client(call.until));
        made = this.#clients.ready;
      }
      if (made && this.#waiting.delete(call)) call.resolve(this.#give(call, made));
    }
    releaseProcess();
    this.#isGiving = false;
  }

  /** Resolves when there may be a client. Rejects the calls that wait in vain. */
  async #client(until: number): Promise<void> {
    const late = new AbortController();
    const cancel = after(until - now(), () =>
      late.abort(new DOMException('no master in time', 'TimeoutError')),
    );
    try {
      await this.#get({ signal: late.signal });
    } catch (error) {
      if (late.signal.aborted || now() >= until) this.#reject(error, Math.max(now(), until));
      else if (this.#classifyError(error)) await sleep(refusedMs, this.#closed.signal);
      else this.#reject(error);
    } finally {
      cancel();
    }
  }

  /** Rejects the calls whose wait has ended by `at`; by default, all calls. */
  #reject(error: unknown, at: number = Infinity): void {
    for (const call of this.#waiting) {
      if (call.until > at) return;
      this.#waiting.delete(call);
      call.reject(error);
    }
  }

  #give(call: Call<Client>, made: ReadyClient<Client>): Promise<unknown> {
    const { answers } = made;
    // oxlint-disable-next-line typescript/no-deprecated -- Accepts the earlier option name.
    const askedAt = (call.options.blocking ?? call.options.isWaiting) ? undefined : now();
    made.asked();
    return call.run(made.ready.client).then(
      (answer) => {
        made.settled(true, askedAt);
        return answer;
      },
      (error: unknown) => {
        const trouble = this.#classifyError(error);
        made.settled(!trouble, askedAt);
        if (!trouble) throw error;
        return this.#giveAgain(call, made, { trouble, error, isSilent: made.answers === answers });
      },
    );
  }

  async #giveAgain(
    call: Call<Client>,
    made: ClientHandle<Client>,
    { trouble, error, isSilent }: Failure,
  ): Promise<unknown> {
    const isLeft = made !== this.#clients.current;
    if (!isLeft) this.#resolver.suspect(made.address, error);
    if (!isLeft && trouble === 'lost' && isSilent) this.#clients.renew();
    if (trouble === 'lacks-replicas' && !this.#resolver.topology.lacksReplicas) throw error;
    if (call.repeats === mostRepeats || !mayRepeat(call.options.repeat, trouble, made.isMoved)) throw error;
    const { signal } = this.#closed;
    if (trouble !== 'lost') await sleep(refusedMs, signal);
    if (signal.aborted) throw error;
    return await this.#wait({ ...call, until: now() + this.#masterTimeoutMs, repeats: call.repeats + 1 });
  }
}

interface Failure {
  readonly trouble: CallFailure;
  readonly error: unknown;
  /** The master has answered no other call meanwhile. */
  readonly isSilent: boolean;
}

function mayRepeat(
  repeat: RunOptions['repeat'] = 'refused',
  trouble: CallFailure,
  isMoved: boolean,
): boolean {
  if (repeat === 'never') return false;
  return trouble !== 'lost' || repeat === 'lost' || (repeat === 'moved' && isMoved);
}
