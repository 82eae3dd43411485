import { spawnSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isClosedError } from './unhandled-rejections.ts';

const bundle = pathToFileURL(await bundleProgram('packages/nestjs/src/connection/unhandled-rejections.ts'));

test('copies of the package share one listener, which ends with the last shutdown', async () => {
  const first = await import('./unhandled-rejections.ts');
  vi.resetModules();
  const second = await import('./unhandled-rejections.ts');
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const before = process.listenerCount('unhandledRejection');
  for (const stop of [first, second].map((copy) => copy.delayRejections(() => false))) {
    expect(process.listenerCount('unhandledRejection')).toBe(before + 1);
    await stop(true);
  }
  expect(process.listenerCount('unhandledRejection')).toBe(before);
});

test('a rejection that the second copy has delayed fails the process after its signal', () => {
  const program = `
    await import('${bundle.href}?first');
    const { delayRejections } = await import('${bundle.href}?second');
    const stop = delayRejections(() => true);
    Promise.reject(new Error('delayed'));
    await stop(true, 'SIGTERM');
    setTimeout(() => {}, 10_000);
    process.kill(process.pid, 'SIGTERM');
  `;
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', program]);
  expect([status, String(stderr)]).toEqual([1, expect.stringContaining('Error: delayed')]);
});

test("an application's rejection with any `message` is not that of a closed client", () => {
  expect(isClosedError(Object.assign(new Error(), { message: Object.create(null) as object }))).toBe(false);
});
