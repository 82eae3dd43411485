import { expect, test } from 'vitest';
import { InFlightLimiter } from './in-flight-limiter.ts';

test('answers that lay unread during a long turn are no silence: the limit stays', async () => {
  const room = await new Promise<number>((resolve) => {
    const outlet: InFlightLimiter = new InFlightLimiter(() => resolve(outlet.capacity));
    setImmediate(() => {
      outlet.sent(5000);
      void outlet.capacity;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 110);
      // As a socket is read: after the timers of the next turn.
      setImmediate(() => outlet.received(Buffer.from('+OK\r\n'.repeat(4500))));
    });
  });
  expect(room).toBeLessThanOrEqual(500);
});
