import { eventually } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { isBehind, watchTurns } from '../resolver/turns.ts';
import { UnreadNews } from './unread-news.ts';

test('a client waits for sentinel events after every event-loop stall, not only after the first', async () => {
  onTestFinished(watchTurns());
  const gate = new UnreadNews(() => {});
  for (let stall = 0; stall < 3; stall++) {
    await eventually(() => !isBehind() && !gate.mustBeRead);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120);
    expect(gate.mustBeRead).toBe(true);
  }
});
