import { setImmediate as nextIteration } from 'node:timers/promises';
import type { DynamicModule, INestApplicationContext, InjectionToken } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import {
  getRedisToken,
  SwitchmasterModule,
  type ClientDriver,
  type SwitchmasterOptions,
} from '../src/index.ts';
import { SwitchmasterTestingModule } from '../src/testing/index.ts';
import { inert, moduleOf, start } from './applications.ts';

vi.resetModules();
const copy = await import('../src/index.ts');

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
});
afterAll(() => cluster.stop());

type Step = 'hook' | 'close';
/** Creates a module that adds one step at shutdown, unless it only provides mocks. */
type Import = (steps: Step[]) => DynamicModule;

function driver(steps: Step[]): ClientDriver {
  return inert({ close: async () => void steps.push('close') });
}

function connection(steps: Step[], connectionName?: string, module = SwitchmasterModule): DynamicModule {
  return module.forRoot({ ...options(steps), connectionName });
}

function options(steps: Step[]): SwitchmasterOptions {
  const { name, sentinels } = cluster;
  // After this timeout, a connection without a master would close early.
  return { name, sentinels, client: driver(steps), logger: false, shutdownTimeoutMs: 60_000 };
}

function withHook(steps: Step[], inject: InjectionToken[] = []): DynamicModule {
  const onApplicationShutdown = async (): Promise<void> => {
    await nextIteration();
    steps.push('hook');
  };
  const provider = { provide: 'hook', inject, useFactory: () => ({ onApplicationShutdown }) };
  return moduleOf({ providers: [provider], exports: ['hook'] });
}

const modules = {
  root: (steps) => connection(steps),
  secondRoot: (steps) => connection(steps, 'second'),
  copiedRoot: (steps) => connection(steps, 'copy', copy.SwitchmasterModule),
  localRoot: (steps) => SwitchmasterModule.forRoot({ ...options(steps), isGlobal: false }),
  asyncRoot: (steps) =>
    SwitchmasterModule.forRootAsync({ inject: ['hook'], useFactory: () => options(steps) }),
  feature: (steps) => SwitchmasterModule.forFeature({ jobs: driver(steps) }),
  mocks: () => SwitchmasterTestingModule.forRoot({ connectionName: 'mocks' }),
  local: (steps) => withHook(steps),
  nested: (steps) => [1, 2, 3, 4].reduce((inner) => moduleOf({ imports: [inner] }), withHook(steps)),
  global: (steps) => ({ ...withHook(steps), global: true }),
  globalWithClient: (steps) => ({ ...withHook(steps, [getRedisToken()]), global: true }),
  dependencyOfGlobal: (steps) => ({
    ...moduleOf({
      imports: [withHook(steps)],
      providers: [{ provide: 'user', inject: ['hook'], useFactory: () => ({}) }],
    }),
    global: true,
  }),
} satisfies Record<string, Import>;

const table: [imports: (keyof typeof modules)[], expected: string][] = [
  [['root', 'local', 'nested'], 'hook, hook, close'],
  [['root', 'global', 'globalWithClient'], 'hook, hook, close'],
  [['root', 'dependencyOfGlobal'], 'hook, close'],
  [['localRoot', 'global'], 'hook, close'],
  [['asyncRoot', 'global'], 'hook, close'],
  [['root', 'mocks', 'global'], 'hook, close'],
  [['root', 'feature', 'global'], 'hook, close, close'],
  [['root', 'secondRoot', 'global'], 'hook, close, close'],
  [['root', 'copiedRoot', 'global'], 'hook, close, close'],
];

function permutations<Item>(items: Item[]): Item[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first, index) =>
    permutations(items.toSpliced(index, 1)).map((rest) => [first, ...rest]),
  );
}

describe.each<[string, (imports: DynamicModule[]) => Promise<INestApplicationContext>]>([
  [
    'an application',
    (imports) =>
      NestFactory.createApplicationContext(moduleOf({ imports }), { logger: false, abortOnError: false }),
  ],
  ['a testing module', async (imports) => (await start(imports)).app],
])('in %s, clients close after all other hooks', (_, create) => {
  const rows = table.flatMap(([names, expected]) =>
    permutations(names).map((order) => [order, expected] as const),
  );

  test.each(rows)('with the imports %j', async (order, expected) => {
    const steps: Step[] = [];
    const app = await create(order.map((name) => modules[name](steps)));
    await app.close();
    expect(steps.join(', ')).toBe(expected);
  });
});
