import { closedAddress } from '@switchmaster/test-support/closed-port';
import { expect, test } from 'vitest';
import { createResolver } from '../index.ts';
import { parseDurable, parseRole } from './client.ts';

test('the default role is master', () => {
  expect([undefined, 'master', 'replica'].map(parseRole)).toEqual(['master', 'master', 'replica']);
});

test.each(['slave', 'Replica', 'replicas', '', null])('%o is rejected as a role', async (role) => {
  await using resolver = createResolver({ name: 'mymaster', sentinels: [closedAddress] });
  await expect(resolver.connect({ role: role as never })).rejects.toThrow(
    "`role`: expected 'master' or 'replica'",
  );
});

test.each([true, {}, { replicas: 1 }] as const)('`durable: %j` waits 10 s for one replica', (durable) => {
  expect(parseDurable(durable, 'master')).toEqual({ replicas: 1, timeoutMs: 10_000 });
});
