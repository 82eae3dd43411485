import 'reflect-metadata';
import type { DynamicModule, LoggerService, ModuleMetadata } from '@nestjs/common';
import { Test, type TestingModule, type TestingModuleBuilder } from '@nestjs/testing';
import type { ClientDriver } from '../src/index.ts';

/** Collects the module's log lines. */
export class LogCollector implements LoggerService {
  readonly all: string[] = [];
  log = (...line: unknown[]): void => this.#add('log', line);
  warn = (...line: unknown[]): void => this.#add('warn', line);
  error = (...line: unknown[]): void => this.#add('error', line);

  #add(level: string, line: unknown[]): void {
    const context = String(line.at(-1));
    if (context.startsWith('Switchmaster')) this.all.push(`${level} ${String(line[0])}`);
  }
}

export interface Application extends AsyncDisposable {
  readonly app: TestingModule;
  readonly lines: string[];
}

/** Starts an application. Use it with `await using`. */
export async function start(
  imports: NonNullable<ModuleMetadata['imports']>,
  options: {
    providers?: ModuleMetadata['providers'];
    override?: (builder: TestingModuleBuilder) => void;
  } = {},
): Promise<Application> {
  const logger = new LogCollector();
  const builder = Test.createTestingModule({ imports, providers: options.providers ?? [] }).setLogger(logger);
  options.override?.(builder);
  const app = await builder.compile();
  await app.init();
  return { app, lines: logger.all, [Symbol.asyncDispose]: () => app.close() };
}

/** Creates an application module. */
export function moduleOf(metadata: ModuleMetadata): DynamicModule {
  return { module: class OwnModule extends Object {}, ...metadata };
}

/** A client that does nothing, for tests that need no Redis commands. */
export class InertClient {
  isClosed = false;
}

export function inert(overrides: Partial<ClientDriver<InertClient>> = {}): ClientDriver<InertClient> {
  return {
    library: 'none',
    create: () => new InertClient(),
    connect: async () => {},
    onError: () => {},
    close: async (client) => {
      client.isClosed = true;
    },
    destroy: () => {},
    ...overrides,
  };
}
