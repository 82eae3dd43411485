import { isSwitchmasterError, SwitchmasterError, type Resolver } from '@switchmaster/core';
import type { ClientDriver } from '../client-driver.ts';
import { forwardEvents, type EventSink } from './events.ts';
import { ManagedClient } from './managed-client.ts';
import type { Factories } from './factories.ts';
import { withErrorContext, type ParsedOptions } from '../options.ts';
import type { RateLimitedLogger } from './rate-limited-logger.ts';
import { logEvents } from './log-events.ts';
import { messageOf, isLasting, untilReady } from './startup.ts';

/** The parts of the application that a connection uses. */
export interface ConnectionDeps {
  readonly factories: Factories;
  readonly log: RateLimitedLogger;
  readonly emit: EventSink['emit'];
}

/** The part of a connection that its providers use. */
export interface ClientSource {
  readonly name: string;
  /** The recipe of the connection's own client, if it has one. */
  readonly driver: ClientDriver | false;
  readonly resolver: Resolver;
  /**
   * A client for the application, once it is as ready as the option `startup` asks for. Clients of `forFeature()`
   * have a name.
   */
  client(driver: ClientDriver, resolver: Resolver, name?: string): Promise<object>;
  /** Waits for the master and the client, as the option `startup` says. */
  waitForStartup(resolver: Resolver): Promise<void>;
}

/** The resolver and the clients of one master name in an application. They end together. */
export class Connection implements ClientSource {
  readonly name: string;
  readonly #options: ParsedOptions;
  readonly #deps: ConnectionDeps;
  readonly #clients = new Set<ManagedClient>();
  #resolver: Resolver | undefined;
  #unsubscribe: (() => void)[] = [];
  #closing: Promise<void> | undefined;

  constructor(name: string, options: ParsedOptions, deps: ConnectionDeps) {
    this.name = name;
    this.#options = options;
    this.#deps = deps;
  }

  get driver(): ClientDriver | false {
    return this.#options.client;
  }

  /** Made on first use. So a test that overrides the token connects to nobody. */
  get resolver(): Resolver {
    this.#throwIfClosed();
    this.#resolver ??= this.#open();
    return this.#resolver;
  }

  async client(driver: ClientDriver, resolver: Resolver, name?: string): Promise<object> {
    this.#throwIfClosed();
    const { log, factories } = this.#deps;
    const label = name ?? this.name;
    const used = factories.client(driver, { connectionName: this.name, client: name });
    const client = new ManagedClient(used, resolver, (error) => {
      log.limited('warn', `client ${label}`, `client '${label}' (${driver.library}): ${messageOf(error)}`);
    });
    this.#clients.add(client);
    await this.waitForStartup(resolver, client);
    return client.instance;
  }

  async waitForStartup(resolver: Resolver, client?: ManagedClient): Promise<void> {
    const { startup, startupTimeoutMs } = this.#options;
    if (startup === 'background') return;
    try {
      await untilReady(resolver, client, startupTimeoutMs);
    } catch (error) {
      if (startup === 'require' || isLasting(error)) throw this.#startupError(error);
      if (!this.#closing) this.#deps.log.write('warn', `starts without Redis: ${messageOf(error)}`);
    }
  }

  /** Ends the resolver and the clients that were made here. A test's replacements stay open. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  /** Without a master, the resolver is closed when the time for the client's last answers is over. */
  async closeIfNoMaster(): Promise<void> {
    const signal = AbortSignal.timeout(this.#options.shutdownTimeoutMs);
    await this.#resolver?.master({ signal }).catch(() => this.close());
  }

  async #close(): Promise<void> {
    const { shutdownTimeoutMs } = this.#options;
    // From now on, lost connections are expected.
    for (const off of this.#unsubscribe) off();
    await Promise.all([...this.#clients].map((client) => client.close(shutdownTimeoutMs)));
    await this.#resolver?.close();
  }

  #open(): Resolver {
    const { factories, log, emit } = this.#deps;
    const resolver = withErrorContext(`SwitchmasterModule, connection '${this.name}'`, () =>
      factories.resolver(this.#options.resolver, this.name),
    );
    this.#unsubscribe = [logEvents(resolver, log), forwardEvents(resolver, this.name, emit)];
    return resolver;
  }

  /** The reason comes first, because people read the first words of a failed start. */
  #startupError(error: unknown): Error {
    const [code, cause] = isSwitchmasterError(error)
      ? [error.code, error.cause]
      : (['MASTER_UNREACHABLE', error] as const);
    const message = `${messageOf(error)} (SwitchmasterModule, connection '${this.name}', \`startup: '${this.#options.startup}'\`)`;
    return new SwitchmasterError(code, message, { cause });
  }

  #throwIfClosed(): void {
    if (this.#closing) throw new SwitchmasterError('CLOSED', `connection '${this.name}' was closed`);
  }
}
