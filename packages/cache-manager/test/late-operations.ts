// Repeats an operation on an unref'd timer after shutdown. The process must exit by itself.
import { setTimeout as sleep } from 'node:timers/promises';
import { createResolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createStore } from '../src/index.ts';

const [sentinels = '', operation, owner] = process.argv.slice(2);
const deployment = { name: 'mymaster', sentinels };
const resolver = createResolver(deployment);
const client = owner === 'application' ? createRedis(resolver) : undefined;
const keyv = createStore(client ? { client, resolver } : { resolver: deployment });
await client?.ping();
await keyv.disconnect();
client?.disconnect();
await resolver.close();

setInterval(() => void (operation === 'get' ? keyv.get('flag') : keyv.delete('flag')), 100).unref();
await sleep(700);
