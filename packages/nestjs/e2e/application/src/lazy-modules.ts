// Checks lazy modules and provider scopes, which each Nest major implements differently.

import 'reflect-metadata';
import { strict as assert } from 'node:assert';
import { Scope, type DynamicModule, type ModuleMetadata } from '@nestjs/common';
import { LazyModuleLoader, NestFactory } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import type { NodeAddress } from '@switchmaster/core';
import { getRedisToken, SwitchmasterModule } from '@switchmaster/nestjs';
import { ioredis } from '@switchmaster/nestjs/ioredis';
import { replaceRedis } from '@switchmaster/nestjs/testing';
import type { Redis } from 'ioredis';

const sentinels = JSON.parse(process.argv[2] ?? '[]') as NodeAddress[];
const clients: Redis[] = [];
const options = {
  name: 'mymaster',
  sentinels,
  client: ioredis(),
  onClientCreated: (client: object) => void clients.push(client as Redis),
};

function moduleOf(imports: NonNullable<ModuleMetadata['imports']>, token?: string): DynamicModule {
  const providers = token
    ? [{ provide: 'client', inject: [token], useFactory: (client: unknown) => client }]
    : [];
  return { module: class OwnModule extends Object {}, imports, providers };
}

async function expectClosed(eager: DynamicModule[], lazy: DynamicModule, count: number): Promise<void> {
  const app = await NestFactory.createApplicationContext(moduleOf(eager), { logger: false });
  await app.get(LazyModuleLoader).load(() => moduleOf([lazy]));
  await app.close();
  assert.deepEqual(
    clients.splice(0).map(({ status }) => status),
    Array<string>(count).fill('end'),
  );
}

const checks: Record<string, () => Promise<void>> = {
  'a lazy forRoot() is closed': () => expectClosed([], SwitchmasterModule.forRoot(options), 1),
  'all clients are closed after a lazy forFeature()': () =>
    expectClosed(
      [SwitchmasterModule.forRoot(options)],
      SwitchmasterModule.forFeature({ lazy: ioredis() }),
      2,
    ),
  'clients with one name keep their own options': async () => {
    const features = ['a:', 'b:'].map((keyPrefix) =>
      moduleOf([SwitchmasterModule.forFeature({ own: ioredis({ keyPrefix }) })]),
    );
    const root = moduleOf([SwitchmasterModule.forRoot(options), ...features]);
    await (await NestFactory.createApplicationContext(root, { logger: false })).close();
    assert.deepEqual(
      new Set(clients.splice(0).map((client) => client.options.keyPrefix)),
      new Set(['', 'a:', 'b:']),
    );
  },
  'replaceRedis() replaces a lazy forRoot()': async () => {
    const mock = {};
    const builder = Test.createTestingModule({ imports: [SwitchmasterModule.forRoot(options)] });
    const app = await (await replaceRedis(builder, { client: mock }).compile()).init();
    const root = SwitchmasterModule.forRoot({ ...options, connectionName: 'lazy' });
    const lazy = await app
      .get(LazyModuleLoader)
      .load(() => moduleOf([root], getRedisToken('lazy')), { logger: false });
    const client: unknown = lazy.get('client');
    await app.close();
    assert.ok(client === mock, 'the lazy module got a real client');
  },
  'request-scoped options are refused': async () => {
    const tenant = { provide: 'tenant', scope: Scope.REQUEST, useFactory: () => 'a' };
    const imports = [{ ...moduleOf([]), providers: [tenant], exports: ['tenant'] }];
    const root = SwitchmasterModule.forRootAsync({ imports, inject: ['tenant'], useFactory: () => options });
    const started = NestFactory.createApplicationContext(moduleOf([root]), {
      logger: false,
      abortOnError: false,
    });
    await assert.rejects(started, /request-scoped/);
  },
};

async function main(): Promise<void> {
  for (const [name, check] of Object.entries(checks)) {
    await check().catch((cause: unknown) => {
      throw new Error(`Expected: ${name}`, { cause });
    });
  }
}

void main();
