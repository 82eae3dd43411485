import { expect, test, vi } from 'vitest';
import { ReplyError, type Reply } from '../wire/resp/reply.ts';
import type { GuardContext } from './types.ts';
import { DownAfterOverride, decodeRaisedDownAfter, encodeRaisedDownAfter } from './down-after-override.ts';

/** A fake sentinel that supports `SENTINEL MASTER` and `SENTINEL SET`. */
class FakeSentinel {
  downAfterMs = 600;
  flags = 'master,disconnected';
  setCalls = 0;
  setReply: Reply = 'OK';
  readonly allowsSet: boolean;

  constructor(allowsSet = true) {
    this.allowsSet = allowsSet;
  }

  reply([, verb, , , value = '']: readonly (string | number)[]): Reply {
    if (verb === 'MASTER') {
      const { flags, downAfterMs } = this;
      return ['flags', flags, 'last-ok-ping-reply', 20, 'down-after-milliseconds', downAfterMs];
    }
    this.setCalls++;
    if (!this.allowsSet) return new ReplyError('NOPERM');
    this.downAfterMs = Number(value);
    return this.setReply;
  }
}

function contextOf(sentinels: Readonly<Record<string, FakeSentinel>>): GuardContext {
  return {
    name: 'mymaster',
    settings: { graceMs: 200, silentMs: undefined, dryRun: false },
    sentinels: () => new Map(),
    request: (key, commands) =>
      Promise.resolve(commands.map((command) => sentinels[key]?.reply(command) ?? null)),
    endpoint: () => {
      throw new Error('unexpected connection attempt');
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
])('%i is raised to %i, which decodes to %i', (before, raised, kept) => {
  expect(encodeRaisedDownAfter(before)).toBe(raised);
  expect(decodeRaisedDownAfter(raised)).toBe(kept);
});

test.each([1000, 2000, 2001, 2500, 3000, 3011, 5000, 20_001, 30_000])('%i is not a raised value', (value) => {
  expect(decodeRaisedDownAfter(value)).toBeUndefined();
});

test('another guard restores a raised value, once the sentinel has connected to the new master', async () => {
  const short = new FakeSentinel();
  const long = new FakeSentinel();
  long.downAfterMs = 5000;
  const context = contextOf({ short, long });
  const first = new DownAfterOverride(context);
  first.raise('short', 600);
  first.raise('long', 5000);
  await new Promise(setImmediate);
  expect([short.downAfterMs, long.downAfterMs]).toEqual([2601, 5000]);
  first.close();

  const next = new DownAfterOverride(context);
  next.restore(['short', 'long']);
  await new Promise(setImmediate);
  expect(short.downAfterMs).toBe(2601);
  short.flags = 'master';
  await vi.waitFor(() => expect(short.downAfterMs).toBe(600), 10_000);
  expect(long).toMatchObject({ downAfterMs: 5000, setCalls: 0 });
  next.close();
});

test('a sentinel that rejects SENTINEL SET is not retried', async () => {
  const denying = new FakeSentinel(false);
  const override = new DownAfterOverride(contextOf({ denying }));
  for (let poll = 0; poll < 2; poll++) {
    override.raise('denying', 600);
    await new Promise(setImmediate);
  }
  override.restore(['denying']);
  await new Promise(setImmediate);
  expect(denying).toMatchObject({ setCalls: 1, downAfterMs: 600 });
  override.close();
});

test('raises the value again on a sentinel that cannot save its configuration', async () => {
  const sentinel = new FakeSentinel();
  sentinel.setReply = new ReplyError('ERR Failed to save config file');
  const override = new DownAfterOverride(contextOf({ s1: sentinel }));
  override.raise('s1', 600);
  await new Promise(setImmediate);
  override.raise('s1', 600);
  expect(sentinel.setCalls).toBe(2);
});
