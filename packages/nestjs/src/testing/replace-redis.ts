import { ModuleRef, ModulesContainer } from '@nestjs/core';
import { createResolver, SwitchmasterError, type NodeAddress, type ServerOptions } from '@switchmaster/core';
import { validate } from '@switchmaster/core/internal';
import type { ClientDriver } from '../client-driver.ts';
import { replaceConnections } from '../connection/application-connections.ts';
import type { Factories } from '../connection/named-connection.ts';
import { connectionsToken, type RedisReference } from '../tokens.ts';
import { FakeResolver, unresolvableHost } from './fake-resolver.ts';
import { guardMock } from './guard-mock.ts';

type ClientFactory = (redis: RedisReference) => object;

/** The replacement for an application's Redis: either `client` or `master`. */
export type Replacement =
  | {
      /** The mock to inject for every client, or a function that creates one per client. */
      readonly client: object | ClientFactory;
    }
  | {
      /**
       * A standalone Redis server for the application's real clients: a URL such as
       * `'redis://:password@localhost:6379'`, or an address, in which case the application's own password is used.
       */
      readonly master: NodeAddress | string;
    };

/** The members that `replaceRedis()` uses of the builder from `Test.createTestingModule()`. */
interface Builder {
  overrideProvider(token: unknown): {
    useFactory(options: {
      factory: (moduleRef: ModuleRef, modules: ModulesContainer) => object;
      inject: unknown[];
    }): unknown;
  };
  compile(...args: never[]): Promise<{ close(): Promise<void> }>;
}

/**
 * Replaces every connection of an application, including the clients of `forFeature()`. With `client`, each resolver is
 * a {@link FakeResolver} and no sockets are opened. `compile()` rejects if there was nothing to replace, so that a test
 * cannot write to a real Redis by accident.
 *
 * @example
 * const builder = Test.createTestingModule({ imports: [AppModule] });
 * const module = await replaceRedis(builder, { client: { get: async () => 'a value' } }).compile();
 *
 * @example
 * replaceRedis(builder, { master: { host: 'localhost', port: 6379 } });
 */
export function replaceRedis<TestBuilder extends Builder>(
  builder: TestBuilder,
  replacement: Replacement,
): TestBuilder {
  validate.knownKeys(replacement, 'replaceRedis()', ['client', 'master']);
  const factories =
    'master' in replacement ? singleServerFactories(replacement.master) : mockFactories(replacement.client);
  let isReplaced = false;
  builder.overrideProvider(connectionsToken).useFactory({
    factory: (moduleRef, modules) => {
      isReplaced = true;
      return replaceConnections(moduleRef, modules, factories);
    },
    inject: [ModuleRef, ModulesContainer],
  });
  const compile = builder.compile.bind(builder);
  builder.compile = async (...args) => {
    const module = await compile(...args);
    if (isReplaced) return module;
    await module.close();
    throw new SwitchmasterError('INVALID_OPTION', nothingReplaced);
  };
  return builder;
}

const nothingReplaced =
  'replaceRedis() found nothing to replace. The module under test must import SwitchmasterModule.forRoot() or forRootAsync().';

function singleServerFactories(master: NodeAddress | string): Factories {
  return {
    resolver: ({ resolver: { name, node, singleNode }, client }, connectionName) =>
      createResolver({
        name: name ?? connectionName,
        singleNode,
        ...(typeof master === 'string'
          ? { url: master }
          : {
              nodes: [master],
              node: passwordOf(node) ?? passwordOf(client ? client.nodeOptions : undefined),
            }),
      }),
    client: (driver) => driver,
  };
}

/** Leaves out TLS and `credentials()`, which may call a production service. */
function passwordOf({ username, password }: ServerOptions = {}): ServerOptions | undefined {
  return password ? { username, password } : undefined;
}

function mockFactories(client: object | ClientFactory): Factories {
  const create = typeof client === 'function' ? (client as ClientFactory) : () => client;
  return {
    resolver: ({ resolver: { name } }, connectionName) =>
      new FakeResolver({ name: name ?? connectionName, master: { host: unresolvableHost, port: 6379 } }),
    createsMocks: true,
    client: (_, redis) => mockDriver(() => guardMock(create(redis))),
  };
}

/** The test owns the mock, so it is neither connected nor closed here. */
function mockDriver(create: () => object): ClientDriver {
  return {
    library: 'mock',
    create,
    connect: async () => {},
    onError: () => {},
    close: async () => {},
    destroy: () => {},
  };
}
