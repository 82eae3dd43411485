import { createResolver, createSentinelSet, type Resolver, type SentinelSet } from '@switchmaster/core';
import type { ConformanceClient, ConformanceHarness } from '@switchmaster/testing/conformance';
import { ofGlide, type DifferentialClient } from '@switchmaster/testing/differential';
import * as library from '@valkey/valkey-glide';
import { createGlideClient, type GlideOptions } from '../src/index.ts';
import './quiet.ts';

/** An outage lasts as long as the sentinels need, and on a busy machine that is more than 10 s. */
const masterTimeoutMs = 60_000;

export function follow(
  source: Parameters<typeof createGlideClient>[0],
  options: GlideOptions = {},
): DifferentialClient {
  return ofGlide(createGlideClient(source, { masterTimeoutMs, ...options }), library);
}

export const harness: ConformanceHarness<Resolver, SentinelSet> = {
  name: 'valkey-glide',
  createResolver,
  createSentinelSet,
  connect: async (resolver, { role }) =>
    wrap(follow(resolver, { readFrom: role === 'replica' ? 'preferReplica' : 'primary' })),
  rotations: {
    'updateConnectionPassword()': async (deployment, credentials) => {
      const client = createGlideClient(deployment, { masterTimeoutMs, credentials });
      return {
        ...wrap(ofGlide(client, library)),
        setPassword: async (password) => void (await client.updateConnectionPassword(password)),
      };
    },
  },
};

function wrap(client: DifferentialClient): ConformanceClient {
  let isEnded = false;
  const ending =
    <Result>(end: () => Result) =>
    (): Result => {
      isEnded = true;
      return end();
    };
  return {
    ...client,
    duplicate: undefined,
    multi: async (commands) => (await client.multi(commands)) ?? [],
    isEnded: () => isEnded,
    close: ending(() => client.close()),
    destroy: ending(() => client.destroy()),
  };
}
