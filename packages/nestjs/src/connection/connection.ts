import { isSwitchmasterError, SwitchmasterError, type Resolver } from '@switchmaster/core';
import type { ClientRecipe } from '../client-recipe.ts';
import { passOn, type EventSink } from './events.ts';
import { ManagedClient } from './managed-client.ts';
import type { Makers } from './makers.ts';
import { explain, type CheckedOptions } from '../options.ts';
import type { RateLimitedLogger } from './rate-limited-logger.ts';
import { report } from './report.ts';
import { describe, isLasting, untilReady } from './startup.ts';

/** The parts of the application that a connection uses. */
export interface Surroundings {
  readonly makers: Makers;
  readonly log: RateLimitedLogger;
  readonly emit: EventSink['emit'];
}

/** The part of a connection that its providers use. */
export interface ClientSource {
  readonly name: string;
  /** The recipe of the connection's own client, if it has one. */
  readonly recipe: ClientRecipe | false;
  readonly resolver: Resolver;
  /**
   * A client for the application, once it is as ready as the option `startup` asks for. Clients of `forFeature()`
   * have a name.
   */
  client(recipe: ClientRecipe, resolver: Resolver, name?: string): Promise<object>;
  /** Waits for the master and the client, as the option `startup` says. */
  started(resolver: Resolver): Promise<void>;
}

/** The resolver and the clients of one master name in an application. They end together. */
export class Connection implements ClientSource {
  readonly name: string;
  readonly #options: CheckedOptions;
  readonly #surroundings: Surroundings;
  readonly #clients = new Set<ManagedClient>();
  #resolver: Resolver | undefined;
  #unlisten: (() => void)[] = [];
  #closing: Promise<void> | undefined;

  constructor(name: string, options: CheckedOptions, surroundings: Surroundings) {
    this.name = name;
    this.#options = options;
    this.#surroundings = surroundings;
  }

  get recipe(): ClientRecipe | false {
    return this.#options.client;
  }

  /** Made on first use. So a test that overrides the token connects to nobody. */
  get resolver(): Resolver {
    this.#throwIfClosed();
    this.#resolver ??= this.#open();
    return this.#resolver;
  }

  async client(recipe: ClientRecipe, resolver: Resolver, name?: string): Promise<object> {
    this.#throwIfClosed();
    const { log, makers } = this.#surroundings;
    const label = name ?? this.name;
    const used = makers.client(recipe, { connectionName: this.name, client: name });
    const client = new ManagedClient(used, resolver, (error) => {
      log.limited('warn', `client ${label}`, `client '${label}' (${recipe.library}): ${describe(error)}`);
    });
    this.#clients.add(client);
    await this.started(resolver, client);
    return client.instance;
  }

  async started(resolver: Resolver, client?: ManagedClient): Promise<void> {
    const { startup, startupTimeoutMs } = this.#options;
    if (startup === 'background') return;
    try {
      await untilReady(resolver, client, startupTimeoutMs);
    } catch (error) {
      if (startup === 'require' || isLasting(error)) throw this.#notStarted(error);
      if (!this.#closing) this.#surroundings.log.write('warn', `starts without Redis: ${describe(error)}`);
    }
  }

  /** Ends the resolver and the clients that were made here. A test's replacements stay open. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  /** Without a master, the resolver is closed when the time for the client's last answers is over. */
  async closeWithoutMaster(): Promise<void> {
    const signal = AbortSignal.timeout(this.#options.shutdownTimeoutMs);
    await this.#resolver?.master({ signal }).catch(() => this.close());
  }

  async #close(): Promise<void> {
    const { shutdownTimeoutMs } = this.#options;
    // From now on, lost connections are expected.
    for (const off of this.#unlisten) off();
    await Promise.all([...this.#clients].map((client) => client.close(shutdownTimeoutMs)));
    await this.#resolver?.close();
  }

  #open(): Resolver {
    const { makers, log, emit } = this.#surroundings;
    const resolver = explain(`SwitchmasterModule, connection '${this.name}'`, () =>
      makers.resolver(this.#options.resolver, this.name),
    );
    this.#unlisten = [report(resolver, log), passOn(resolver, this.name, emit)];
    return resolver;
  }

  /** The reason comes first, because people read the first words of a failed start. */
  #notStarted(error: unknown): Error {
    const [code, cause] = isSwitchmasterError(error)
      ? [error.code, error.cause]
      : (['MASTER_UNREACHABLE', error] as const);
    const message = `${describe(error)} (SwitchmasterModule, connection '${this.name}', \`startup: '${this.#options.startup}'\`)`;
    return new SwitchmasterError(code, message, { cause });
  }

  #throwIfClosed(): void {
    if (this.#closing) throw new SwitchmasterError('CLOSED', `connection '${this.name}' was closed`);
  }
}
