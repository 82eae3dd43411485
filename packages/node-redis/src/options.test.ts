import { expect, test } from 'vitest';
import { parseOptions, streamTimeouts } from './options.ts';

test.each([
  [{}, undefined, [undefined, undefined]],
  [{ commandOptions: { timeout: 0 }, socket: { socketTimeout: 300 } }, undefined, [0, 300]],
  [{ commandOptions: { timeout: 200 }, masterTimeoutMs: 17_000 }, 17_000, [200, undefined]],
])('the stream gets the timeouts of %j', (options, masterTimeoutMs, clientTimeoutsMs) => {
  expect(streamTimeouts(parseOptions(options))).toEqual({ masterTimeoutMs, clientTimeoutsMs });
});

test('`socket.tls: null` counts as not set', () => {
  expect(() => parseOptions({ socket: { tls: null } })).not.toThrow();
});
