import { confirmedByHand } from './by-hand.ts';
import { cache, cacheDeletes, plainCache } from './cache.ts';
import type { Contestant } from './contestant.ts';
import { ioredis, ioredisAlone, plainIoredis, tuned as tunedIoredis } from './ioredis.ts';
import { nodeRedis, nodeRedisAlone, plainNodeRedis, tuned as tunedNodeRedis } from './node-redis.ts';
import { startHaproxy, startOurProxy } from './proxies.ts';
import { glide, plainGlide } from './valkey-glide.ts';

const alone = 'its own Sentinel support';
const short = `${alone}, with short timeouts and retries`;
const byHand = 'one `WAIT` for the writes of each turn, written by hand';
const announcement = { switchOn: 'announcement' } as const;
const replicas = { readReplicas: true };

/** All contestants, in the order of the tables. A new one is a line here. */
export const contestants: readonly Contestant[] = [
  ...comparedWith('plain-ioredis6', [
    ours('switchmaster-ioredis6', '@switchmaster/ioredis', ioredis('ioredis6')),
    peer('ioredis6', alone, ioredisAlone('ioredis6')),
    peer('ioredis6-tuned', short, ioredisAlone('ioredis6', tunedIoredis)),
  ]),
  ...comparedWith('plain-node-redis6', [
    // node-redis' own Sentinel client also sends a command again that a lost connection has left unanswered.
    ours('switchmaster-node-redis6', '@switchmaster/node-redis', nodeRedis({ repeat: true })),
    ours('switchmaster-node-redis6-default', 'the same without `repeat`', nodeRedis()),
    ours('switchmaster-node-redis6-replicas', '`readReplicas`', nodeRedis(replicas)),
    peer('node-redis6', alone, nodeRedisAlone()),
    peer('node-redis6-tuned', short, nodeRedisAlone(tunedNodeRedis)),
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
    ours('switchmaster-ioredis6-announcement', "switchOn: 'announcement'", ioredis('ioredis6', announcement)),
    ours('switchmaster-ioredis6-replicas', '`readReplicas`', ioredis('ioredis6', {}, replicas)),
    ours('switchmaster-ioredis6-minority', "onMinority: 'hold'", ioredis('ioredis6', { onMinority: 'hold' })),
  ]),
  ...comparedWith('switchmaster-ioredis6-wait', [
    ours('switchmaster-ioredis6-durable', '`durable`', ioredis('ioredis6', {}, { durable: { replicas: 1 } })),
  ]),
  ...comparedWith('switchmaster-node-redis6-wait', [
    ours('switchmaster-node-redis6-durable', '`durable`', nodeRedis({ durable: { replicas: 1 } })),
  ]),
  ours('switchmaster-ioredis6-wait', byHand, confirmedByHand(ioredis('ioredis6'))),
  ours('switchmaster-node-redis6-wait', byHand, confirmedByHand(nodeRedis())),
  ...comparedWith('plain-iovalkey', [
    ours('switchmaster-iovalkey', '@switchmaster/ioredis', ioredis('iovalkey')),
    peer('iovalkey', alone, ioredisAlone('iovalkey')),
  ]),
  ours('switchmaster-ioredis5', '@switchmaster/ioredis', ioredis('ioredis5')),
  peer('ioredis5', alone, ioredisAlone('ioredis5')),
  ...comparedWith('plain-valkey-glide', [
    ours('switchmaster-valkey-glide', '@switchmaster/valkey-glide', glide),
  ]),
  ...comparedWith('plain-keyv', [ours('switchmaster-cache-manager', '@switchmaster/cache-manager', cache)]),
  ours(
    'switchmaster-cache-deletes',
    'the same: an entry that was deleted and is back counts as lost',
    cacheDeletes,
  ),
  plain('plain-ioredis6', plainIoredis('ioredis6')),
  plain('plain-iovalkey', plainIoredis('iovalkey')),
  plain('plain-node-redis6', plainNodeRedis),
  plain('plain-valkey-glide', plainGlide),
  plain('plain-keyv', plainCache),
];

function comparedWith(plainName: string, all: readonly Contestant[]): Contestant[] {
  return all.map((one) => ({ ...one, plain: plainName }));
}

function plain(name: string, connect: Contestant['connect']): Contestant {
  return { name, about: 'one node, no Sentinel', kind: 'plain', connect };
}

function ours(name: string, about: string, connect: Contestant['connect']): Contestant {
  return { name, about, kind: 'ours', connect };
}

function peer(name: string, about: string, connect: Contestant['connect']): Contestant {
  return { name, about, kind: 'peer', connect };
}

/** @throws Error that names the contestants there are. */
export function contestant(name: string): Contestant {
  const found = contestants.find((one) => one.name === name);
  if (found) return found;
  throw new Error(`There is no '${name}'; there are ${contestants.map((one) => one.name).join(', ')}.`);
}
