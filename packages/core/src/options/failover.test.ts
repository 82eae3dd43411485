import { describe, expect, it } from 'vitest';
import type { GuardOptions } from '../guard/types.ts';
import { parseGuard } from './failover.ts';

describe('the guard options', () => {
  it('are undefined unless the guard is enabled', () => {
    expect(parseGuard(undefined)).toBeUndefined();
    expect(parseGuard(false)).toBeUndefined();
  });

  it('have defaults', () => {
    expect(parseGuard(true)).toEqual({ graceMs: 200, silentMs: 15_000, dryRun: false });
    expect(parseGuard({ silentMs: false })?.silentMs).toBeUndefined();
  });

  it.each([
    ['yes', "`guard`: expected true, false or { graceMs, silentMs, dryRun }, got 'yes'"],
    [null, '`guard`: expected true, false or { graceMs, silentMs, dryRun }, got null'],
    [
      { grace: 1 },
      'unknown option `grace` in `guard` (did you mean `graceMs`?); valid options: graceMs, silentMs, dryRun',
    ],
    [{ graceMs: 0 }, '`guard.graceMs`: expected a duration in milliseconds greater than 0, got 0'],
    [{ silentMs: true }, '`guard.silentMs`: expected a duration in milliseconds greater than 0, got true'],
    [{ dryRun: 1 }, '`guard.dryRun`: expected true or false, got 1'],
  ])('reject %o with a clear message', (guard, message) => {
    expect(() => parseGuard(guard as GuardOptions)).toThrow(message);
  });
});
