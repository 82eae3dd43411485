import {
  Logger,
  type BeforeApplicationShutdown,
  type InjectionToken,
  type OnApplicationShutdown,
} from '@nestjs/common';
import type { ModuleRef, ModulesContainer } from '@nestjs/core';
import { SwitchmasterError } from '@switchmaster/core';
import { validate } from '@switchmaster/core/internal';
import { Connection } from './connection.ts';
import type { EventSink } from './events.ts';
import {
  checkName,
  parseOptions,
  withErrorContext,
  type ParsedOptions,
  type SwitchmasterConnectionOptions,
} from '../options.ts';
import { defaultFactories, type Factories } from './factories.ts';
import { RateLimitedLogger } from './rate-limited-logger.ts';
import { defaultConnectionName, getConnectionToken } from '../tokens.ts';

/** The connections of one application. Each application has its own. */
export class Connections implements BeforeApplicationShutdown, OnApplicationShutdown {
  readonly #moduleRef: ModuleRef;
  readonly #modules: ModulesContainer;
  readonly #factories: Factories;
  readonly #connections: Connection[] = [];
  #isClosed = false;

  constructor(moduleRef: ModuleRef, modules: ModulesContainer, factories: Factories = defaultFactories) {
    this.#moduleRef = moduleRef;
    this.#modules = modules;
    this.#factories = factories;
  }

  add(name: string, options: SwitchmasterConnectionOptions): Connection {
    const where = `SwitchmasterModule, connection ${validate.show(name)}`;
    // If one connection fails, Nest still makes the others.
    if (this.#isClosed) throw new SwitchmasterError('CLOSED', `${where}: the application is closed`);
    const parsed = withErrorContext(where, () => {
      checkName(name, 'connectionName');
      return parseOptions(options);
    });
    if (this.#isTaken(name)) {
      const message = `${where}: \`connectionName\`: expected another name for each forRoot() or forRootAsync(), got '${name}' twice`;
      throw new SwitchmasterError('INVALID_OPTION', message);
    }
    const log = new RateLimitedLogger(parsed.logger ? logger(name) : undefined);
    const connection = new Connection(name, parsed, {
      factories: this.#factories,
      log,
      emit: this.#emitter(parsed, log),
    });
    this.#connections.push(connection);
    return connection;
  }

  /** Part of the application's start: if the start fails, our connections end with it. */
  async closeOnFailure<T>(work: () => T | Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      await this.onApplicationShutdown();
      throw error;
    }
  }

  /** Our hook runs last, and the hooks of others may wait for answers that never come, as BullMQ's does. */
  beforeApplicationShutdown(): void {
    for (const connection of this.#connections) void connection.closeIfNoMaster();
  }

  /** The last step of an application's end: open requests and the hooks of others still need their client. */
  async onApplicationShutdown(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(this.#connections.map((connection) => connection.close()));
  }

  /** Registered by another module, even one of another copy of this package. */
  #isTaken(name: string): boolean {
    const token = getConnectionToken(name);
    return [...this.#modules.values()].filter(({ providers }) => providers.has(token)).length > 1;
  }

  #emitter({ events }: ParsedOptions, log: RateLimitedLogger): EventSink['emit'] {
    if (events === undefined) return () => {};
    return (name, payload) => {
      try {
        this.#sink(events).emit(name, payload);
      } catch (error) {
        log.limited('error', 'events', `\`events\`: ${name} could not be emitted: ${String(error)}`);
      }
    };
  }

  /** Looked up by its token only now, since its provider may be made after us. */
  #sink(events: EventSink | InjectionToken<EventSink>): EventSink {
    if (typeof events === 'object' && 'emit' in events) return events;
    return this.#moduleRef.get<EventSink>(events, { strict: false });
  }
}

function logger(connectionName: string): Logger {
  return new Logger(
    connectionName === defaultConnectionName ? 'Switchmaster' : `Switchmaster:${connectionName}`,
  );
}
