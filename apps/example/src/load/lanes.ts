import type { Resolver } from '@switchmaster/core';
import type { Cluster } from '@switchmaster/testing';
import type { EmailsProcessor } from '../features/emails/emails.processor.ts';
import type { EmailsService } from '../features/emails/emails.service.ts';
import type { SettingsService } from '../features/settings/settings.service.ts';
import { openCustomClient } from '../lanes/custom-client.ts';
import { openIoredisSentinel } from '../lanes/ioredis-sentinel.ts';
import { openIoredis } from '../lanes/ioredis.ts';
import type { LaneInfo, WriteClient } from '../lanes/lane.ts';
import { openNodeRedisSentinel } from '../lanes/node-redis-sentinel.ts';
import { openNodeRedis } from '../lanes/node-redis.ts';
import type { LaneName } from '../page/messages.ts';
import type { CacheSets } from './cache-sets.ts';
import { cacheWorkload } from './cache-workload.ts';
import { queueWorkload } from './queue-workload.ts';
import type { Workload } from './workload.ts';
import { writeWorkload } from './write-workload.ts';

export interface LaneDependencies {
  readonly resolver: Resolver;
  readonly settings: SettingsService;
  readonly emails: EmailsService;
  readonly emailsProcessor: EmailsProcessor;
  readonly cacheSets: CacheSets;
  readonly cluster: Cluster;
  /** The URL of the application itself. */
  readonly baseUrl: () => string;
}

/** All lanes, in display order. A lane is one client under constant load. */
export function createLanes(dependencies: LaneDependencies): [LaneInfo, Workload][] {
  const { resolver, settings, emails, emailsProcessor, cacheSets, cluster, baseUrl } = dependencies;
  const sentinels = (): { host: string; port: number }[] =>
    cluster.sentinels.map((sentinel) => ({ ...sentinel }));
  return [
    [
      ours('ioredis', 'ioredis', 'createRedis() from @switchmaster/ioredis.'),
      writeWorkload('ioredis', () => openIoredis(resolver)),
    ],
    [
      ours('node-redis', 'node-redis', 'createClient() from @switchmaster/node-redis.'),
      writeWorkload('node-redis', () => openNodeRedis(resolver)),
    ],
    [
      ours('valkey-glide', 'GLIDE', 'createGlideClient() from @switchmaster/valkey-glide.'),
      writeWorkload('valkey-glide', () => loadGlide(resolver)),
    ],
    [
      ours('nestjs', 'NestJS', 'The ioredis client injected by @switchmaster/nestjs.'),
      // The module owns the client and closes it.
      writeWorkload('nestjs', async () => ({ set: (key, value) => settings.set(key, value), close() {} })),
    ],
    [
      ours('cache-manager', 'cache-manager', 'Requests a cached endpoint, and calls set().'),
      cacheWorkload(baseUrl, cacheSets),
    ],
    [
      ours('bullmq', 'BullMQ', 'A queue and its worker, on an injected client.'),
      queueWorkload(emails, emailsProcessor),
    ],
    [
      ours('custom-client', 'custom client', 'A minimal client on createFailoverStream() from core.'),
      writeWorkload('custom-client', () => openCustomClient(resolver)),
    ],
    [
      baselineFor('ioredis', 'Built-in Sentinel support: new Redis({ sentinels }).'),
      writeWorkload('ioredis-sentinel', () => openIoredisSentinel(cluster.name, sentinels())),
    ],
    [
      baselineFor('node-redis', 'Built-in Sentinel support: createSentinel().'),
      writeWorkload('node-redis-sentinel', () => openNodeRedisSentinel(cluster.name, sentinels())),
    ],
  ];
}

/** GLIDE has no binary for some platforms. Importing it on demand lets the other lanes run there. */
async function loadGlide(resolver: Resolver): Promise<WriteClient> {
  // On load, GLIDE generates a diagnostic report. Its reverse DNS lookups would take seconds.
  Object.assign(process.report, { excludeNetwork: true });
  const { openGlide } = await import('../lanes/valkey-glide.ts');
  return await openGlide(resolver);
}

function ours(name: LaneName, client: string, description: string): LaneInfo {
  return { name, title: `${client} with switchmaster`, description, ours: true };
}

function baselineFor(library: 'ioredis' | 'node-redis', description: string): LaneInfo {
  const title = `${library} alone`;
  return { name: `${library}-sentinel`, title, description, ours: false, baselineFor: library };
}
