import { expect, onTestFinished, test, vi } from 'vitest';
import { SwitchmasterError } from '../errors.ts';
import type { Resolver } from '../resolver/types.ts';
import { warnOfWait } from './wait-warning.ts';

test('each cause of an outage is printed once', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const diagnose = vi.fn<Resolver['diagnose']>();
  const resolver = { name: 'mymaster', diagnose } as unknown as Resolver;
  for (const [cause, hold] of [
    ['late', ''],
    ['late', ''],
    ['full', ''],
    ['full', ' Traffic is held.'],
    ['late', ''],
  ] as const) {
    const options = { cause: new Error(cause) };
    diagnose.mockReturnValue(new SwitchmasterError('MASTER_UNREACHABLE', cause + hold, options));
    warnOfWait(resolver);
  }
  expect(warn.mock.calls.map(([text]) => String(text).split('. ')[1])).toEqual(['late', 'full']);
});
