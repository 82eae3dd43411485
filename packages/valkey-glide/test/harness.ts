import { createResolver, createSentinelSet, type Resolver, type SentinelSet } from '@switchmaster/core';
import type { ConformanceClient, ConformanceHarness } from '@switchmaster/testing/conformance';
import { ofGlide, type DifferentialClient } from '@switchmaster/testing/differential';
import * as library from '@valkey/valkey-glide';
import { createGlideClient, type GlideOptions } from '../src/index.ts';
import './quiet.ts';

/** On a busy machine, the sentinels can take longer than the default of 20 s to end an outage. */
const masterTimeoutMs = 60_000;

export function connectGlide(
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
    wrap(connectGlide(resolver, { readFrom: role === 'replica' ? 'preferReplica' : 'primary' })),
  async connectWithTimeouts(resolver) {
    const client = createGlideClient(resolver, { masterTimeoutMs, requestTimeout: masterTimeoutMs });
    return {
      ...wrap(ofGlide(client, library)),
      commandWithTimeout: (timeout, ...args) =>
        client.exec(new library.Batch(true).customCommand([...args]), true, { timeout }),
    };
  },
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

export function wrap(client: DifferentialClient): ConformanceClient {
  let isEnded = false;
  const markingEnded =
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
    close: markingEnded(() => client.close()),
    destroy: markingEnded(() => client.destroy()),
  };
}
