import { expect, test, vi } from 'vitest';
import { ReplyChannels } from './reply-channels.ts';

const others = Array.from({ length: 1000 }, (_, index) => String(index));

/** Completes a request on each channel, and returns the channels that are left as a result. */
function request(channels: ReplyChannels, names: readonly string[], reply = Promise.resolve()): string[] {
  const left: string[] = [];
  for (const name of names) {
    channels.begin(name, () => {});
    channels.end(name);
    channels.trim((channel) => {
      left.push(channel);
      return reply;
    });
  }
  return left;
}

test('leaves the least recently used channels beyond 1,000', () => {
  expect(request(new ReplyChannels(), [...others, '0', 'a', 'b'])).toEqual(['1', '2']);
});

test('keeps a channel that has an open request', () => {
  const channels = new ReplyChannels();
  request(channels, ['a']);
  channels.begin('a', () => {});
  expect(request(channels, ['a', ...others])).toEqual([]);
});

test('a request waits for the pending UNSUBSCRIBE of its channel, which is sent once', async () => {
  const channels = new ReplyChannels();
  let acknowledge = (): void => {};
  const reply = new Promise<void>((resolve) => (acknowledge = resolve));
  expect(request(channels, ['a', ...others, 'a', ...others], reply)).toEqual(['a']);
  const send = vi.fn<() => void>();
  channels.begin('a', send);
  await new Promise((resolve) => setImmediate(resolve));
  expect(send).not.toHaveBeenCalled();
  acknowledge();
  await vi.waitFor(() => expect(send).toHaveBeenCalledOnce());
});
