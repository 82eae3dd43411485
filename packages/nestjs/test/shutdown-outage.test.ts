import type { Resolver } from '@switchmaster/core';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { until } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { getRedisToken, getResolverToken, SwitchmasterModule } from '../src/index.ts';
import { inert, moduleOf, start, type InertClient } from './applications.ts';

const shutdownTimeoutMs = 50;

/** Closes an application that has no master, and returns whether its client was closed at the end of `wait`. */
async function isClosedIn(
  hook: 'onModuleDestroy' | 'beforeApplicationShutdown',
  wait: (client: InertClient, resolver: Resolver) => Promise<unknown>,
): Promise<boolean | undefined> {
  let isClosed: boolean | undefined;
  const useFactory = (client: InertClient, resolver: Resolver): object => ({
    async [hook]() {
      await wait(client, resolver);
      ({ isClosed } = client);
    },
  });
  const sentinels = [{ host: '127.0.0.1', port: closedPort }];
  const { app } = await start([
    SwitchmasterModule.forRoot({
      name: 'down',
      sentinels,
      client: inert(),
      startup: 'background',
      shutdownTimeoutMs,
    }),
    moduleOf({ providers: [{ provide: 'hook', inject: [getRedisToken(), getResolverToken()], useFactory }] }),
  ]);
  await app.close();
  return isClosed;
}

test('a client closes while another module waits for it in onModuleDestroy', async () => {
  expect(await isClosedIn('onModuleDestroy', (client) => until(() => client.isClosed))).toBe(true);
});

test('a client stays open during a grace period in beforeApplicationShutdown', async () => {
  const isClosed = await isClosedIn('beforeApplicationShutdown', (_, resolver) =>
    resolver.master({ signal: AbortSignal.timeout(10 * shutdownTimeoutMs) }).catch(() => {}),
  );
  expect(isClosed).toBe(false);
});
