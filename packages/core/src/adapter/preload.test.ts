import { hasSubscribers } from 'node:diagnostics_channel';
import { expect, onTestFinished, test, vi } from 'vitest';
import { logRestrictions, preloadSettings } from './preload.ts';

test('hooks from two copies of the package print a line once', async () => {
  vi.resetModules();
  const copy = await import('./preload.ts');
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  preloadSettings().log('denied');
  copy.preloadSettings().log('denied');
  expect(write.mock.calls).toEqual([['switchmaster: denied\n']]);
});

test('a quiet hook does not subscribe to restrictions, which would suppress their warning', () => {
  vi.stubEnv('SWITCHMASTER_REGISTER', 'quiet');
  onTestFinished(() => void vi.unstubAllEnvs());
  logRestrictions(preloadSettings().log);
  expect(hasSubscribers('switchmaster:restricted')).toBe(false);
});
