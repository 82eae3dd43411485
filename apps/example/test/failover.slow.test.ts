import { once } from 'node:events';
import { eventually, until, retryOnStall } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { EmailsProcessor } from '../src/features/emails/emails.processor.ts';
import type { LaneState, Snapshot } from '../src/page/messages.ts';
import {
  waitForProgress,
  waitForResult,
  waitForVerification,
  switchmasterLaneNames,
  switchmasterLanes,
  injectFault,
  runExampleApp,
  type RunningExample,
} from './helpers.ts';

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

let running: RunningExample;

beforeAll(async () => {
  // A long down-after, so that a slow master is not failed over.
  running = await runExampleApp({ replicas: 2, downAfterMs: 30_000 });
});

afterAll(() => running[Symbol.asyncDispose]());

/** A failure that an event-loop stall can cause. A lost write is not one of them, so it is never retried. */
class StallError extends Error {}

/**
 * A phase has the time at which this process learns of it: from its own subscription to the sentinels, or from the
 * resolver. In a slow event loop either can be ahead, so each has its own order.
 */
const phaseOrders: readonly (readonly string[])[] = [
  ['elected', 'announced', 'moved'],
  ['hold', 'promoted', 'moved'],
];

/** Throws if a switchmaster lane had a lost, hung or failed operation, or if the phases were out of order. */
function assertLossless(phases: readonly string[], lanes: readonly LaneState[]): void {
  for (const { name, sinceFault } of lanes)
    expect({ name, ...sinceFault }).toMatchObject({ name, lost: 0, hung: 0 });
  const failing = lanes.find(({ sinceFault }) => sinceFault.failed > 0);
  if (failing) throw new StallError(`${failing.name}: ${failing.sinceFault.failed} operations failed`);
  const first = phases.slice(0, 5);
  const isInOrder = (order: readonly string[]): boolean =>
    first.filter((phase) => order.includes(phase)).join() === order.join();
  if (!phaseOrders.every(isInOrder)) throw new StallError(`the phases were ${first.join(', ')}`);
}

/** Retries, because a slow reply briefly makes the cluster look unsettled. */
async function whenSettled(): Promise<Snapshot> {
  const check = async (): Promise<Snapshot> => {
    const state = await running.page.state();
    expect(state.topology).toMatchObject({ phase: 'following', candidate: null, settled: true });
    expect(state.topology.sentinels.map(({ link }) => link)).toEqual(['connected', 'connected', 'connected']);
    return state;
  };
  return await eventually(check, { timeoutMs: 60_000, intervalMs: 100 });
}

test('the initial snapshot shows the switchmaster lanes running and the baselines disabled', async () => {
  const { page } = running;
  await waitForProgress(page);
  const { lanes, topology, faults } = await whenSettled();
  expect(lanes.filter(({ enabled }) => enabled).map(({ name }) => name)).toEqual(switchmasterLaneNames);
  expect(topology.nodes.map(({ role }) => role)).toEqual(['master', 'replica', 'replica']);
  expect(faults.filter(({ repair }) => !repair).map(({ name }) => name)).toContain('failover');
});

test('a planned failover loses no write in the switchmaster lanes, but some in the baseline', () =>
  retryOnStall(
    async () => {
      const { page } = running;
      const { status } = await page.post('/api/lanes/ioredis-sentinel', {
        enabled: true,
        ratePerSecond: 100,
      });
      expect(status).toBe(200);
      await until(() => (page.totals.get('ioredis-sentinel')?.acknowledged ?? 0) > 20);
      await running.example.cluster.settled();
      await waitForResult(page);
      const { topology: before } = await page.state();

      await injectFault(page, 'failover');
      await waitForProgress(page);
      await running.example.cluster.settled();
      await waitForVerification(page);

      const { topology, phases } = await whenSettled();
      expect(topology.master).not.toBe(before.master);
      expect(topology.configEpoch).toBeGreaterThan(before.configEpoch);
      const number = phases.findLast(({ phase }) => phase === 'moved')?.failover;
      const seen = phases
        .filter(({ failover }) => failover === number)
        .sort((a, b) => a.at - b.at)
        .map(({ phase }) => phase);
      assertLossless(seen, await switchmasterLanes(page));
      const { lanes, verdict } = await page.state();
      expect(verdict).toMatchObject({
        incident: { oldMaster: before.master, movedMs: expect.any(Number) as number },
      });
      const baseline = lanes.find(({ name }) => name === 'ioredis-sentinel');
      expect(baseline?.sinceFault.lost).toBeGreaterThan(0);
      // The worker still processes jobs.
      await once(running.example.app.get(EmailsProcessor).worker, 'completed');
    },
    { shouldRetry: (error) => error instanceof StallError },
  ));

test('after a planned failover, the cache lane counts a set() whose key is missing', async () => {
  const { page, example } = running;
  const master = await example.cluster.master();
  // The newest key has not been verified yet.
  const keys = (await master.command('KEYS', 'quotes::code:*')) as readonly string[];
  const newest = Math.max(...keys.map((key) => Number(key.split(':').at(-1))));
  expect(await master.command('DEL', `quotes::code:${newest}`)).toBe(1);
  await waitForProgress(page);
  await waitForVerification(page);
  expect(page.totals.get('cache-manager')?.lost).toBe(1);
});

test('a lane can be disabled, enabled and given a new rate', async () => {
  const { page } = running;
  const off = await page.post('/api/lanes/nestjs', { enabled: false });
  expect(off).toMatchObject({ status: 200, body: { name: 'nestjs', enabled: false } });
  const { acknowledged } = (off.body as LaneState).totals;
  const on = async (): Promise<unknown> =>
    await page.post('/api/lanes/nestjs', { enabled: true, ratePerSecond: 50 });
  expect(await on()).toMatchObject({ status: 200, body: { enabled: true, ratePerSecond: 50 } });
  await waitForProgress(page);
  expect(page.totals.get('nestjs')?.acknowledged).toBeGreaterThan(acknowledged);
});

test('verified writes are deleted, so that memory use stays constant', async () => {
  const { page, example } = running;
  const count = async (): Promise<number> => {
    const { lanes } = await page.state();
    return lanes.reduce((sum, { totals }) => sum + totals.acknowledged, 0);
  };
  await until(async () => (await count()) > 1000);
  await waitForVerification(page);
  const master = await example.cluster.master();
  const keys = Number(await master.command('DBSIZE'));
  const acknowledged = await count();
  // What remains are the cached quotes and the writes made since the last verification.
  expect(keys).toBeLessThan(acknowledged / 2);
});

test('every event stream starts with a snapshot, also after a reconnect', async () => {
  const { url } = running.page;
  const first = async (headers: Record<string, string>): Promise<string> => {
    const abort = new AbortController();
    const response = await fetch(`${url}/api/events`, { headers, signal: abort.signal });
    expect(response.headers.get('content-type')).toBe('text/event-stream');
    let text = '';
    for await (const chunk of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
      text += chunk;
      if (/^data: .*\n\n/m.test(text)) break;
    }
    abort.abort();
    return text;
  };
  expect(await first({})).toMatch(/^retry: \d+\n\nid: \d+\ndata: \{"type":"snapshot",/);
  expect(await first({ 'last-event-id': '5' })).toMatch(/^retry: \d+\n\nid: \d+\ndata: \{"type":"snapshot",/);
});

test.each([
  ['/', /^text\/html/, 'src='],
  ['/page.js', /javascript/, 'uPlot'],
  ['/vendor/uplot/uPlot.min.css', /^text\/css/, '.uplot'],
])('serves %s', async (path, type, part) => {
  const response = await fetch(running.page.url + path);
  expect(response.headers.get('content-type')).toMatch(type);
  expect(await response.text()).toContain(part);
});

test('/health reports Redis as up', async () => {
  await eventually(
    async () => {
      const response = await fetch(`${running.page.url}/health`);
      expect(response.status).toBe(200);
      expect(await response.json()).toMatchObject({
        status: 'ok',
        info: { redis: { status: 'up', phase: 'following', sentinels: '3 of 3' } },
      });
    },
    { timeoutMs: 30_000 },
  );
});

test('/metrics exposes the resolver, the cache and the lanes', async () => {
  const response = await fetch(`${running.page.url}/metrics`);
  expect(response.headers.get('content-type')).toBe('text/plain; version=0.0.4; charset=utf-8');
  const lines = [
    /^switchmaster_phase\{master_name="mymaster",.*phase="following"\} 1$/m,
    /^switchmaster_sentinels\{.*state="connected"\} 3$/m,
    /^switchmaster_config_epoch\{.*\} [1-9]/m,
    /^switchmaster_minority\{.*\} 0$/m,
    /^switchmaster_switches_total\{.*reason="announcement"\} [1-9]/m,
    /^switchmaster_hold_seconds_count\{.*\} [1-9]/m,
    /^switchmaster_stale_master_seconds\{.*\} \d/m,
    /^switchmaster_cache_hits_total\{.*cache="quotes"\} [1-9]/m,
    /^switchmaster_cache_breaker\{.*state="closed"\} 1$/m,
    /^example_operations_total\{lane="ioredis",outcome="acknowledged"\} [1-9]/m,
    /^example_lost_total\{lane="ioredis-sentinel"\} [1-9]/m,
    /^example_operation_seconds_count\{lane="cache-manager"\} [1-9]/m,
    /^process_resident_memory_bytes [1-9]/m,
  ];
  // On a busy machine a sentinel may be briefly unreachable, or the circuit breaker open.
  await eventually(
    async () => {
      const text = await (await fetch(`${running.page.url}/metrics`)).text();
      expect(lines.filter((line) => !line.test(text))).toEqual([]);
    },
    { timeoutMs: 30_000 },
  );
});

test.each([
  { path: '/api/faults/fire', status: 404, message: "Unknown fault 'fire'. Expected one of failover, kill" },
  { path: '/api/lanes/memcached', status: 404, message: "Unknown lane 'memcached'. Expected one of ioredis" },
  { path: '/api/faults/thaw', status: 409, message: 'Nothing is frozen.' },
  {
    path: '/api/lanes/ioredis',
    body: { ratePerSecond: 5000 },
    status: 400,
    message: 'from 1 to 1000, got 5000',
  },
])('POST $path with $body returns $status', async ({ path, body, status, message }) => {
  expect(await running.page.post(path, body)).toEqual({
    status,
    body: expect.objectContaining({ message: expect.stringContaining(message) as string }) as object,
  });
});

test('a fault is refused while another is in progress', async () => {
  const { page, example } = running;
  // The previous failover may not have finished yet.
  await example.cluster.settled();
  const failover = page.post('/api/faults/failover');
  const isInProgress = async (): Promise<boolean> => {
    const { faultReports } = await page.state();
    return faultReports.at(-1)?.fault === 'failover' && faultReports.at(-1)?.state === 'begun';
  };
  await until(isInProgress, { intervalMs: 1 });
  expect(await page.post('/api/faults/stop-sentinel')).toMatchObject({
    status: 409,
    body: { message: expect.stringContaining('is still in progress') as string },
  });
  expect(await failover).toMatchObject({ status: 200, body: { state: 'done' } });
  const { faultReports } = await page.state();
  expect(faultReports.some(({ fault }) => fault === 'stop-sentinel')).toBe(false);
});
