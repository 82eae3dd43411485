import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LaneRunner } from './lane-runner.ts';
import type { WorkloadContext, RunningWorkload, Workload } from './workload.ts';
import { writeWorkload } from './write-workload.ts';

const title = { name: 'ioredis', title: 'a title', description: 'What it does.', ours: true } as const;
const recorder = { operation: vi.fn<() => void>(), lost: vi.fn<() => void>() };

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

/** A lane that starts one operation every 100 ms. */
function lane(
  operate: (context: WorkloadContext) => Promise<void>,
  kind: Workload['kind'] = 'writes',
): LaneRunner {
  const start = async (context: WorkloadContext): Promise<RunningWorkload> => ({
    operate: () => operate(context),
    close: () => {},
  });
  return new LaneRunner(title, { kind, ratePerSecond: 10, maxPending: 60, start }, recorder);
}

test('counts acknowledged and failed operations, in total and since the last fault', async () => {
  let isHealthy = true;
  const runner = lane(() => (isHealthy ? Promise.resolve() : Promise.reject(new Error('no'))));
  await runner.start();
  await vi.advanceTimersByTimeAsync(1000);
  runner.recordFault();
  isHealthy = false;
  await vi.advanceTimersByTimeAsync(500);
  expect(runner.state()).toMatchObject({
    enabled: true,
    totals: { acknowledged: 10, failed: 5, hung: 0 },
    sinceFault: { acknowledged: 0, failed: 5, hung: 0 },
  });
  expect(runner.sample()).toMatchObject({ acknowledged: 10, failed: 5 });
  expect(runner.sample()).toMatchObject({ acknowledged: 0, failed: 0, p99Ms: null });
  runner.stop();
});

test('operations without a reply count as hung, up to maxPending, and the gap grows', async () => {
  const operate = vi.fn<() => Promise<void>>(() => new Promise(() => {}));
  const runner = lane(operate);
  await runner.start();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(operate).toHaveBeenCalledTimes(60);
  const { totals } = runner.state();
  expect(totals).toMatchObject({ acknowledged: 0, failed: 0, longestGapMs: 9900 });
  expect(totals.hung).toBeGreaterThanOrEqual(49);
  runner.stop();
});

test('operations that are hung when the lane stops stay in the total', async () => {
  const runner = lane(() => new Promise(() => {}));
  for (const hung of [10, 20]) {
    await runner.start();
    await vi.advanceTimersByTimeAsync(6050);
    expect(runner.state()).toMatchObject({ totals: { hung }, sinceFault: { hung: 10 } });
    runner.stop();
    expect(runner.state()).toMatchObject({ totals: { hung }, sinceFault: { hung: 0 } });
  }
});

test('the time to connect is no downtime', async () => {
  const work = { operate: async (): Promise<void> => {}, close: (): void => {} };
  const start = (): Promise<RunningWorkload> => new Promise((resolve) => setTimeout(resolve, 5000, work));
  const runner = new LaneRunner(
    title,
    { kind: 'writes', ratePerSecond: 10, maxPending: 60, start },
    recorder,
  );
  void runner.start();
  await vi.advanceTimersByTimeAsync(4000);
  expect(runner.state()).toMatchObject({ runningSince: null, totals: { longestGapMs: 0 } });
  await vi.advanceTimersByTimeAsync(2000);
  expect(runner.state().totals.longestGapMs).toBeLessThan(200);
  expect(runner.state().runningSince).toBe(Date.now() - 1000);
  runner.stop();
  expect(runner.state().runningSince).toBeNull();
});

test('downtime counts in total after the startup, and for a fault only once there is one', async () => {
  const runner = lane(() => new Promise(() => {}));
  await runner.start();
  await vi.advanceTimersByTimeAsync(3000);
  expect(runner.state().totals.longestGapMs).toBe(2900);
  runner.endStartup();
  await vi.advanceTimersByTimeAsync(500);
  expect(runner.state()).toMatchObject({ totals: { longestGapMs: 500 }, sinceFault: { longestGapMs: 0 } });
  runner.recordFault();
  expect(runner.state().sinceFault.longestGapMs).toBe(500);
  runner.stop();
});

test('an operation interrupted by stop() does not count as failed', async () => {
  let fail = (): void => {};
  const runner = lane(() => new Promise((_, reject) => (fail = () => reject(new Error('closed')))));
  await runner.start();
  await vi.advanceTimersByTimeAsync(100);
  runner.stop();
  fail();
  await vi.advanceTimersByTimeAsync(1000);
  expect(runner.state()).toMatchObject({ enabled: false, totals: { acknowledged: 0, failed: 0 } });
});

test('stop() during connection closes the client once it has connected', async () => {
  const close = vi.fn<() => void>();
  let connected = (_work: RunningWorkload): void => {};
  const start = (): Promise<RunningWorkload> => new Promise((resolve) => (connected = resolve));
  const runner = new LaneRunner(
    title,
    { kind: 'writes', ratePerSecond: 10, maxPending: 60, start },
    recorder,
  );
  const started = runner.start();
  runner.stop();
  connected({ operate: () => Promise.resolve(), close });
  await started;
  expect(close).toHaveBeenCalledOnce();
  expect(runner.enabled).toBe(false);
});

test('a lane whose client gives up is off, and has the reason until it is started again', async () => {
  const start = (): Promise<RunningWorkload> =>
    new Promise((_, reject) => setTimeout(reject, 30_000, new Error('No master.')));
  const runner = new LaneRunner(
    title,
    { kind: 'writes', ratePerSecond: 10, maxPending: 60, start },
    recorder,
  );
  void runner.start();
  await vi.advanceTimersByTimeAsync(30_000);
  expect(runner.state()).toMatchObject({ enabled: false, startFailure: 'No master.' });
  void runner.start();
  expect(runner.state()).toMatchObject({ enabled: true, startFailure: null });
  // The user has ended this attempt, so its failure is not reported.
  runner.stop();
  await vi.advanceTimersByTimeAsync(30_000);
  expect(runner.state()).toMatchObject({ enabled: false, startFailure: null });
});

/** Verifies writes given as `[milliseconds from now, survived]`, after a fault that happens now. */
async function afterVerifying(writes: readonly (readonly [number, boolean])[]): Promise<LaneRunner> {
  const start = async (): Promise<RunningWorkload> => ({ operate: async () => {}, close: () => {} });
  const verify = async (): Promise<boolean[]> => writes.map(([, survived]) => survived);
  const runner = new LaneRunner(
    title,
    { kind: 'writes', ratePerSecond: 10, maxPending: 60, start, verify },
    recorder,
  );
  await runner.start();
  runner.stop();
  runner.recordFault();
  for (const [ms] of writes)
    runner.writeLog.add({
      key: '',
      value: '',
      acknowledged: true,
      startedAt: Date.now() + ms,
      at: Date.now() + ms,
    });
  await runner.verify(Infinity, { command: async () => null }, new AbortController().signal);
  return runner;
}

test('a lost write counts for the last fault only if it was acknowledged around or after that fault', async () => {
  const runner = await afterVerifying([-5000, -10, 10].map((ms) => [ms, false]));
  expect(runner.state()).toMatchObject({ totals: { lost: 3, unverified: 0 }, sinceFault: { lost: 2 } });
});

test('the totals tell when the first and the last lost write were acknowledged', async () => {
  const runner = await afterVerifying([-5000, -10, 10, 20].map((ms) => [ms, ms === 20]));
  expect(runner.state().sinceFault.lostAt).toEqual({ first: Date.now() - 10, last: Date.now() + 10 });
});

test('the next sample tells when the lost writes were acknowledged', async () => {
  const runner = await afterVerifying([-300, -200, -100].map((ms) => [ms, ms === -200]));
  expect(runner.sample().lostAt).toEqual([Date.now() - 300, Date.now() - 100]);
  expect(runner.sample().lostAt).toEqual([]);
});

test('a lost write is not the last verified one', async () => {
  const runner = await afterVerifying([-300, -200, -100].map((ms) => [ms, ms < -100]));
  expect(runner.state().lastVerifiedAt).toBe(Date.now() - 200);
});

test('unverified writes from before the last fault do not count for it', async () => {
  const runner = lane(async ({ writeLog }) =>
    writeLog.add({ key: '', value: '', acknowledged: true, startedAt: 0, at: 0 }),
  );
  await runner.start();
  await vi.advanceTimersByTimeAsync(300);
  runner.recordFault();
  await vi.advanceTimersByTimeAsync(200);
  expect(runner.state()).toMatchObject({
    totals: { unverified: 5 },
    sinceFault: { acknowledged: 2, unverified: 2 },
  });
  runner.stop();
});

test('writes that are acknowledged but lost count as downtime', async () => {
  const runner = await afterVerifying([100, 200, 300, 400, 500].map((ms) => [ms, ms < 200 || ms > 300]));
  expect(runner.state().sinceFault).toMatchObject({ lost: 2, longestGapMs: 200 });
});

/** How a write ends, and after how many milliseconds. */
type Outcome = readonly ['stored' | 'lost' | 'failed', number];

test.each<{ title: string; outcomes: readonly Outcome[]; downtimeMs: number }>([
  { title: 'prompt replies', outcomes: [], downtimeMs: 2 },
  { title: 'a slow reply', outcomes: [['stored', 700]], downtimeMs: 700 },
  { title: 'a failed write', outcomes: [['failed', 2]], downtimeMs: 1002 },
  { title: 'a lost write', outcomes: [['lost', 2]], downtimeMs: 1002 },
  {
    title: 'a failed and a lost write',
    outcomes: [
      ['failed', 2],
      ['lost', 2],
    ],
    downtimeMs: 2002,
  },
])(
  'at one write per second, the downtime with $title is $downtimeMs ms',
  async ({ outcomes, downtimeMs }) => {
    const stored = new Map<unknown, string>();
    const set = async (key: string, value: string): Promise<void> => {
      // The first write is always stored.
      const [outcome, ms] = outcomes[Number(value) - 2] ?? ['stored', 2];
      await new Promise((resolve) => setTimeout(resolve, ms));
      if (outcome === 'failed') throw new Error('no');
      if (outcome === 'stored') stored.set(key, value);
    };
    const runner = new LaneRunner(
      title,
      writeWorkload('ioredis', async () => ({ set, close() {} })),
      recorder,
    );
    runner.ratePerSecond = 1;
    await runner.start();
    runner.recordFault();
    await vi.advanceTimersByTimeAsync(5500);
    const command = async (_: unknown, ...keys: readonly unknown[]) =>
      keys.map((key) => stored.get(key) ?? null);
    await runner.verify(Infinity, { command }, new AbortController().signal);
    expect(runner.state().sinceFault.longestGapMs).toBe(downtimeMs);
    runner.stop();
  },
);

test('lost writes count as downtime even if the lane is started again before they are verified', async () => {
  const start = async ({ writeLog }: WorkloadContext): Promise<RunningWorkload> => ({
    operate: async () =>
      writeLog.add({ key: '', value: '', acknowledged: true, startedAt: Date.now(), at: Date.now() }),
    close: () => {},
  });
  const verify: Workload['verify'] = async (writes) => writes.map((_, i) => i >= 10);
  const runner = new LaneRunner(
    title,
    { kind: 'writes', ratePerSecond: 10, maxPending: 60, start, verify },
    recorder,
  );
  runner.recordFault();
  for (let run = 0; run < 2; run += 1) {
    await runner.start();
    await vi.advanceTimersByTimeAsync(1000);
    runner.stop();
    await vi.advanceTimersByTimeAsync(5000);
  }
  await runner.verify(Infinity, { command: async () => null }, new AbortController().signal);
  expect(runner.state().sinceFault).toMatchObject({ lost: 10, longestGapMs: 900 });
});

test('a cache lane counts hits, misses and outdated reads', async () => {
  const runner = lane(async ({ count }) => {
    count('hits');
    count('lost');
  }, 'cache');
  await runner.start();
  await vi.advanceTimersByTimeAsync(300);
  expect(runner.state().totals).toMatchObject({ acknowledged: 3, lost: 3, cache: { hits: 3, misses: 0 } });
  expect(runner.sample().lostAt).toHaveLength(3);
  runner.stop();
});
