import { createResolver } from '@switchmaster/core';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { expect, test } from 'vitest';
import { untilReady } from './startup.ts';

test('the wait for a master counts from its start, and reports the cause', async () => {
  await using resolver = createResolver({ name: 'mymaster', sentinels: [`127.0.0.1:${closedPort}`] });
  resolver.on('error', () => {});
  // Longer than the test timeout, so a second wait would fail the test.
  const timeoutMs = 600_000;
  const ready = untilReady(resolver, undefined, timeoutMs, performance.now() - timeoutMs);
  await expect(ready).rejects.toHaveProperty('code', 'SENTINELS_UNREACHABLE');
});
