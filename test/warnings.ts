import { expect, onTestFinished, vi } from 'vitest';

/** Asserts that the current test emits exactly these process warnings, in this order, and does not print them. */
export function expectWarnings(...patterns: RegExp[]): void {
  checkWarnings((messages) =>
    expect(messages).toEqual(patterns.map((pattern): unknown => expect.stringMatching(pattern))),
  );
}

/** For a warning that depends on timing, or that comes once per process. Any other warning fails the test. */
export function allowWarning(pattern: RegExp): void {
  checkWarnings((messages) => expect(messages.filter((message) => !pattern.test(message))).toEqual([]));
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
