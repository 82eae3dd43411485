import { SwitchmasterError } from '@switchmaster/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { clock } from '../clock.ts';
import { ErrorReporter } from './error-reporter.ts';

it.each([true, false])('reports each new cause of an outage once (has connected: %s)', (hasConnected) => {
  const now = vi.spyOn(clock, 'now').mockReturnValue(0);
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => [now, warn].forEach((spy) => spy.mockRestore()));
  let diagnosis = new SwitchmasterError('MASTER_UNREACHABLE', 'reset');
  const emitted: string[] = [];
  const reporter = new ErrorReporter({
    diagnose: () => diagnosis,
    problem: () => undefined,
    hasConnected: () => hasConnected,
    rejectsFailures: () => false,
    emit: ({ message }) => emitted.push(message),
  });
  if (hasConnected) reporter.reportOutage();
  else reporter.reportNewCause();
  // Prints the warning of a store that has never connected, without waiting for its timer.
  reporter.close();
  for (const [at, cause, hold] of [
    [100, 'too early', ''],
    [3000, 'reset', ''],
    [6000, 'refused', ''],
    [9000, 'refused', ' Traffic is held.'],
    [12_000, 'reset', ''],
  ] as const) {
    now.mockReturnValue(at);
    diagnosis = new SwitchmasterError('MASTER_UNREACHABLE', cause + hold, { cause: new Error(cause) });
    reporter.reportNewCause();
  }
  const causes: unknown[] = [expect.stringMatching(/reset$/), 'The cache is unavailable: refused'];
  expect(emitted).toEqual(hasConnected ? causes : causes.slice(1));
  expect(warn.mock.calls.map(([message]) => message)).toEqual(causes);
});
