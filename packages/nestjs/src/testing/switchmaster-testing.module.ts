import { Module, type DynamicModule } from '@nestjs/common';
import type { Resolver } from '@switchmaster/core';
import type { ClientSource } from '../connection/connection.ts';
import { SwitchmasterCoreModule } from '../module/switchmaster-core.module.ts';
import { getConnectionToken, getRedisToken, getResolverToken } from '../tokens.ts';
import { FakeResolver } from './fake-resolver.ts';
import { guardMock } from './guard-mock.ts';

export interface SwitchmasterTestingOptions {
  /** What {@link InjectRedis} injects. */
  readonly client?: object | undefined;
  /** The replacements for the clients of `forFeature()`, by name. */
  readonly clients?: Readonly<Record<string, object>> | undefined;
  /** What {@link InjectResolver} injects. Default: a {@link FakeResolver}. */
  readonly resolver?: Resolver | undefined;
  /** Default: `'default'`. */
  readonly connectionName?: string | undefined;
}

/**
 * Stands in for `SwitchmasterModule.forRoot()` in tests: the same tokens, with fakes behind them.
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
      if (!fake) throw new Error(`SwitchmasterTestingModule.forRoot() has no \`clients.${name}\` to inject`);
      return guardMock(fake);
    },
  };
}
