import { EventEmitter } from 'node:events';
import type { FailoverPhases, Resolver } from '@switchmaster/core';
import { expect, test, vi } from 'vitest';
import { followFailovers } from './resolver.ts';

/** After a stall, the process sees the hold and the promotion together. */
const stalled: FailoverPhases = { selectedAt: 0, heldAt: 1, promotedAt: 1 };
const crash: FailoverPhases = { ...stalled, downAt: 0 };

test.each([
  { name: 'a proven move', phases: stalled, lossless: true, checksReplies: false, expected: true },
  { name: 'a stall with an adapter', phases: stalled, lossless: false, checksReplies: true, expected: true },
  { name: 'a stall without one', phases: stalled, lossless: false, checksReplies: false, expected: false },
  { name: 'a crash', phases: crash, lossless: false, checksReplies: true, expected: false },
])('$name is lossless for the store: $expected', ({ phases, lossless, checksReplies, expected }) => {
  const events = new EventEmitter();
  const resolver = {
    topology: {},
    follow: () => () => {},
    on: (name: string, listener: () => void) => void events.on(name, listener),
  } as unknown as Resolver;
  const listener = { input: () => {}, lossless: vi.fn<() => void>(), checksReplies: () => checksReplies };
  followFailovers(resolver, listener);

  events.emit('switch', { from: { host: 'master', port: 6379 }, phases, lossless });

  expect(listener.lossless).toHaveBeenCalledTimes(Number(expected));
});
