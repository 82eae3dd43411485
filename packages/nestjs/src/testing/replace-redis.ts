import { ModuleRef, ModulesContainer } from '@nestjs/core';
import {
  check,
  createResolver,
  SwitchmasterError,
  type NodeAddress,
  type ServerOptions,
} from '@switchmaster/core';
import type { ClientDriver } from '../client-driver.ts';
import { Connections } from '../connection/connections.ts';
import type { Factories } from '../connection/factories.ts';
import { connectionsToken, type RedisReference } from '../tokens.ts';
import { FakeResolver, unresolvableHost } from './fake-resolver.ts';
import { guardMock } from './guard-mock.ts';

type ClientFactory = (redis: RedisReference) => object;

/** The replacement for an application's Redis: either `client` or `master`. */
export type Replacement =
  | {
      /** The object to inject for each client, or a function that makes it. */
      readonly client: object | ClientFactory;
    }
  | {
      /**
       * A Redis without sentinels, which the application's own clients connect to: a URL such as
       * `'redis://:password@localhost:6379'`, or an address, where the password is that of the option `node`.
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
 * Replaces the Redis of all connections of an application, further clients included, however many there are. With
 * `client`, each resolver is a {@link FakeResolver}. `compile()` rejects if there was nothing to replace, so that no test
 * writes to a real Redis.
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
  check.knownKeys(replacement, 'replaceRedis()', ['client', 'master']);
  const factories =
    'master' in replacement ? singleServerFactories(replacement.master) : mockFactories(replacement.client);
  let isReplaced = false;
  builder.overrideProvider(connectionsToken).useFactory({
    factory: (moduleRef, modules) => {
      isReplaced = true;
      return new Connections(moduleRef, modules, factories);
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
  'replaceRedis() has replaced nothing: expected a module that imports SwitchmasterModule.forRoot() or forRootAsync()';

function singleServerFactories(master: NodeAddress | string): Factories {
  return {
    resolver: ({ name, node }, connectionName) =>
      createResolver({
        name: name ?? connectionName,
        ...(typeof master === 'string' ? { url: master } : { nodes: [master], node: passwordOf(node) }),
      }),
    client: (driver) => driver,
  };
}

/** Neither TLS nor `credentials()`, which may ask a service of the deployment. */
function passwordOf({ username, password }: ServerOptions = {}): ServerOptions | undefined {
  return password === undefined ? undefined : { username, password };
}

function mockFactories(client: object | ClientFactory): Factories {
  const create = typeof client === 'function' ? (client as ClientFactory) : () => client;
  return {
    resolver: ({ name }, connectionName) =>
      new FakeResolver({ name: name ?? connectionName, master: { host: unresolvableHost, port: 6379 } }),
    client: (_, redis) => mockDriver(() => guardMock(create(redis))),
  };
}

/** The client belongs to the test, so it is neither connected nor closed here. */
function mockDriver(create: () => object): ClientDriver {
  return {
    library: 'a test',
    create,
    connect: async () => {},
    onError: () => {},
    close: async () => {},
    destroy: () => {},
  };
}
