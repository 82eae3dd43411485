import { expect, test } from 'vitest';
import { onProcessExit } from './process-exit.ts';

test('any number of callbacks share one listener, and leave none behind', () => {
  const before = process.listenerCount('exit');
  const cancels = Array.from({ length: 20 }, () => onProcessExit(() => {}));
  expect(process.listenerCount('exit')).toBeLessThanOrEqual(before + 1);
  for (const cancel of [...cancels, ...cancels]) cancel();
  expect(process.listenerCount('exit')).toBe(before);
});
