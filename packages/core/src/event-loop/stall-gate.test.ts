import { eventually } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { isLagging, monitorEventLoop } from './event-loop-lag.ts';
import { StallGate } from './stall-gate.ts';
import { areIterationsSlow } from './stalls.ts';

test('a client waits for sentinel events after every event-loop stall, not only after the first', async () => {
  onTestFinished(monitorEventLoop());
  const gate = new StallGate(() => {});
  for (let stall = 0; stall < 3; stall++) {
    await eventually(() => !isLagging() && !gate.blocks());
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120);
    expect(gate.blocks()).toBe(true);
  }
});

test.each([
  ['waits after a single stall', 0, true],
  ['does not wait while every iteration is slow', 4, false],
])('a batch that is exempt %s', async (_, slowIterations, blocks) => {
  onTestFinished(monitorEventLoop());
  await eventually(() => !isLagging() && !areIterationsSlow());
  const stall = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120);
  for (let i = 0; i < slowIterations; i++) await new Promise(setImmediate).then(stall);
  stall();
  expect(new StallGate(() => {}).blocks(() => true)).toBe(blocks);
});
