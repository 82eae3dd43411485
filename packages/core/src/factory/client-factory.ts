import { keepProcessAlive, maxTimeoutMs } from '../clock.ts';
import { internalsOf } from '../resolver/internals.ts';
import { messageOf, SwitchmasterError, toSentence } from '../errors.ts';
import type { Resolver } from '../resolver/resolver.ts';
import { checkResolver, invalid, kindOf, knownKeys } from '../validate.ts';
import { throwIfAborted, untilAborted } from '../waiters.ts';
import { CallQueue } from './call-queue.ts';
import { ClientManager } from './client-manager.ts';
import type { ClientFactory, ClientFactoryOptions, FactorySettings, RunOptions } from './types.ts';

const defaultMasterTimeoutMs = 10_000;

/** Outlasts the hold of a planned failover, so that a short `masterTimeoutMs` puts no result in doubt. */
const minResultTimeoutMs = 3000;

/**
 * Adds failover to a client library that connects to one fixed address. The factory creates a client for each new master
 * and closes the previous one.
 *
 * @example
 * const clients = createClientFactory(resolver, {
 *   create: ({ host, port }) => AnyClient.connect(host, port),
 *   close: (client) => client.end(),
 * });
 * await clients.run((client) => client.set('key', 'value'));
 */
export function createClientFactory<Client>(
  resolver: Resolver,
  options: ClientFactoryOptions<Client>,
): ClientFactory<Client> {
  checkResolver(resolver, 'follow', 'createClientFactory()');
  const internals = internalsOf(resolver);
  const settings = settingsOf(options);
  const clients = new ClientManager(resolver, settings);
  let isClosed = false;
  const unfollow = resolver.follow({
    prepare: (finishWithinMs) => clients.current?.prepare(finishWithinMs),
    hold() {},
    release() {},
    move: (to) => clients.move(to),
  });
  const diagnose = (): SwitchmasterError => {
    const cause = clients.lastError instanceof Error ? `: ${messageOf(clients.lastError).trim()}` : '';
    const message = `No client has been created for master '${resolver.name}'${cause}`;
    return new SwitchmasterError('TIMED_OUT', toSentence(message));
  };

  const waitForClient = async (signal: AbortSignal | undefined): Promise<Client> => {
    for (;;) {
      if (isClosed) throw closedError();
      throwIfAborted(signal, diagnose);
      const address = await resolver.master({ signal });
      if (isClosed) continue;
      // At startup, `master()` does not wait for replicas, but the caller may write.
      if (internals.allowsReads()) {
        await nextTopology(resolver, signal);
        continue;
      }
      const handle = clients.for(address);
      await untilAborted(handle.settled, signal, () => {}, diagnose);
      if (clients.current === handle && !isClosed) return handle.client;
    }
  };
  // Applications call this before each command, so the common case creates no promise.
  const get: ClientFactory<Client>['get'] = ({ signal } = {}) => {
    const handle = signal?.aborted === true ? undefined : clients.ready;
    return handle?.client ?? waitForClient(signal);
  };
  const calls = new CallQueue(resolver, clients, get, settings);

  return {
    get,
    run<Result>(call: (client: Client) => Promise<Result>, runOptions?: RunOptions) {
      return (isClosed ? Promise.reject(closedError()) : calls.run(call, runOptions)) as Promise<Result>;
    },
    renew: () => clients.renew(),
    async close(reason = closedError()) {
      isClosed = true;
      unfollow();
      // `create` may never finish, so a client that is still being created is not awaited.
      const isReady = clients.current?.ready !== undefined;
      const closed = clients.closeAll();
      calls.close(reason);
      if (isReady) await closed;
    },
    async [Symbol.asyncDispose]() {
      await this.close();
    },
  };
}

const optionNames = ['create', 'close', 'classifyError', 'maxPending', 'masterTimeoutMs'];
const useStream = 'use an adapter or createFailoverStream(), because the factory does not see commands';
const selectInCreate = 'select the database in `create`';
const hints: ReadonlyMap<string, string> = new Map([
  ['durable', useStream],
  ['readReplicas', useStream],
  ['role', useStream],
  ['tls', 'set `node.tls` of the resolver, and apply it in `create`'],
  ['database', selectInCreate],
  ['db', selectInCreate],
]);

function settingsOf<Client>(options: ClientFactoryOptions<Client>): FactorySettings<Client> {
  const create = (options as { readonly create?: unknown } | undefined)?.create;
  if (typeof create !== 'function') throw invalid('create', 'a function', kindOf(create));
  knownKeys(options, 'createClientFactory()', optionNames, (key) => hints.get(key));
  const masterTimeoutMs = Math.min(options.masterTimeoutMs ?? defaultMasterTimeoutMs, maxTimeoutMs);
  return {
    create: options.create,
    close: (client) => options.close(client),
    classifyError: options.classifyError ?? (() => undefined),
    maxPending: options.maxPending ?? Infinity,
    masterTimeoutMs,
    resultTimeoutMs: Math.max(masterTimeoutMs, minResultTimeoutMs),
  };
}

function closedError(): SwitchmasterError {
  return new SwitchmasterError('CLOSED', 'The client factory is closed.');
}

/** Resolves when the topology changes or `signal` fires. */
function nextTopology(resolver: Resolver, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      unsubscribe();
      releaseProcess();
      signal?.removeEventListener('abort', done);
      resolve();
    };
    const releaseProcess = keepProcessAlive();
    const unsubscribe = resolver.on('topology', done);
    if (signal?.aborted) done();
    else signal?.addEventListener('abort', done);
  });
}
