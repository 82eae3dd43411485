import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { setImmediate as nextIteration } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Emitter, publish } from './emitter.ts';

interface Events {
  tick: number;
  error: Error;
}

const make = (): {
  emitter: Emitter<Events>;
  received: string[];
  listen: (who: string) => (n: number) => void;
} => {
  const received: string[] = [];
  return {
    emitter: new Emitter<Events>(),
    received,
    listen: (who) => (n) => void received.push(`${who} ${n}`),
  };
};

/** Collects uncaught exceptions instead of letting the test runner report them. */
async function uncaughtDuring(run: () => void): Promise<unknown[]> {
  const uncaught: unknown[] = [];
  const before = process.listeners('uncaughtException');
  process.removeAllListeners('uncaughtException');
  process.on('uncaughtException', (error) => uncaught.push(error));
  try {
    run();
    await new Promise((resolve) => setImmediate(resolve));
  } finally {
    process.removeAllListeners('uncaughtException');
    for (const listener of before) process.on('uncaughtException', listener);
  }
  return uncaught;
}

describe('Emitter', () => {
  it('calls listeners in the order they were added', () => {
    const { emitter, received, listen } = make();
    emitter.on('tick', listen('a'));
    emitter.on('tick', listen('b'));
    emitter.emit('tick', 1);
    expect(received).toEqual(['a 1', 'b 1']);
  });

  it('calls only the listeners of the emitted event', () => {
    const { emitter, received, listen } = make();
    emitter.on('tick', listen('a'));
    emitter.emit('error', new Error('boom'));
    expect(received).toEqual([]);
  });

  it('ignores an event without listeners, even an error', () => {
    const { emitter } = make();
    expect(() => emitter.emit('error', new Error('boom'))).not.toThrow();
  });

  it.each([
    ['the function returned by on()', (undo: () => void) => undo()],
    ['off()', (_: () => void, off: () => void) => off()],
  ])('removes a listener with %s', (_, stop) => {
    const { emitter, received, listen } = make();
    const a = listen('a');
    const undo = emitter.on('tick', a);
    emitter.on('tick', listen('b'));
    stop(undo, () => emitter.off('tick', a));
    emitter.emit('tick', 1);
    expect(received).toEqual(['b 1']);
    expect(undo).not.toThrow();
  });

  it('calls no listener after clear()', () => {
    const { emitter, received, listen } = make();
    emitter.on('tick', listen('a'));
    emitter.clear();
    emitter.emit('tick', 1);
    expect(received).toEqual([]);
  });

  it('allows listeners to be added and removed during an emit', () => {
    const { emitter, received, listen } = make();
    const late = listen('late');
    const undo = emitter.on('tick', (n) => {
      received.push(`once ${n}`);
      undo();
      emitter.on('tick', late);
    });
    emitter.emit('tick', 1);
    emitter.emit('tick', 2);
    expect(received).toEqual(['once 1', 'late 2']);
  });

  it("reports a listener's error as uncaught and still calls the other listeners", async () => {
    const { emitter, received, listen } = make();
    const boom = new Error('boom');
    emitter.on('tick', () => {
      throw boom;
    });
    emitter.on('tick', listen('b'));
    const uncaught = await uncaughtDuring(() => emitter.emit('tick', 1));
    expect(received).toEqual(['b 1']);
    expect(uncaught).toEqual([boom]);
  });

  it('calls a listener once even if it was added twice', () => {
    const { emitter } = make();
    const listener = vi.fn<(n: number) => void>();
    emitter.on('tick', listener);
    emitter.on('tick', listener);
    emitter.emit('tick', 1);
    expect(listener).toHaveBeenCalledOnce();
  });
});

describe('publish()', () => {
  it('reaches a subscriber that joins right after a garbage collection', async () => {
    setFlagsFromString('--expose-gc');
    const collectGarbage = runInNewContext('gc') as () => void;
    const onMessage = vi.fn<() => void>();
    publish('collected', {});
    await nextIteration();
    collectGarbage();
    subscribe('switchmaster:collected', onMessage);
    onTestFinished(() => void unsubscribe('switchmaster:collected', onMessage));
    // Finalizers run in later iterations of the event loop.
    for (let iteration = 0; iteration < 10; iteration++) await nextIteration();
    publish('collected', {});
    expect(onMessage).toHaveBeenCalledOnce();
  });
});
