import { expect, it } from 'vitest';
import { recordDelay, replyWaitMs, type AwaitedReply, type Slowness } from './slowness.ts';

type Delay = readonly [startedAt: number, endedAt: number];

const stall: Delay = [0, 8000];
const again: Delay = [8500, 10_000];
const balanced = { isFirst: true, mayBeProxy: true };

it.each<[string, Delay[], Partial<AwaitedReply>, number]>([
  ['an established connection', [], {}, 0],
  ['a new connection', [], { isFirst: true }, 30_000],
  ['a new connection through a load balancer', [], balanced, 0],
  ['the same after a slow handshake', [stall], { ...balanced, sentAt: 8000 }, 30_000],
  ['the same after a short delay', [[0, 700]], { ...balanced, sentAt: 900 }, 2800],
  [
    'the same if that has followed longer ones',
    [stall, again, [10_000, 10_600]],
    { ...balanced, sentAt: 11_000 },
    3000,
  ],
  ['a load balancer that is silent for 10 s', [], { ...balanced, silentMs: 10_000 }, 0],
  ['the same after 30 s', [], { ...balanced, silentMs: 30_000 }, 5000],
  ['the same after an hour', [], { ...balanced, silentMs: 3_600_000 }, 30_000],
  ['after one stall', [stall], { sentAt: 8100 }, 0],
  ['after one stall with two commands in flight', [stall, [1, 8001]], { sentAt: 8100 }, 0],
  ['after two separate stalls', [stall, [10_001, 12_000]], { sentAt: 12_100 }, 0],
  ['after two delays in a row', [stall, again], { sentAt: 12_000 }, 3000],
  ['the same with two commands in flight', [stall, again, [8501, 10_001]], { sentAt: 10_100 }, 3000],
  ['once the server has been quick again', [stall, again], { sentAt: 12_001 }, 0],
  ['after a longer delay', [stall, again, [10_000, 14_000]], { sentAt: 14_000 }, 8000],
  ['after a shorter delay', [stall, again, [10_000, 10_600]], { sentAt: 11_000 }, 3000],
  ['after a very long delay', [stall, [8000, 28_000]], { sentAt: 28_000 }, 30_000],
])('the wait for a reply: %s', (_, delays, reply, expected) => {
  const slowness = delays.reduce<Slowness | undefined>(
    (last, delay) => recordDelay(last, ...delay),
    undefined,
  );
  const defaults = { sentAt: 0, isFirst: false, mayBeProxy: false, silentMs: 0, timeoutMs: 1000 };
  expect(replyWaitMs(slowness, { ...defaults, ...reply })).toBe(expected);
});
