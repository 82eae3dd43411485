import { createResolver, createSentinelSet, type Resolver, type SentinelSet } from '@switchmaster/core';
import { isFullRun } from '@switchmaster/test-support/test-level';
import { adapterConformance, type ConformanceHarness } from '@switchmaster/testing/conformance';
import { Redis } from 'ioredis';
import { describe, it } from 'vitest';
import { wrap } from '../../ioredis/test/wrap.ts';
import { createProxy } from '../src/index.ts';
import { portOf } from './support.ts';

/** A plain ioredis client without Sentinel options, behind a proxy of its own. */
const harness: ConformanceHarness<Resolver, SentinelSet> = {
  name: 'ioredis behind the proxy',
  createResolver,
  createSentinelSet,
  connect: async (resolver, { role }) => {
    const proxy = await createProxy(resolver, { listen: 0, replicas: 0 });
    const { port } = portOf(role === 'master' ? proxy.address : proxy.replicas);
    const redis = new Redis({ port, maxRetriesPerRequest: null });
    redis.once('end', () => void proxy.close({ graceMs: 1 }));
    return wrap(redis);
  },
};

adapterConformance({ describe, it }, harness, {
  scenarios: isFullRun ? 'all' : 'brief',
  capabilities: { duplicate: false },
});
