import { createResolver } from '@switchmaster/core';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { eventually, startFakeSentinel } from '@switchmaster/testing';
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

test('the message names `startupTimeoutMs` after the cause', async () => {
  await using resolver = createResolver({ name: 'mymaster', sentinels: [`127.0.0.1:${closedPort}`] });
  resolver.on('error', () => {});
  await eventually(() => expect(resolver.diagnose()?.cause).toBeDefined());
  await expect(untilReady(resolver, undefined, 1)).rejects.toThrow(
    /^No sentinel replied .*ECONNREFUSED.* `startupTimeoutMs` \(1\) expired\.$/,
  );
});

test('the message does not blame sentinels whose connections have not failed', async () => {
  await using sentinel = await startFakeSentinel();
  sentinel.hang();
  const timeouts = { connectTimeoutMs: 600_000, commandTimeoutMs: 600_000 };
  await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel], ...timeouts });
  await expect(untilReady(resolver, undefined, 1)).rejects.toThrow(
    /^`startupTimeoutMs` \(1\) expired while still connecting to the sentinels/,
  );
});
