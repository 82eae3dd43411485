import { Module, type DynamicModule } from '@nestjs/common';
import type { Resolver } from '@switchmaster/core';
import type { ClientSource } from '../connection/named-connection.ts';
import { SwitchmasterCoreModule } from '../module/switchmaster-core.module.ts';
import { getConnectionToken, getRedisToken, getResolverToken } from '../tokens.ts';
import { FakeResolver } from './fake-resolver.ts';
import { guardMock } from './guard-mock.ts';

/** The mocks that {@link SwitchmasterTestingModule} provides. */
export interface SwitchmasterTestingOptions {
  /** The mock for `@InjectRedis()`. */
  readonly client?: object | undefined;
  /** The mocks for the clients of `forFeature()`, by name. */
  readonly clients?: Readonly<Record<string, object>> | undefined;
  /** The resolver for `@InjectResolver()`. Default: a {@link FakeResolver}. */
  readonly resolver?: Resolver | undefined;
  /** The connection to replace. Default: `'default'`. */
  readonly connectionName?: string | undefined;
}

/**
 * Replaces `SwitchmasterModule.forRoot()` in tests. It provides mocks under the same tokens.
 *
 * @example
 * const module = await Test.createTestingModule({
 *   imports: [SwitchmasterTestingModule.forRoot({ client: { get: async () => 'a value' } }), CatsModule],
 * }).compile();
 * await module.get<FakeResolver>(getResolverToken()).failover();
 */
// oxlint-disable-next-line typescript/no-extraneous-class -- a Nest module is a class
export class SwitchmasterTestingModule {
  static forRoot(options: SwitchmasterTestingOptions = {}): DynamicModule {
    const { client = {}, clients = {}, resolver = new FakeResolver(), connectionName } = options;
    const providers = [
      { provide: getConnectionToken(connectionName), useValue: mockSource(resolver, clients) },
      { provide: getResolverToken(connectionName), useValue: resolver },
      { provide: getRedisToken(connectionName), useValue: guardMock(client) },
    ];
    return {
      module: SwitchmasterTestingModule,
      global: true,
      imports: [SwitchmasterCoreModule],
      providers,
      exports: providers.map(({ provide }) => provide),
    };
  }
}
Module({})(SwitchmasterTestingModule);

function mockSource(resolver: Resolver, clients: Readonly<Record<string, object>>): ClientSource {
  return {
    name: resolver.name,
    driver: false,
    resolver,
    waitForStartup: async () => {},
    client: async (_driver, _resolver, name = '') => {
      const fake = clients[name];
      if (!fake)
        throw new Error(
          `There is no mock for the client '${name}'. Set \`clients.${name}\` in SwitchmasterTestingModule.forRoot().`,
        );
      return guardMock(fake);
    },
  };
}
