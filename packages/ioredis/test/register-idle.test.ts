import timers from 'node:timers';
import { expect, test, vi } from 'vitest';
import { register } from '../src/register/index.ts';

/** The members of ioredis' class that `register()` needs. */
const createClass = () =>
  class {
    options = {};
    parseOptions(): void {}
    setStatus(): void {}
    flushQueue(): void {}
    _readyCheck(): void {}
  };

test('warns about a patched class that is never instantiated, as in a bundle with several copies of ioredis', () => {
  vi.useFakeTimers();
  using _ = vi.spyOn(timers, 'setTimeout').mockImplementation(setTimeout);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    const used = createClass();
    register(used);
    new used().parseOptions();
    vi.advanceTimersByTime(10_000);
    expect(write).not.toHaveBeenCalled();
    register(createClass());
    vi.advanceTimersByTime(10_000);
    expect(write).toHaveBeenCalledExactlyOnceWith(
      expect.stringMatching(/^switchmaster: no client was created .* a second copy of ioredis/),
    );
  } finally {
    write.mockRestore();
    vi.useRealTimers();
  }
});
