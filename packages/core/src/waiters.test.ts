import { createHook } from 'node:async_hooks';
import { getEventListeners } from 'node:events';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { SwitchmasterError } from './errors.ts';
import { linkSignals, untilAborted, Waiters, GiveUpError } from './waiters.ts';

const diagnose = (): SwitchmasterError => new SwitchmasterError('MASTER_UNREACHABLE', 'r1:6379 is away');

/** A condition that the test can make true. */
function condition(): { attempt: () => string | undefined; value: string | undefined; queried: number } {
  const state = {
    value: undefined as string | undefined,
    queried: 0,
    attempt: (): string | undefined => {
      state.queried += 1;
      return state.value;
    },
  };
  return state;
}

const listeners = (signal: AbortSignal): number => getEventListeners(signal, 'abort').length;

const timers: NodeJS.Timeout[] = [];
const hook = createHook({
  init: (_id, type, _trigger, resource) =>
    void (type === 'Timeout' && timers.push(resource as NodeJS.Timeout)),
});
beforeEach(() => {
  timers.length = 0;
  hook.enable();
  return () => void hook.disable();
});

/** The intervals of this test that keep the process alive. The test runner's own timers come and go, but do not repeat. */
const countRefTimers = (): number =>
  timers.filter(
    (timer) => timer.hasRef() && Reflect.get(timer, '_repeat') && !Reflect.get(timer, '_destroyed'),
  ).length;

describe('Waiters', () => {
  it('resolves immediately if the condition already holds', async () => {
    const room = new Waiters();
    await expect(room.wait(() => 'master', undefined, diagnose)).resolves.toBe('master');
    expect(countRefTimers()).toBe(0);
  });

  it('resolves when a check finds the condition true', async () => {
    const room = new Waiters();
    const found = condition();
    const waiting = room.wait(found.attempt, undefined, diagnose);
    room.check();
    found.value = 'master';
    room.check();
    await expect(waiting).resolves.toBe('master');
  });

  it('checks every waiter', async () => {
    const room = new Waiters();
    const found = condition();
    const all = Promise.all([1, 2, 3].map(() => room.wait(found.attempt, undefined, diagnose)));
    found.value = 'master';
    room.check();
    await expect(all).resolves.toEqual(['master', 'master', 'master']);
  });

  it.each(['at once', 'later'])('throws what the attempt throws %s', async (when) => {
    const room = new Waiters();
    const boom = new Error('boom');
    let broken = when === 'at once';
    const waiting = room.wait(
      () => {
        if (broken) throw boom;
        return undefined;
      },
      undefined,
      diagnose,
    );
    broken = true;
    room.check();
    await expect(waiting).rejects.toBe(boom);
    expect(countRefTimers()).toBe(0);
  });

  it('rejects all waiters with rejectAll()', async () => {
    const room = new Waiters();
    const closed = new SwitchmasterError('CLOSED', 'closed');
    const all = Promise.allSettled([1, 2].map(() => room.wait(() => undefined, undefined, diagnose)));
    room.rejectAll(closed);
    await expect(all).resolves.toEqual([1, 2].map(() => ({ status: 'rejected', reason: closed })));
  });

  it('keeps the process alive while a call is waiting', async () => {
    const room = new Waiters();
    const found = condition();
    const two = [room.wait(found.attempt, undefined, diagnose), room.wait(() => 'b', undefined, diagnose)];
    expect(countRefTimers()).toBe(1);
    found.value = 'a';
    room.check();
    await Promise.all(two);
    expect(countRefTimers()).toBe(0);
  });

  it('stops checking a waiter that has finished', async () => {
    const room = new Waiters();
    const found = condition();
    const controller = new AbortController();
    const waiting = room.wait(found.attempt, controller.signal, diagnose);
    controller.abort();
    await expect(waiting).rejects.toThrow('aborted');
    const { queried } = found;
    room.check();
    expect(found.queried).toBe(queried);
  });
});

describe('an aborted signal', () => {
  const timeout = (): Error => new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  const changedMind = new Error('changed my mind');

  it.each([
    ['before', (controller: AbortController, reason: Error) => controller.abort(reason), () => {}],
    ['while waiting', () => {}, (controller: AbortController, reason: Error) => controller.abort(reason)],
  ])('%s: a timeout yields the diagnosis, and any other reason is rethrown', async (_, before, onCall) => {
    for (const [reason, expected] of [
      [timeout(), { code: 'MASTER_UNREACHABLE', message: 'r1:6379 is away. The call timed out.' }],
      [new GiveUpError(), { code: 'MASTER_UNREACHABLE', message: 'r1:6379 is away' }],
      [changedMind, changedMind],
    ] as const) {
      const room = new Waiters();
      const controller = new AbortController();
      before(controller, reason);
      const waiting = room.wait(() => undefined, controller.signal, diagnose);
      onCall(controller, reason);
      await expect(waiting).rejects.toMatchObject(expected);
      expect(listeners(controller.signal)).toBe(0);
      expect(countRefTimers()).toBe(0);
    }
  });

  it('from AbortSignal.timeout() counts as a timeout', async () => {
    const waiting = new Waiters().wait(() => undefined, AbortSignal.timeout(5), diagnose);
    await expect(waiting).rejects.toMatchObject({
      code: 'MASTER_UNREACHABLE',
      cause: { name: 'TimeoutError' },
    });
  });

  it("yields the diagnosis' code, with the abort reason as the cause", async () => {
    const reason = timeout();
    const waiting = new Waiters().wait(() => undefined, AbortSignal.abort(reason), diagnose);
    await expect(waiting).rejects.toMatchObject({ name: 'SwitchmasterError', cause: reason });
  });

  it('without a reason yields the standard AbortError', async () => {
    const waiting = new Waiters().wait(() => undefined, AbortSignal.abort(), diagnose);
    await expect(waiting).rejects.toMatchObject({ name: 'AbortError' });
  });

  it('takes precedence even if the condition already holds', async () => {
    const waiting = new Waiters().wait(() => 'master', AbortSignal.abort(changedMind), diagnose);
    await expect(waiting).rejects.toBe(changedMind);
  });
});

describe('untilAborted', () => {
  it('returns the result of the work if there is no signal', async () => {
    await expect(untilAborted(Promise.resolve(1), undefined, () => {}, diagnose)).resolves.toBe(1);
  });

  it.each([
    ['resolves', () => Promise.resolve('done'), { status: 'fulfilled', value: 'done' }],
    ['rejects', () => Promise.reject(new Error('boom')), { status: 'rejected', reason: new Error('boom') }],
  ])('removes its abort listener when the work %s', async (_, work, expected) => {
    const { signal } = new AbortController();
    const [result] = await Promise.allSettled([untilAborted(work(), signal, () => {}, diagnose)]);
    expect(result).toEqual(expected);
    expect(listeners(signal)).toBe(0);
  });

  it('discards a result that arrives after the abort', async () => {
    const late: string[] = [];
    const socket = Promise.withResolvers<string>();
    const controller = new AbortController();
    const waiting = untilAborted(socket.promise, controller.signal, (value) => late.push(value), diagnose);
    controller.abort(new Error('enough'));
    await expect(waiting).rejects.toThrow('enough');
    expect(late).toEqual([]);
    socket.resolve('socket');
    await vi.waitFor(() => expect(late).toEqual(['socket']));
  });
});

describe('linkSignals', () => {
  it.each(['the first', 'the second'])('aborts with %s, with the same reason', (which) => {
    const [a, b] = [new AbortController(), new AbortController()];
    const { signal } = linkSignals(a.signal, b.signal);
    expect(signal.aborted).toBe(false);
    const reason = new Error('enough');
    (which === 'the first' ? a : b).abort(reason);
    expect(signal.reason).toBe(reason);
  });

  it('is already aborted if an input is', () => {
    expect(linkSignals(AbortSignal.abort('a'), new AbortController().signal).signal.reason).toBe('a');
    expect(linkSignals(undefined, AbortSignal.abort('b')).signal.reason).toBe('b');
  });

  it('removes its listeners on unlink()', () => {
    const [a, b] = [new AbortController(), new AbortController()];
    const { signal, unlink } = linkSignals(a.signal, b.signal);
    expect([listeners(a.signal), listeners(b.signal)]).toEqual([1, 1]);
    unlink();
    expect([listeners(a.signal), listeners(b.signal)]).toEqual([0, 0]);
    a.abort();
    expect(signal.aborted).toBe(false);
  });
});
