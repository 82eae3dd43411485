// Checks that no shutdown hook hangs without Redis. Each Nest major calls the hooks in a different order.

import 'reflect-metadata';
import { strict as assert } from 'node:assert';
import { setTimeout } from 'node:timers/promises';
import type { DynamicModule, ModuleMetadata } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { NodeAddress } from '@switchmaster/core';
import { getRedisToken, SwitchmasterModule } from '@switchmaster/nestjs';
import { ioredis } from '@switchmaster/nestjs/ioredis';
import type { Redis } from 'ioredis';

const sentinels = JSON.parse(process.argv[2] ?? '[]') as NodeAddress[];
const client = ioredis({ maxRetriesPerRequest: null });

function moduleOf(metadata: ModuleMetadata): DynamicModule {
  return { module: class OwnModule extends Object {}, ...metadata };
}

async function check(hook: string, place: string): Promise<void> {
  let reply = 'no reply';
  const useFactory = (redis: Redis): object => ({
    [hook]: async () => (reply = await redis.ping().catch(String)),
  });
  const options = { client, startup: 'background', shutdownTimeoutMs: 100 } as const;
  const imports = [SwitchmasterModule.forRoot({ name: 'mymaster', sentinels, ...options })];
  const providers = [{ provide: 'hook', inject: [getRedisToken()], useFactory }];
  const module = { ...moduleOf({ imports, providers }), global: place.startsWith('global') };
  const root = place.endsWith('root') ? module : moduleOf({ imports: [module] });
  const app = await NestFactory.createApplicationContext(root, { logger: false });
  await Promise.race([app.close(), setTimeout(10_000, undefined, { ref: false })]);
  assert.equal(reply, 'Error: Connection is closed.', `${hook} of the ${place} module got ${reply}`);
}

async function main(): Promise<void> {
  for (const hook of ['onModuleDestroy', 'beforeApplicationShutdown', 'onApplicationShutdown'])
    for (const place of ['root', 'feature', 'global root', 'global feature']) await check(hook, place);
}

void main();
