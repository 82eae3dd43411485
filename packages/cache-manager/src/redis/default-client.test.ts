import type { Resolver } from '@switchmaster/core';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { createDefaultClient } from './default-client.ts';

const resolver = {} as Resolver;
const notInstalled = (): never => {
  throw new Error("Cannot find package 'redis' imported from /app/index.js");
};
const client = (name: string): object => ({
  call: async () => name,
  status: 'ready',
});

afterEach(() => {
  vi.doUnmock('@switchmaster/ioredis');
  vi.doUnmock('@switchmaster/node-redis');
});

describe('createDefaultClient()', () => {
  it('prefers node-redis, and disables its offline queue', async () => {
    const createClient = vi.fn<() => object>(() => client('node-redis'));
    vi.doMock('@switchmaster/node-redis', () => ({ createClient }));
    expect(await (await createDefaultClient(resolver)).send(['PING'])).toBe('node-redis');
    expect(createClient).toHaveBeenCalledWith(resolver, { disableOfflineQueue: true });
  });

  it('falls back to ioredis, and disables its offline queue and resending', async () => {
    const createRedis = vi.fn<() => object>(() => client('ioredis'));
    vi.doMock('@switchmaster/node-redis', () => ({ createClient: notInstalled }));
    vi.doMock('@switchmaster/ioredis', () => ({ createRedis }));
    expect(await (await createDefaultClient(resolver)).send(['PING'])).toBe('ioredis');
    const options = { enableOfflineQueue: false, autoResendUnfulfilledCommands: false };
    expect(createRedis).toHaveBeenCalledWith(resolver, options);
  });

  it('names the packages to install if both are missing', async () => {
    const createRedis = (): never => {
      throw new Error('createRedis() could not load ioredis.', {
        cause: new Error("Cannot find module 'ioredis'"),
      });
    };
    vi.doMock('@switchmaster/ioredis', () => ({ createRedis }));
    vi.doMock('@switchmaster/node-redis', () => ({ createClient: notInstalled }));
    await expect(createDefaultClient(resolver)).rejects.toMatchObject({
      code: 'INVALID_OPTION',
      message: expect.stringContaining('npm install @switchmaster/node-redis redis') as string,
    });
  });

  it('gives the reason if a library is installed, but fails to load', async () => {
    const reason = 'Dynamic require of "node:crypto" is not supported';
    const createClient = (): never => {
      throw new Error(reason);
    };
    vi.doMock('@switchmaster/ioredis', () => ({ createRedis: notInstalled }));
    vi.doMock('@switchmaster/node-redis', () => ({ createClient }));
    await expect(createDefaultClient(resolver)).rejects.toThrow(reason);
  });
});
