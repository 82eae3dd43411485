import { expect, test } from 'vitest';
import type { ClientDriver } from './client-driver.ts';
import { ioredis } from './ioredis/index.ts';
import { SwitchmasterModule } from './module/switchmaster.module.ts';
import { nodeRedis, nodeRedisPool } from './node-redis/index.ts';
import { parseOptions } from './options.ts';

test.each<[string, string, ClientDriver | false]>([
  ['database', 'ioredis({ db })', ioredis()],
  ['db', 'nodeRedis({ database })', nodeRedis()],
  ['databaseId', 'nodeRedis({ database })`, or the same with nodeRedisPool()', nodeRedisPool()],
  ['lazyConnect', 'the node-redis adapter uses no such option', nodeRedis()],
  ['database', 'to the driver in `client`', false],
  ['db', 'configure the custom client in its driver', { ...ioredis(), library: 'custom' }],
])('the advice for `%s` depends on the driver: %s', (name, advice, client) => {
  expect(() => parseOptions({ name: 'mymaster', sentinels: [], client, [name]: 1 })).toThrow(advice);
});

test.each(['durable', 'readReplicas', 'db', 'tls', 'node'])('`%s` beside useFactory is refused', (name) => {
  const useFactory = (): never => expect.unreachable();
  expect(() => SwitchmasterModule.forRootAsync({ useFactory, [name]: 1 })).toThrow(
    `\`${name}\` beside the factory`,
  );
  expect(SwitchmasterModule.forRootAsync({ useFactory, [name]: false }).module).toBe(SwitchmasterModule);
});
