import { eventually } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { isLagging, monitorEventLoop } from './event-loop-lag.ts';
import { StallGate } from './stall-gate.ts';

test('a client waits for sentinel events after every event-loop stall, not only after the first', async () => {
  onTestFinished(monitorEventLoop());
  const gate = new StallGate(() => {});
  for (let stall = 0; stall < 3; stall++) {
    await eventually(() => !isLagging() && !gate.blocks());
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120);
    expect(gate.blocks()).toBe(true);
  }
});
