import { SwitchmasterError } from '../errors.ts';
import { throwIfAborted, untilAborted } from '../waiters.ts';
import type { Resolver } from '../resolver/resolver.ts';
import { CallQueue } from './call-queue.ts';
import { ClientManager } from './client-manager.ts';
import type { ClientFactory, ClientFactoryOptions, RunOptions } from './types.ts';

/**
 * Leads clients that know nothing of Sentinel and cannot be moved: a fresh one per master, the old one
 * closed.
 *
 * @example
 * const clients = createClientFactory(resolver, {
 *   create: ({ host, port }) => AnyClient.connect(host, port),
 *   close: (client) => client.end(),
 * });
 * const client = await clients.get({ signal: AbortSignal.timeout(2000) });
 */
export function createClientFactory<Client>(
  resolver: Resolver,
  factoryOptions: ClientFactoryOptions<Client>,
): ClientFactory<Client> {
  const options = withCurrentNames(factoryOptions);
  const clients = new ClientManager(resolver, options);
  let closed = false;
  const unfollow = resolver.follow({
    prepare: (finishWithinMs) => clients.current?.prepare(finishWithinMs),
    hold() {},
    release() {},
    move: (to) => clients.move(to),
  });
  const diagnose = (): SwitchmasterError => {
    const what = `no client for the master '${resolver.name}' within the deadline`;
    const why = clients.failure instanceof Error ? `: ${clients.failure.message.trim()}` : '';
    return new SwitchmasterError('TIMED_OUT', `${what}${why}`);
  };

  const wait = async (signal: AbortSignal | undefined): Promise<Client> => {
    for (;;) {
      if (closed) throw wasClosed();
      throwIfAborted(signal, diagnose);
      const address = await resolver.master({ signal });
      if (closed) continue;
      const made = clients.for(address);
      await untilAborted(Promise.race([made.client, made.left]), signal, () => {}, diagnose);
      if (clients.current === made && !closed) return made.client;
    }
  };
  // Callers may ask before each command, and promises would be most of what that costs.
  const get: ClientFactory<Client>['get'] = ({ signal } = {}) => {
    const made = signal?.aborted === true ? undefined : clients.ready;
    return made?.client ?? wait(signal);
  };
  const calls = new CallQueue(resolver, clients, get, options);

  return {
    get,
    run<Answer>(call: (client: Client) => Promise<Answer>, how?: RunOptions) {
      return (closed ? Promise.reject(wasClosed()) : calls.run(call, how)) as Promise<Answer>;
    },
    renew: () => clients.renew(),
    async close(reason = wasClosed()) {
      closed = true;
      unfollow();
      // A client that is still being made may never come.
      const isReady = clients.current?.ready !== undefined;
      const ended = clients.retire();
      calls.close(reason);
      if (isReady) await ended;
    },
    async [Symbol.asyncDispose]() {
      await this.close();
    },
  };
}

function withCurrentNames<Client>(options: ClientFactoryOptions<Client>): ClientFactoryOptions<Client> {
  // oxlint-disable-next-line typescript/no-deprecated -- Accepts the earlier option names.
  const { diagnose, mostPending, patienceMs } = options;
  return {
    create: options.create,
    close: (client) => options.close(client),
    classifyError: options.classifyError ?? diagnose,
    maxPending: options.maxPending ?? mostPending,
    masterTimeoutMs: options.masterTimeoutMs ?? patienceMs,
  };
}

function wasClosed(): SwitchmasterError {
  return new SwitchmasterError('CLOSED', 'the client factory was closed');
}
