import { expect, test } from 'vitest';
import { createResolver } from '../index.ts';
import { parseRole } from './client.ts';

test('a client that says nothing wants the master', () => {
  expect([undefined, 'master', 'replica'].map(parseRole)).toEqual(['master', 'master', 'replica']);
});

test.each(['slave', 'Replica', 'replicas', '', null])('%o is no role, and gives no master', async (role) => {
  await using resolver = createResolver({ name: 'mymaster', sentinels: ['127.0.0.1:1'] });
  await expect(resolver.connect({ role: role as never })).rejects.toThrow(
    "`role`: expected 'master' or 'replica'",
  );
});
