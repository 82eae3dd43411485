import { eventually } from '@switchmaster/testing';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { setDownAfter, startExample, type Example } from '../src/example.ts';
import {
  type LaneName,
  type LaneSample,
  maxSamples,
  type Snapshot,
  type Verdict,
} from '../src/page/messages.ts';
import { none } from '../test/account-fixtures.ts';
import { Chart, timeRanges } from './chart.ts';
import { Dashboard } from './dashboard.ts';
import { launch, openPage, openSnapshot } from './helpers.ts';

/** The counts of a lane in the sample that ended this long ago. */
type Counts = (lane: LaneName, agoMs: number) => Partial<LaneSample>;

const sampleMs = 250;
const wait = { timeoutMs: 30_000, intervalMs: 250 };

/** Each lane fails in a single sample. */
const bursts: Partial<Record<LaneName, { agoMs: number; failed: number }>> = {
  ioredis: { agoMs: 0, failed: 4 },
  'valkey-glide': { agoMs: 10_000, failed: 1 },
  'cache-manager': { agoMs: 15_000, failed: 1614 },
  'custom-client': { agoMs: 30_000, failed: 30 },
};

let example: Example;
let browser: Browser;
let initial: Snapshot;

beforeAll(async () => {
  const options = { host: '127.0.0.1', port: 0, replicas: 2, rate: 25, baselines: true, downAfterMs: 60_000 };
  [example, browser] = await Promise.all([startExample(options), launch()]);
  initial = (await (await fetch(`${example.url}/api/state`)).json()) as Snapshot;
});

afterAll(async () => {
  await browser.close();
  await example[Symbol.asyncDispose]();
});

describe.each([
  { colorScheme: 'light', viewport: { width: 1440, height: 900 }, deviceScaleFactor: 1 },
  { colorScheme: 'dark', viewport: { width: 320, height: 568 }, deviceScaleFactor: 2 },
] as const)('in the $colorScheme theme at $viewport.width px', (options) => {
  test('one sample with failures is a bar in each time range, and its label agrees with the table', async () => {
    const page = await open(options, (lane, agoMs) => {
      const burst = bursts[lane];
      return burst?.agoMs === agoMs ? { failed: burst.failed } : {};
    });
    const chart = new Chart(page);
    for (const range of timeRanges) {
      await chart.show(range);
      for (const lane of Object.keys(bursts)) {
        const { width, height } = await chart.solidRed(lane);
        expect(width, `${lane} in ${range}`).toBeGreaterThanOrEqual(4);
        expect(height, `${lane} in ${range}`).toBeGreaterThanOrEqual(15);
        const { label, table } = await chart.failures(lane);
        expect(label).toBe(`${table} failed`);
      }
      expect(await chart.solidRed('node-redis')).toEqual({ width: 0, height: 0 });
      expect(await chart.failures('node-redis')).toEqual({ label: '', table: '0' });
    }
  });

  test('lost writes are striped in each time range, and do not hide a failure among them', async () => {
    const page = await open(options, (lane, agoMs) => ({
      lost: lane.endsWith('-sentinel') && agoMs < 25_000 ? 25 : 0,
      failed: lane === 'node-redis-sentinel' && agoMs === 10_000 ? 1 : 0,
    }));
    const chart = new Chart(page);
    for (const range of timeRanges) {
      await chart.show(range);
      // Along a vertical line, an even band has one color, whatever its opacity.
      expect(await chart.stripes('ioredis-sentinel'), `stripes in ${range}`).toBeGreaterThanOrEqual(2);
      expect(await chart.solidRed('ioredis-sentinel')).toEqual({ width: 0, height: 0 });
      expect((await chart.solidRed('node-redis-sentinel')).width).toBeGreaterThanOrEqual(4);
    }
  });
});

test('a failure before the time range is neither drawn nor counted', async () => {
  const page = await open({}, (_, agoMs) => ({ failed: agoMs === 30_000 + sampleMs ? 7 : 0 }));
  const chart = new Chart(page);
  await chart.show('1 min');
  expect((await chart.failures('ioredis')).label).toBe('7 failed');
  await chart.show('30 s');
  expect((await chart.failures('ioredis')).label).toBe('');
  expect((await chart.solidRed('ioredis')).width).toBe(0);
});

test('at a rate of 1, the label shows 1/s between two operations too', async () => {
  const slow: Counts = (_, agoMs) => ({ ratePerSecond: 1, acknowledged: agoMs % 1000 === sampleMs ? 1 : 0 });
  expect(await new Chart(await open({}, slow)).value('ioredis')).toBe('1/s');
});

test('after a rate is lowered, the earlier throughput still fits its plot', async () => {
  const { page } = await openPage(browser, example.url);
  onTestFinished(() => page.close());
  const chart = new Chart(page);
  await chart.show('30 s');
  const rate = page.locator('[data-lane=nestjs] input[type=number]');
  await rate.fill('1');
  await rate.press('Enter');
  await eventually(async () => expect(await chart.value('nestjs')).toBe('1/s'), wait);
  expect(await chart.axisLabel('nestjs')).toBe('25');
});

test('on a phone, the labels of two failovers keep a distance', async () => {
  const phases = [36_000, 4000].map(
    (agoMs, i) =>
      ({ type: 'phase', phase: 'announced', at: initial.at - agoMs, failover: i, node: '' }) as const,
  );
  const page = await openSnapshot(browser, example.url, { ...snapshotOf(() => ({})), phases }, {});
  onTestFinished(() => page.close());
  const distances: number[] = [];
  // The second label is left of its line, so the two meet at some width.
  for (let width = 320; width <= 430; width += 10) {
    await page.setViewportSize({ width, height: 700 });
    distances.push((await new Chart(page).labelDistance('announced')) ?? Infinity);
  }
  expect(Math.min(...distances)).toBeGreaterThanOrEqual(7);
  expect(Math.min(...distances)).toBeLessThan(20);
});

test('the result card names each lane as the table does', async () => {
  const lanes = initial.lanes.map((lane) => ({ ...lane, sinceFault: { ...none, failed: 1 } }));
  const participants = lanes.map(({ name }) => ({ name, rates: [25], state: 'counting' }) as const);
  const incident = { faults: [], earlierFaults: [], begunAt: 0, oldMaster: 'a', moves: 1, stalled: false };
  const verdict: Verdict = {
    state: 'final',
    master: 'b',
    settledAt: 0,
    incident: { ...incident, lanes: participants },
  };
  const page = await openSnapshot(browser, example.url, { ...initial, lanes, verdict }, {});
  onTestFinished(() => page.close());
  const card = await page.locator('#verdict tbody th').allInnerTexts();
  const table = await page.locator('[data-lane] strong').allInnerTexts();
  expect(card.toSorted()).toEqual(table.toSorted());
  expect(card).toHaveLength(lanes.length);
});

test('the chart shows the writes that a frozen master has failed, even after their lane is switched off', async () => {
  const { page, errors } = await openPage(browser, example.url);
  onTestFinished(() => page.close());
  const dashboard = new Dashboard(page);
  const chart = new Chart(page);
  await chart.show('5 min');
  await page.locator('#since label', { hasText: 'Total' }).click();
  await setDownAfter(example.cluster, 2000);
  await dashboard.press('freeze');
  await page.locator('[data-lane=custom-client] [data-key=failed].bad').waitFor();
  await dashboard.toggle('custom-client', 'off');
  await eventually(async () => {
    const { label, table } = await chart.failures('custom-client');
    expect(label).toBe(`${table} failed`);
  }, wait);
  expect((await chart.solidRed('custom-client')).width).toBeGreaterThanOrEqual(4);
  expect(errors).toEqual([]);
});

/** Opens the page on five minutes of samples, because a real fault cannot be confined to a given sample. */
async function open(options: BrowserContextOptions, counts: Counts): Promise<Page> {
  const page = await openSnapshot(browser, example.url, snapshotOf(counts), options);
  onTestFinished(() => page.close());
  return page;
}

function snapshotOf(counts: Counts): Snapshot {
  const steady = { enabled: true, ratePerSecond: 25, acknowledged: 6, failed: 0, lost: 0, p99Ms: 1 };
  const samples = Array.from({ length: maxSamples }, (_, i) => {
    const agoMs = (maxSamples - 1 - i) * sampleMs;
    const lanes = initial.lanes.map(({ name }) => ({ lane: name, ...steady, ...counts(name, agoMs) }));
    return { at: initial.at - agoMs, intervalMs: sampleMs, stalled: false, lanes };
  });
  const lanes = initial.lanes.map((lane, i) => {
    const failed = samples.reduce((sum, sample) => sum + (sample.lanes[i]?.failed ?? 0), 0);
    return { ...lane, sinceFault: { ...none, failed } };
  });
  // Writes usually fail during a failover, so the line of a phase must not cover their bar.
  const phases = [{ type: 'phase', phase: 'moved', at: initial.at - 10_000, failover: 1, node: '' }] as const;
  return { ...initial, samples, lanes, phases };
}
