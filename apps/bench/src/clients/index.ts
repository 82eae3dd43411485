import { cache, cacheDeletes, plainCache, sentinelCache } from './cache.ts';
import type { ClientSpec } from './types.ts';
import { ioredis, ioredisFactory, ioredisSentinel, plainIoredis, tuned as tunedIoredis } from './ioredis.ts';
import {
  nodeRedis,
  nodeRedisSentinel,
  plainNodeRedis,
  switchmasterSentinel,
  tuned as tunedNodeRedis,
} from './node-redis.ts';
import { startHaproxy, startOurProxy } from './proxies.ts';
import { glide, plainGlide } from './valkey-glide.ts';

const builtIn = 'built-in Sentinel support';
const builtInTuned = `${builtIn}, with short timeouts and retries`;
const promotion = { switchOn: 'promotion' } as const;
const replicas = { readReplicas: true };

/** All client configurations, in table order. */
export const clientSpecs: readonly ClientSpec[] = [
  ...comparedWith('plain-ioredis6', [
    ours('switchmaster-ioredis6', '@switchmaster/ioredis', ioredis('ioredis6')),
    peer('ioredis6', builtIn, ioredisSentinel('ioredis6')),
    peer('ioredis6-detector', '`failoverDetector`', ioredisSentinel('ioredis6', { failoverDetector: true })),
    peer('ioredis6-tuned', builtInTuned, ioredisSentinel('ioredis6', tunedIoredis)),
  ]),
  ...comparedWith('plain-node-redis6', [
    ours('switchmaster-node-redis6-sentinel', '`createSentinel()`', switchmasterSentinel),
    // `repeat` matches node-redis' built-in Sentinel client, which resends in-flight commands.
    ours('switchmaster-node-redis6', '@switchmaster/node-redis', nodeRedis({ repeat: true })),
    ours('switchmaster-node-redis6-default', '@switchmaster/node-redis without `repeat`', nodeRedis()),
    ours('switchmaster-node-redis6-replicas', '`readReplicas`', nodeRedis(replicas)),
    peer('node-redis6', builtIn, nodeRedisSentinel()),
    peer('node-redis6-tuned', builtInTuned, nodeRedisSentinel(tunedNodeRedis)),
  ]),
  ...comparedWith('plain-ioredis6', [
    {
      ...peer('haproxy', 'ioredis 6 behind HAProxy with a `role:master` check', plainIoredis('ioredis6')),
      startProxy: startHaproxy,
    },
    {
      ...ours('switchmaster-proxy', 'ioredis 6 behind @switchmaster/proxy', plainIoredis('ioredis6')),
      startProxy: startOurProxy,
    },
    ours('switchmaster-ioredis6-promotion', "switchOn: 'promotion'", ioredis('ioredis6', promotion)),
    ours('switchmaster-ioredis6-replicas', '`readReplicas`', ioredis('ioredis6', {}, replicas)),
    ours('switchmaster-ioredis6-minority', "onMinority: 'hold'", ioredis('ioredis6', { onMinority: 'hold' })),
    ours('switchmaster-ioredis6-durable', '`durable`', ioredis('ioredis6', {}, { durable: { replicas: 1 } })),
    ours('switchmaster-factory', 'plain ioredis behind `createClientFactory()`', ioredisFactory),
  ]),
  ...comparedWith('plain-node-redis6', [
    ours('switchmaster-node-redis6-durable', '`durable`', nodeRedis({ durable: { replicas: 1 } })),
  ]),
  ...comparedWith('plain-iovalkey', [
    ours('switchmaster-iovalkey', '@switchmaster/ioredis', ioredis('iovalkey')),
    peer('iovalkey', builtIn, ioredisSentinel('iovalkey')),
  ]),
  ours('switchmaster-ioredis5', '@switchmaster/ioredis', ioredis('ioredis5')),
  peer('ioredis5', builtIn, ioredisSentinel('ioredis5')),
  ...comparedWith('plain-valkey-glide', [
    ours('switchmaster-valkey-glide', '@switchmaster/valkey-glide', glide),
  ]),
  ...comparedWith('plain-keyv', [ours('switchmaster-cache-manager', '@switchmaster/cache-manager', cache)]),
  ours(
    'switchmaster-cache-deletes',
    'the cache store; a deleted entry that reappears counts as lost',
    cacheDeletes,
  ),
  peer('keyv-redis', `@keyv/redis with node-redis' ${builtIn}`, sentinelCache),
  plain('plain-ioredis6', plainIoredis('ioredis6')),
  plain('plain-iovalkey', plainIoredis('iovalkey')),
  plain('plain-node-redis6', plainNodeRedis),
  plain('plain-valkey-glide', plainGlide),
  plain('plain-keyv', plainCache),
];

function comparedWith(plainName: string, all: readonly ClientSpec[]): ClientSpec[] {
  return all.map((spec) => ({ ...spec, baseline: plainName }));
}

function plain(name: string, connect: ClientSpec['connect']): ClientSpec {
  return { name, description: 'one node, no Sentinel', kind: 'plain', connect };
}

function ours(name: string, description: string, connect: ClientSpec['connect']): ClientSpec {
  return { name, description, kind: 'ours', connect };
}

function peer(name: string, description: string, connect: ClientSpec['connect']): ClientSpec {
  return { name, description, kind: 'peer', connect };
}

/** @throws If the name is unknown. */
export function clientSpec(name: string): ClientSpec {
  const found = clientSpecs.find((spec) => spec.name === name);
  if (found) return found;
  throw new Error(
    `Unknown client '${name}'. Expected one of ${clientSpecs.map((spec) => spec.name).join(', ')}.`,
  );
}
