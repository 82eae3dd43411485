import {
  createResolver,
  createSentinelSet,
  type Resolver,
  type ResolverOptions,
  type SentinelSet,
} from '@switchmaster/core';
import { isFullRun } from '@switchmaster/test-support/test-level';
import {
  adapterConformance,
  type ConformanceHarness,
  type ConformanceOptions,
} from '@switchmaster/testing/conformance';
import { Redis } from 'ioredis';
import { Redis as Redis5 } from 'ioredis5';
import { Redis as Valkey } from 'iovalkey';
import { describe, it } from 'vitest';
import { createRedis, type Client, type ClientConstructor } from '../src/index.ts';
import { wrap } from './wrap.ts';

/** One type for all three libraries: the tests call only methods that all of them have. */
export type Library = typeof Redis;

export const libraries: readonly (readonly [name: string, library: Library])[] = [
  ['ioredis 6', Redis],
  ['ioredis 5', Redis5 as unknown as Library],
  ['iovalkey', Valkey as unknown as Library],
];

/**
 * Runs the conformance suite for one library. Each has its own file, so that they run in parallel. Scenarios that test
 * only the resolver run with the first library only.
 */
export function conformance(
  name: string,
  library: ClientConstructor<Client>,
  scenarios: ConformanceOptions['scenarios'] = isFullRun ? 'client' : 'brief',
  { cluster, switchOn }: Pick<ConformanceOptions, 'cluster'> & Pick<ResolverOptions, 'switchOn'> = {},
): void {
  adapterConformance({ describe, it }, harness(name, library as Library, switchOn), {
    scenarios,
    cluster,
    // Prints timings on request. No test depends on them.
    report: (results) => {
      if (process.env['SWITCHMASTER_FIGURES']) process.stdout.write(`${JSON.stringify(results)}\n`);
    },
  });
}

function harness(
  name: string,
  library: Library,
  switchOn: ResolverOptions['switchOn'],
): ConformanceHarness<Resolver, SentinelSet> {
  return {
    name,
    createResolver: (options) => createResolver({ ...options, switchOn }),
    createSentinelSet,
    connect: async (resolver, { role }) => wrap(createRedis(resolver, { client: library, role })),
    async connectWithTimeouts(resolver) {
      const redis = createRedis(resolver, { client: library });
      const client = wrap(redis);
      const commandWithTimeout = (timeoutMs: number, ...args: readonly string[]): Promise<unknown> => {
        redis.options.commandTimeout = timeoutMs;
        const reply = client.command(...args);
        delete redis.options.commandTimeout;
        return reply;
      };
      return { ...client, commandWithTimeout };
    },
    rotations: {
      'options.password': async (deployment, credentials) => {
        const redis = createRedis(deployment, { client: library, ...credentials });
        return { ...wrap(redis), setPassword: (password) => void (redis.options.password = password) };
      },
      AUTH: async (deployment, credentials) => {
        const redis = createRedis(deployment, { client: library, ...credentials });
        return {
          ...wrap(redis),
          setPassword: async (password) => void (await redis.auth(credentials.username, password)),
        };
      },
    },
  };
}
