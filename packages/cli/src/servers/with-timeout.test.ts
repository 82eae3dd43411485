import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { withTimeout } from './with-timeout.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

it('aborts after the timeout even if garbage is collected', async () => {
  const signal = withTimeout(200, new AbortController().signal);
  const fired = once(signal, 'abort');
  // Weakly held objects stay alive until the current event-loop iteration ends.
  await setImmediate();
  collectGarbage();
  await fired;
  expect(signal.reason).toMatchObject({ name: 'TimeoutError' });
});

it('aborts with the given signal', () => {
  const interrupted = new AbortController();
  const signal = withTimeout(60_000, interrupted.signal);
  interrupted.abort();
  expect(signal.aborted).toBe(true);
});
