import { expect, onTestFinished, vi } from 'vitest';

/** `SWITCHMASTER_WAITING` is printed after 3 s without a usable master. On a busy machine, any outage can last that long. */
export const waitingWarning: RegExp = /^A (?:client|durable write) is still waiting for /;

/** Asserts that the current test emits exactly these process warnings, in this order, and does not print them. */
export function expectWarnings(...patterns: RegExp[]): void {
  checkWarnings((messages) =>
    expect(messages).toEqual(patterns.map((pattern): unknown => expect.stringMatching(pattern))),
  );
}

/** For a warning that depends on timing, or that comes once per process. Any other warning fails the test. */
export function allowWarning(...patterns: RegExp[]): void {
  const isAllowed = (message: string): boolean => patterns.some((pattern) => pattern.test(message));
  checkWarnings((messages) => expect(messages.filter((message) => !isAllowed(message))).toEqual([]));
}

/** Returns the process warnings that `run` emits, and does not print them. */
export function warningsOf(run: () => unknown): string[] {
  using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  run();
  return warn.mock.calls.map(([warning]) => String(warning));
}

function checkWarnings(check: (messages: string[]) => void): void {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => {
    const messages = warn.mock.calls.map(([warning]) => String(warning));
    warn.mockRestore();
    check(messages);
  });
}
