import { expect, test, vi } from 'vitest';
import { ReplyError, type Reply } from '../wire/resp/reply.ts';
import type { GuardContext } from './types.ts';
import { DownAfterOverride, decodeRaisedDownAfter, encodeRaisedDownAfter } from './down-after-override.ts';

/** A sentinel, as far as it matters here. */
class Sentinel {
  downAfterMs = 600;
  flags = 'master,disconnected';
  asked = 0;
  readonly mayBeSet: boolean;

  constructor(mayBeSet = true) {
    this.mayBeSet = mayBeSet;
  }

  answer([, verb, , , value = '']: readonly (string | number)[]): Reply {
    if (verb === 'MASTER') {
      const { flags, downAfterMs } = this;
      return ['flags', flags, 'last-ok-ping-reply', 20, 'down-after-milliseconds', downAfterMs];
    }
    this.asked++;
    if (!this.mayBeSet) return new ReplyError('NOPERM');
    this.downAfterMs = Number(value);
    return 'OK';
  }
}

function contextOf(sentinels: Readonly<Record<string, Sentinel>>): GuardContext {
  return {
    name: 'mymaster',
    settings: { graceMs: 200, silentMs: undefined, dryRun: false },
    sentinels: () => new Map(),
    request: (key, commands) =>
      Promise.resolve(commands.map((command) => sentinels[key]?.answer(command) ?? null)),
    endpoint: () => {
      throw new Error('nobody is dialled');
    },
    emit: () => {},
    fail: () => {},
  };
}

test.each([
  [600, 2601, 600],
  [200, 2201, 200],
  [333, 2341, 340],
  [999, 3001, 1000],
])('%i is raised to %i, which stands for %i', (before, raised, kept) => {
  expect(encodeRaisedDownAfter(before)).toBe(raised);
  expect(decodeRaisedDownAfter(raised)).toBe(kept);
});

test.each([1000, 2000, 2001, 2500, 3000, 3011, 5000, 20_001, 30_000])('%i is no raised value', (value) => {
  expect(decodeRaisedDownAfter(value)).toBeUndefined();
});

test('a sentinel that is too quick waits until it has heard the new master, though the guard has died meanwhile', async () => {
  const quick = new Sentinel();
  const slow = new Sentinel();
  slow.downAfterMs = 5000;
  const context = contextOf({ quick, slow });
  const first = new DownAfterOverride(context);
  first.raise('quick', 600);
  first.raise('slow', 5000);
  await new Promise(setImmediate);
  expect([quick.downAfterMs, slow.downAfterMs]).toEqual([2601, 5000]);
  first.close();

  const next = new DownAfterOverride(context);
  next.restore(['quick', 'slow']);
  await new Promise(setImmediate);
  expect(quick.downAfterMs).toBe(2601);
  quick.flags = 'master';
  await vi.waitFor(() => expect(quick.downAfterMs).toBe(600), 10_000);
  expect(slow).toMatchObject({ downAfterMs: 5000, asked: 0 });
  next.close();
});

test('one that may not be set is asked once', async () => {
  const strict = new Sentinel(false);
  const patience = new DownAfterOverride(contextOf({ strict }));
  for (let look = 0; look < 2; look++) {
    patience.raise('strict', 600);
    await new Promise(setImmediate);
  }
  patience.restore(['strict']);
  await new Promise(setImmediate);
  expect(strict).toMatchObject({ asked: 1, downAfterMs: 600 });
  patience.close();
});
