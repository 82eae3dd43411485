import { expect, test, vi } from 'vitest';
import { register } from '../src/register/index.ts';

/** The part of ioredis' class that counts here. */
const copy = () =>
  class {
    options = {};
    parseOptions(): void {}
    setStatus(): void {}
    flushQueue(): void {}
  };

test('a class of which no client is made is told of, as in a bundle with several copies of ioredis', () => {
  vi.useFakeTimers();
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    const used = copy();
    register(used);
    new used().parseOptions();
    vi.advanceTimersByTime(10_000);
    expect(write).not.toHaveBeenCalled();
    register(copy());
    vi.advanceTimersByTime(10_000);
    expect(write).toHaveBeenCalledExactlyOnceWith(
      expect.stringMatching(/^switchmaster: no client was created .* a second copy of ioredis/),
    );
  } finally {
    write.mockRestore();
    vi.useRealTimers();
  }
});
