import { eventually } from '@switchmaster/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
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

test.each([
  ['Node.js', true, false],
  ['Deno', false, true],
])('on %s, a batch that is exempt from the wait', async (_, isNode, blocks) => {
  vi.resetModules();
  vi.doMock('../runtime.ts', () => ({ isNode }));
  onTestFinished(() => {
    vi.doUnmock('../runtime.ts');
    vi.resetModules();
  });
  const copy = await import('./stall-gate.ts');
  onTestFinished(monitorEventLoop());
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120);
  expect(new copy.StallGate(() => {}).blocks(() => true)).toBe(blocks);
});
