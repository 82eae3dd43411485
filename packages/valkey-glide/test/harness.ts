import { createResolver, createSentinelSet, type Resolver, type SentinelSet } from '@switchmaster/core';
import type { ConformanceHarness } from '@switchmaster/testing/conformance';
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
  connect: async (resolver, { role }) => {
    const client = follow(resolver, { readFrom: role === 'replica' ? 'preferReplica' : 'primary' });
    let isEnded = false;
    const noted =
      <Answer>(end: () => Answer) =>
      (): Answer => {
        isEnded = true;
        return end();
      };
    return {
      ...client,
      duplicate: undefined,
      multi: async (commands) => (await client.multi(commands)) ?? [],
      isEnded: () => isEnded,
      close: noted(() => client.close()),
      destroy: noted(() => client.destroy()),
    };
  },
};
