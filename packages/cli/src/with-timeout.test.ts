import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { withTimeout } from './with-timeout.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

it('fires after its time, though nobody else holds the timer', async () => {
  const signal = withTimeout(200, new AbortController().signal);
  const fired = once(signal, 'abort');
  // What a turn has used is kept until its end.
  await setImmediate();
  collectGarbage();
  await fired;
  expect(signal.reason).toMatchObject({ name: 'TimeoutError' });
});

it('fires with the signal that it is given', () => {
  const interrupted = new AbortController();
  const signal = withTimeout(60_000, interrupted.signal);
  interrupted.abort();
  expect(signal.aborted).toBe(true);
});
