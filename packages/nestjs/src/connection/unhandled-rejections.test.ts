import { expect, onTestFinished, test, vi } from 'vitest';

test('copies of the package share one listener, which ends with the last shutdown', async () => {
  const first = await import('./unhandled-rejections.ts');
  vi.resetModules();
  const second = await import('./unhandled-rejections.ts');
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const before = process.listenerCount('unhandledRejection');
  for (const stop of [first, second].map((copy) => copy.delayRejections(() => false))) {
    expect(process.listenerCount('unhandledRejection')).toBe(before + 1);
    await stop();
  }
  expect(process.listenerCount('unhandledRejection')).toBe(before);
});
