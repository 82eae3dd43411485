import type { Resolver } from '@switchmaster/core';
import type { Cluster } from '@switchmaster/testing';
import { openIoredisSentinel } from '../lanes/ioredis-sentinel.ts';
import { openIoredis } from '../lanes/ioredis.ts';
import type { LaneInfo, WriteClient } from '../lanes/lane.ts';
import { openNodeRedisSentinel } from '../lanes/node-redis-sentinel.ts';
import { openNodeRedis } from '../lanes/node-redis.ts';
import type { LaneName } from '../page/messages.ts';
import { cacheWorkload } from './cache-workload.ts';
import type { Workload } from './workload.ts';
import { writeWorkload } from './write-workload.ts';

export interface LaneDependencies {
  readonly resolver: Resolver;
  readonly injected: WriteClient;
  readonly cluster: Cluster;
  /** The URL of the application itself. */
  readonly baseUrl: () => string;
}

/** All lanes, in display order. */
export function createLanes({
  resolver,
  injected,
  cluster,
  baseUrl,
}: LaneDependencies): [LaneInfo, Workload][] {
  const { name } = cluster;
  const sentinels = (): { host: string; port: number }[] =>
    cluster.sentinels.map((sentinel) => ({ ...sentinel }));
  return [
    [
      ours('ioredis', '@switchmaster/ioredis', 'An ioredis client from createRedis(resolver).'),
      writeWorkload('ioredis', () => openIoredis(resolver)),
    ],
    [
      ours('node-redis', '@switchmaster/node-redis', 'A node-redis client from createClient(resolver).'),
      writeWorkload('node-redis', () => openNodeRedis(resolver)),
    ],
    [
      ours('valkey-glide', '@switchmaster/valkey-glide', 'A GLIDE client from createGlideClient(resolver).'),
      // Imported on demand: GLIDE has no binary for some platforms, and the other lanes should still run
      // there.
      writeWorkload('valkey-glide', async () => {
        // On load, GLIDE generates a diagnostic report, whose reverse DNS lookups for open sockets take
        // seconds.
        Object.assign(process.report, { excludeNetwork: true });
        return await (await import('../lanes/valkey-glide.ts')).openGlide(resolver);
      }),
    ],
    [
      ours('nestjs', '@switchmaster/nestjs', 'The ioredis client injected by SwitchmasterModule.'),
      writeWorkload('nestjs', async () => injected),
    ],
    [
      ours(
        'cache-manager',
        '@switchmaster/cache-manager',
        'HTTP requests to an endpoint with CacheInterceptor.',
      ),
      cacheWorkload(baseUrl),
    ],
    [
      baseline('ioredis-sentinel', 'ioredis alone', 'Built-in Sentinel support: new Redis({ sentinels }).'),
      writeWorkload('ioredis-sentinel', () => openIoredisSentinel(name, sentinels())),
    ],
    [
      baseline('node-redis-sentinel', 'node-redis alone', 'Built-in Sentinel support: createSentinel().'),
      writeWorkload('node-redis-sentinel', () => openNodeRedisSentinel(name, sentinels())),
    ],
  ];
}

function ours(name: LaneName, title: string, description: string): LaneInfo {
  return { name, title, description, ours: true };
}

function baseline(name: LaneName, title: string, description: string): LaneInfo {
  return { name, title, description, ours: false };
}
