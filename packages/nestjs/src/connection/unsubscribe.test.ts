import { expect, test, vi } from 'vitest';
import { resolveUnsubscribes } from './unsubscribe.ts';

test.each([
  ['Connection is closed.', true, 'fulfilled'],
  ['Connection is closed.', false, 'rejected'],
  ['NOPERM', true, 'rejected'],
])('after "%s", with closing %s, an unsubscribe is %s', async (message, isClosing, status) => {
  const client = { punsubscribe: vi.fn<() => Promise<never>>().mockRejectedValue(new Error(message)) };
  resolveUnsubscribes(client, 'ioredis', () => isClosing);
  expect(await Promise.allSettled([client.punsubscribe()])).toMatchObject([{ status }]);
  expect(client.punsubscribe).toHaveBeenCalledOnce();
});

test('with a callback, ioredis has handled its promise, so no other is derived from it', () => {
  const promise = Promise.resolve();
  const client = { unsubscribe: vi.fn<(callback: () => void) => unknown>(() => promise) };
  resolveUnsubscribes(client, 'ioredis', () => false);
  expect(client.unsubscribe(() => {})).toBe(promise);
});
