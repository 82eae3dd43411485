import { describe, expect, it } from 'vitest';
import type { Follower } from '../topology/state/follower.ts';
import { Followers } from './followers.ts';

const hold = { type: 'hold', reason: 'failover' } as const;
const move = { type: 'move', to: { host: 'B', port: 6379 }, reason: 'promotion' } as const;
const release = { type: 'release', reason: 'aborted' } as const;

interface Harness {
  readonly followers: Followers;
  readonly calls: string[];
  readonly errors: unknown[];
  /** Creates a follower that records each call and then runs a callback. */
  readonly follower: (who: string, meanwhile?: (what: string) => void) => Follower;
}

function createHarness(): Harness {
  const calls: string[] = [];
  const errors: unknown[] = [];
  return {
    followers: new Followers((error) => errors.push(error)),
    calls,
    errors,
    follower: (who, meanwhile = () => {}) => {
      const note = (what: string): void => {
        calls.push(`${who}: ${what}`);
        meanwhile(what);
      };
      return {
        hold: (reason) => note(`hold ${reason}`),
        move: (to, reason) => note(`move ${to.host} ${reason}`),
        release: (reason) => note(`release ${reason}`),
      };
    },
  };
}

/** Waits for the microtask in which added followers join. */
const flushMicrotasks = (): Promise<void> => Promise.resolve();

describe('followers', () => {
  it('each receive every call in order', async () => {
    const { followers, calls, follower } = createHarness();
    followers.add(follower('a'));
    followers.add(follower('b'));
    await flushMicrotasks();
    for (const call of [hold, release, hold, move]) followers.notify(call);
    expect(calls).toEqual([
      ...['a: hold failover', 'b: hold failover', 'a: release aborted', 'b: release aborted'],
      ...['a: hold failover', 'b: hold failover', 'a: move B promotion', 'b: move B promotion'],
    ]);
  });

  it.each([
    ['during a hold', [hold], ['late: hold failover']],
    ['after a hold that was released', [hold, release], []],
    ['after a move', [hold, move], []],
    ['before any call', [], []],
  ] as const)('that join %s receive only a hold that is still active', async (_, earlier, expected) => {
    const { followers, calls, follower } = createHarness();
    for (const call of earlier) followers.notify(call);
    followers.add(follower('late'));
    expect(calls).toEqual([]);
    await flushMicrotasks();
    expect(calls).toEqual(expected);
  });

  it('that join in the same tick as a hold receive it once', async () => {
    const { followers, calls, follower } = createHarness();
    followers.add(follower('a'));
    followers.notify(hold);
    await flushMicrotasks();
    expect(calls).toEqual(['a: hold failover']);
  });

  it('receive nothing after removal, even in the tick in which they joined', async () => {
    const { followers, calls, follower } = createHarness();
    followers.notify(hold);
    followers.add(follower('a'))();
    await flushMicrotasks();
    followers.notify(release);
    expect(calls).toEqual([]);
  });

  it('can remove themselves during a call', async () => {
    const { followers, calls, follower } = createHarness();
    const stop = followers.add(follower('a', () => stop()));
    followers.add(follower('b'));
    await flushMicrotasks();
    followers.notify(hold);
    followers.notify(move);
    expect(calls).toEqual(['a: hold failover', 'b: hold failover', 'b: move B promotion']);
  });

  it('can remove another follower during a call, which then misses that call', async () => {
    const { followers, calls, follower } = createHarness();
    followers.add(follower('a', () => stopB()));
    const stopB = followers.add(follower('b'));
    followers.add(follower('c'));
    await flushMicrotasks();
    followers.notify(hold);
    expect(calls).toEqual(['a: hold failover', 'c: hold failover']);
  });

  it('can add another follower during a call, which then receives the active hold', async () => {
    const { followers, calls, follower } = createHarness();
    followers.add(follower('a', (what) => what.startsWith('hold') && followers.add(follower('b'))));
    await flushMicrotasks();
    followers.notify(hold);
    await flushMicrotasks();
    expect(calls).toEqual(['a: hold failover', 'b: hold failover']);
  });

  it('that throw are reported, and all followers still get later calls', async () => {
    const { followers, calls, errors, follower } = createHarness();
    const boom = new Error('boom');
    followers.add(
      follower('a', (what) => {
        if (what.startsWith('hold')) throw boom;
      }),
    );
    followers.add(follower('b'));
    await flushMicrotasks();
    followers.notify(hold);
    followers.notify(release);
    expect(errors).toEqual([boom]);
    expect(calls).toEqual([
      'a: hold failover',
      'b: hold failover',
      'a: release aborted',
      'b: release aborted',
    ]);
  });

  it('that are added twice are called twice and removed separately', async () => {
    const { followers, calls, follower } = createHarness();
    const a = follower('a');
    const stop = followers.add(a);
    followers.add(a);
    await flushMicrotasks();
    followers.notify(hold);
    stop();
    stop();
    followers.notify(release);
    expect(calls).toEqual(['a: hold failover', 'a: hold failover', 'a: release aborted']);
  });

  it('report their held commands while traffic is held', async () => {
    const { followers, errors, follower } = createHarness();
    const boom = new Error('boom');
    followers.add(follower('silent'));
    followers.notify(hold);
    await flushMicrotasks();
    expect(followers.waiting).toBeUndefined();
    for (const commands of [1, 2])
      followers.add({ ...follower('said'), waiting: { commands, bytes: 10 * commands } });
    followers.add({
      ...follower('broken'),
      get waiting(): never {
        throw boom;
      },
    });
    await flushMicrotasks();
    expect(followers.waiting).toEqual({ commands: 3, bytes: 30 });
    expect(errors).toEqual([boom]);
    followers.notify(release);
    expect(followers.waiting).toBeUndefined();
  });

  it('are called as methods of the follower object', async () => {
    const { followers } = createHarness();
    class Client implements Follower {
      held = 0;
      hold(): void {
        this.held += 1;
      }
      move(): void {}
      release(): void {}
    }
    const client = new Client();
    followers.add(client);
    await flushMicrotasks();
    followers.notify(hold);
    expect(client.held).toBe(1);
  });

  it('receive nothing after clear(), including those added in the same tick', async () => {
    const { followers, calls, follower } = createHarness();
    followers.add(follower('a'));
    await flushMicrotasks();
    followers.notify(hold);
    followers.add(follower('b'));
    followers.clear();
    followers.notify(move);
    await flushMicrotasks();
    followers.notify(hold);
    expect(calls).toEqual(['a: hold failover']);
  });
});
