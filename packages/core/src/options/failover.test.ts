import { expectWarnings } from '@switchmaster/test-support/warnings';
import { describe, expect, it } from 'vitest';
import type { GuardOptions } from '../guard/types.ts';
import { parseFailoverOptions, parseGuard, pickFailoverOptions } from './failover.ts';

it.each([
  ['announcement', {}],
  ['announcement', { hold: { timeoutMs: 5000 } }],
  ['promotion', { hold: false }],
  ['announcement', { hold: false, switchOn: 'announcement' }],
] as const)('clients move at the %s with %j', (switchOn, options) => {
  expect(parseFailoverOptions(options)).toMatchObject({ switchOn });
});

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

describe("the failover options among a library's options", () => {
  const valid = {
    switchOn: 'announcement',
    hold: false,
    onMinority: 'hold',
    discoveryTimeoutMs: 900,
    connectTimeoutMs: 800,
    commandTimeoutMs: 700,
  } as const;

  it('are the only ones that are picked', () => {
    const options = { ...valid, guard: true, db: 1 };
    expect(pickFailoverOptions(options)).toStrictEqual(valid);
    expect(pickFailoverOptions({ hold: undefined })).toStrictEqual({});
  });

  it.each([
    ['switchOn', 'announce'],
    ['hold', { timeout: 5 }],
    ['hold', ''],
    ['onMinority', null],
    ['discoveryTimeoutMs', '900'],
    ['connectTimeoutMs', 0],
    ['commandTimeoutMs', '900'],
  ])('lose only `%s` if it is %j, with one warning', (name, value) => {
    expectWarnings(new RegExp(`\`${name}\` is ignored, and the default applies`));
    const options = { ...valid, [name]: value };
    pickFailoverOptions(options);
    expect(pickFailoverOptions(options)).toEqual({ ...valid, [name]: undefined });
  });

  it('are refused if `onMinority` is invalid, because its default is less safe', () => {
    expect(() => pickFailoverOptions({ onMinority: 'stop' })).toThrow(
      "`onMinority`: expected 'continue' or 'hold'",
    );
  });
});
