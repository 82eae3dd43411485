import { expect, test } from 'vitest';
import { parseOptions, streamTimeouts } from './options.ts';

test.each([
  [{}, undefined, [undefined, undefined], false],
  [{ commandOptions: { timeout: 0 }, socket: { socketTimeout: 300 } }, undefined, [0, 300], true],
  [{ commandOptions: { timeout: 200 }, masterTimeoutMs: 17_000 }, 17_000, [200, undefined], false],
])('the stream gets the timeouts of %j', (options, masterTimeoutMs, clientTimeoutsMs, waitsWithoutLimit) => {
  expect(streamTimeouts(parseOptions(options))).toEqual({
    masterTimeoutMs,
    clientTimeoutsMs,
    waitsWithoutLimit,
  });
});

test('`socket.tls: null` counts as not set', () => {
  expect(() => parseOptions({ socket: { tls: null } })).not.toThrow();
});
