import { ConfigService } from '@nestjs/config';
import { expect, test } from 'vitest';
import { commandTimeoutOf } from '../src/redis/command-timeout.js';

const timeoutFor = (value?: string) => commandTimeoutOf(new ConfigService({ COMMAND_TIMEOUT_MS: value }));

test.each([
  [undefined, 15_000],
  ['', 15_000],
  ['40000', 40_000],
  ['1500.5', 1501],
])('COMMAND_TIMEOUT_MS=%s is %i ms', (value, expected) => {
  expect(timeoutFor(value)).toBe(expected);
});

test.each(['0', '-1', '15s', '15_000', 'Infinity'])('COMMAND_TIMEOUT_MS=%s is refused', (value) => {
  expect(() => timeoutFor(value)).toThrow('COMMAND_TIMEOUT_MS: expected milliseconds');
});
