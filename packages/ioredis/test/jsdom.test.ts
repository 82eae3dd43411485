import { execFile } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { expect, test } from 'vitest';

const adapter = pathToFileURL(await bundleProgram('packages/ioredis/src/index.ts'));

test("a client works with the globals of Jest 29's jsdom, also while the master name is unknown", async () => {
  await using master = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master });
  const program = `
    const { setTimeout: realTimeout } = globalThis;
    globalThis.setTimeout = (...args) => Number(realTimeout(...args));
    delete globalThis.setImmediate;
    delete AbortSignal.prototype.throwIfAborted;
    delete AbortSignal.timeout;
    delete AbortSignal.any;
    const { createRedis } = await import('${adapter.href}');
    const sentinels = ['${sentinel.host}:${sentinel.port}'];
    const redis = createRedis({ name: 'mymaster', sentinels }, { maxRetriesPerRequest: 0 });
    console.log(await redis.ping());
    redis.disconnect();
    const waiting = createRedis({ name: 'typo', sentinels });
    waiting.once('error', ({ code }) => console.log(code)).on('error', () => waiting.disconnect());
  `;
  const args = ['--input-type=module', '--eval', program];
  const { stdout } = await promisify(execFile)(process.execPath, args, { timeout: 20_000 });
  expect(stdout).toBe('PONG\nNAME_UNKNOWN\n');
});
