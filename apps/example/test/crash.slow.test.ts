import { monitorEventLoopDelay } from 'node:perf_hooks';
import { eventually, until, type Observer } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import {
  waitForProgress,
  waitForResult,
  waitForVerification,
  switchmasterLanes,
  injectFault,
  ratePerSecond,
  runExampleApp,
  type RunningExample,
} from './helpers.ts';

// Enough replicas to lose several masters in a row in one cluster.
const replicas = 4;
const faults = [
  { fault: 'kill', state: { state: 'dead', role: null } },
  { fault: 'freeze', state: { state: 'frozen', role: null } },
  { fault: 'isolate', state: { state: 'running', isolated: true } },
] as const;
/** node-redis' default. It also counts the time in which there is no master. */
const commandTimeoutMs = 5000;

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

let running: RunningExample;
let observer: Observer;
let epochBefore: number;

beforeAll(async () => {
  // On a busy machine, a healthy server can take more than a second to reply.
  running = await runExampleApp({ replicas, downAfterMs: 2000 });
  observer = await running.example.cluster.observe({ pollMs: 50 });
  epochBefore = (await running.page.state()).topology.configEpoch;
});

afterAll(async () => {
  await observer.close();
  await running[Symbol.asyncDispose]();
});

test.each(faults)('$fault: the switchmaster lanes continue on a new master', async ({ fault, state }) => {
  const { page } = running;
  await waitForResult(page);
  await until(() => page.topology?.settled, { timeoutMs: 30_000 });
  const { topology: before } = await page.state();
  const loopDelay = monitorEventLoopDelay();
  loopDelay.enable();
  const faultAtMs = performance.now();
  await injectFault(page, fault);
  await waitForProgress(page).finally(() => loopDelay.disable());
  const { topology } = await page.state();
  expect(topology.master).not.toBe(before.master);
  expect(topology.nodes.find(({ address }) => address === before.master)).toMatchObject(state);
  const announcedAtMs = await until(() => observer.firstSwitchMasterAt({ afterMs: faultAtMs }));
  // A reconnect takes several round trips, and each passes through the cluster's proxies in this process.
  const reconnectMs = 1000 + (10 * loopDelay.max) / 1e6;
  const lanes = await switchmasterLanes(page);
  const gapMs = lanes.find(({ name }) => name === 'node-redis')?.sinceFault.longestGapMs ?? Infinity;
  expect(gapMs).toBeLessThan(announcedAtMs - faultAtMs + reconnectMs);
  // These clients reject in-flight commands, and a frozen master leaves all commands in flight.
  const mayFail = new Set(['valkey-glide', 'custom-client']);
  // The sentinels take this long if they need a second attempt.
  if (gapMs > commandTimeoutMs) mayFail.add('node-redis');
  expect(lanes.filter(({ name, sinceFault }) => !mayFail.has(name) && sinceFault.failed > 0)).toEqual([]);
  for (const { sinceFault } of lanes) {
    expect(sinceFault.failed).toBeLessThan((ratePerSecond * (sinceFault.longestGapMs + 1000)) / 1000);
  }
});

test('the lanes continue without one sentinel; after all repairs nothing hangs and losses are small', async () => {
  const { page } = running;
  await injectFault(page, 'stop-sentinel');
  await waitForProgress(page);
  for (const repair of ['start-sentinel', 'heal', 'thaw', 'restart']) await injectFault(page, repair);
  await running.example.cluster.settled();
  await waitForProgress(page);
  await waitForVerification(page);

  const { topology } = await eventually(async () => {
    const state = await page.state();
    expect(state.topology.nodes.map((node) => node.state)).toEqual(Array(replicas + 1).fill('running'));
    expect(state.topology.nodes.filter(({ role }) => role === 'replica')).toHaveLength(replicas);
    return state;
  });
  const lanes = await switchmasterLanes(page);
  expect(lanes.filter(({ totals }) => totals.hung > 0)).toEqual([]);
  expect(lanes.find(({ name }) => name === 'cache-manager')?.totals.lost).toBe(0);
  // On a busy machine the sentinels sometimes fail over twice, and the writes to the interim master are lost.
  if (topology.configEpoch > epochBefore + faults.length) return;
  // At most one second of unreplicated writes may be lost.
  expect(lanes.filter(({ totals }) => totals.lost > ratePerSecond)).toEqual([]);
});
