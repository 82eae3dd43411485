import { EventEmitter } from 'node:events';
import {
  createResolver,
  SwitchmasterError,
  type Resolver,
  type SwitchmasterErrorCode,
} from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { closedAddress, closedPort } from '@switchmaster/test-support/closed-port';
import { eventually } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { useFakeClock, useRealClock } from './fake-clock.ts';
import { SwitchmasterStore } from '../src/store.ts';

beforeEach(() => {
  vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
});
afterEach(() => {
  useRealClock();
  vi.restoreAllMocks();
});

class Client extends EventEmitter {
  isOpen = true;
  isReady = false;
  sendCommand = async (): Promise<string> => 'value';
  connect = async (): Promise<void> => {};
  destroy(): void {}

  becomeReady(): void {
    this.isReady = true;
    this.emit('ready');
  }
}

function resolverWith(code: SwitchmasterErrorCode, ...sentinels: string[]): Resolver {
  return {
    [Symbol.for('switchmaster.resolver')]: true,
    topology: { sentinels: sentinels.map((state) => ({ state })) },
    diagnose: () => new SwitchmasterError(code, 'No master'),
    follow: () => () => {},
    on: () => () => {},
  } as unknown as Resolver;
}

interface Situation {
  readonly resolver?: Resolver;
  /** Happens after the read has waited for a second. */
  readonly later?: (client: Client) => unknown;
  readonly idleMs?: number;
}

test.each<[string, Situation, string | undefined, number]>([
  ['the client connects', { later: (client) => client.becomeReady() }, 'value', 1000],
  ['the client stays silent', {}, undefined, 2250],
  ['the store was idle before', { idleMs: 5000 }, undefined, 2250],
  ['the client fails', { later: (client) => client.emit('error', new Error('Refused')) }, undefined, 1250],
  [
    'one sentinel may reply',
    { resolver: resolverWith('SENTINELS_UNREACHABLE', 'lost', 'connecting') },
    undefined,
    2250,
  ],
  [
    'all sentinels refuse',
    { resolver: resolverWith('SENTINELS_UNREACHABLE', 'lost', 'lost') },
    undefined,
    250,
  ],
  ['the master refuses', { resolver: resolverWith('MASTER_UNREACHABLE', 'connected') }, undefined, 250],
])('the first read, if %s', async (_, { resolver, later, idleMs = 0 }, value, waitedMs) => {
  useFakeClock();
  const client = new Client();
  const store = new SwitchmasterStore({ client, resolver });
  await vi.advanceTimersByTimeAsync(idleMs);
  const startedAt = performance.now();
  const read = store.get('key').then((result) => [result, performance.now() - startedAt]);
  await vi.advanceTimersByTimeAsync(1000);
  later?.(client);
  await vi.advanceTimersByTimeAsync(5000);
  expect(await read).toEqual([value, expect.closeTo(waitedMs, -1)]);
  await store.disconnect();
});

test('the first read does not wait for a client that was refused before the store existed', async () => {
  await using resolver = createResolver({ name: 'mymaster', sentinels: [closedAddress] });
  const ioredis = createRedis(resolver);
  const nodeRedis = createClient(resolver);
  const plain = new Redis(closedPort, '127.0.0.1', { retryStrategy: () => 60_000 });
  for (const client of [ioredis, nodeRedis, plain] as EventEmitter[]) client.on('error', () => {});
  nodeRedis.connect().catch(() => {});
  await eventually(() => plain.status === 'reconnecting' && resolver.topology.sentinels[0]?.state === 'lost');
  useFakeClock();
  const stores = [ioredis, nodeRedis, plain].map((client) => new SwitchmasterStore({ client }));
  const misses: unknown[] = [];
  for (const store of stores) void store.get('key').then((value) => misses.push(value));
  await vi.advanceTimersByTimeAsync(300);
  const count = misses.length;
  await vi.advanceTimersByTimeAsync(5000);
  for (const store of stores) await store.disconnect();
  useRealClock();
  for (const client of [ioredis, plain]) client.disconnect();
  nodeRedis.destroy();
  expect(count).toBe(3);
});
