import { createResolver, isResolver, type Resolver, SwitchmasterError } from '@switchmaster/core';
import type { Breaker } from './breaker/breaker.ts';
import { ProtectedConnection } from './breaker/protected-connection.ts';
import { EntryReader } from './entries/reader.ts';
import { EntryWriter } from './entries/writer.ts';
import { ErrorReporter } from './error-reporter.ts';
import { Journal } from './journal/journal.ts';
import { layouts } from './layout/layout.ts';
import { Memory } from './memory.ts';
import type { ParsedStoreOptions } from './options.ts';
import { connectionOf, type CacheClient, type Connection } from './redis/client.ts';
import { createDefaultClient } from './redis/default-client.ts';

/** How long an operation after `disconnect()` waits for its new client, in addition to its timeout. */
const lateConnectMs = 2000;

export interface BackendListener {
  state(state: Breaker['state']): void;
  error(error: SwitchmasterError): void;
}

/** Everything behind a store that `disconnect()` closes: the client, the resolver, the journal and the in-memory cache. */
export class Backend {
  readonly resolver: Resolver | undefined;
  readonly journal: Journal;
  readonly connection: ProtectedConnection;
  readonly reader: EntryReader;
  readonly writer: EntryWriter;
  client: CacheClient | undefined;
  readonly #options: ParsedStoreOptions;
  readonly #errors: ErrorReporter;

  /** @param previous The closed backend that this one replaces after `disconnect()`. */
  constructor(options: ParsedStoreOptions, listener: BackendListener, previous?: Backend) {
    const isLate = previous !== undefined;
    const { resolver, client } = options;
    const userConnection = client && connectionOf(client);
    // The application may have closed its client by now, and a reopened client would keep the process alive.
    if (userConnection && isLate) userConnection.open = () => {};
    this.#options = options;
    this.client = client;
    this.resolver = resolver === undefined || isResolver(resolver) ? resolver : createResolver(resolver);
    this.journal = previous?.journal.copyPending() ?? new Journal(options.journal);
    this.#errors = new ErrorReporter({
      resolver: this.resolver,
      hasConnected: () => isLate || this.connection.queue.hasConnected,
      emit: (error) => listener.error(error),
    });
    const memory = options.memory && new Memory(options.memory);
    const shared = { ...options, journal: this.journal, layout: layouts[options.layout] };
    const canFollow = !isLate || this.resolver?.topology.phase !== 'closed';
    this.connection = new ProtectedConnection(
      {
        ...shared,
        source:
          userConnection ?? (canFollow ? this.#createClient(isLate) : Promise.reject(resolverClosedError())),
        resolver: canFollow ? this.resolver : undefined,
      },
      {
        state: (state) => {
          // Other processes may have deleted entries during the outage.
          if (state === 'closed') memory?.clear();
          listener.state(state);
        },
        error: (error) => this.#errors.report(error),
        closed: () => this.#release(),
      },
    );
    if (isLate && !client && canFollow) {
      this.connection.queue.suspendTimeouts(lateConnectMs);
      this.connection.queue.resumeTimeouts();
    }
    if (this.journal.size > 0) void this.connection.flush();
    const entries = { ...shared, connection: this.connection, memory };
    this.reader = new EntryReader(entries);
    this.writer = new EntryWriter(entries);
  }

  async #createClient(isLate: boolean): Promise<Connection> {
    try {
      const connection = await createDefaultClient(this.resolver as Resolver);
      if (isLate) connection.unref();
      this.client = connection.client;
      return connection;
    } catch (error) {
      this.#errors.reportNoClient(error as SwitchmasterError);
      throw error;
    }
  }

  async #release(): Promise<void> {
    const { client, resolver } = this.#options;
    this.#errors.close();
    if (this.journal.size > 0) this.#errors.reportAbandonedDeletes();
    if (!client) this.connection.queue.destroy();
    if (resolver !== this.resolver) await this.resolver?.close();
  }
}

function resolverClosedError(): SwitchmasterError {
  return new SwitchmasterError('CLOSED', 'The cache cannot connect, because its resolver has been closed.');
}
