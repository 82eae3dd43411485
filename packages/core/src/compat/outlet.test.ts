/* oxlint-disable typescript/no-deprecated -- Tests a deprecated export. */
import { expect, test } from 'vitest';
import { Outlet } from './outlet.ts';

test('keeps the limit if replies were only unread because of an event-loop stall', async () => {
  const capacity = await new Promise<number>((resolve) => {
    const outlet: Outlet = new Outlet(() => resolve(outlet.room));
    setImmediate(() => {
      outlet.sent(5000);
      void outlet.room;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 110);
      // Like a socket read, this runs after the next iteration's timers.
      setImmediate(() => outlet.received(Buffer.from('+OK\r\n'.repeat(4500))));
    });
  });
  expect(capacity).toBeLessThanOrEqual(500);
});
