import { eventually } from '@switchmaster/testing';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { setDownAfter, startExample, type Example } from '../src/example.ts';
import type { Snapshot } from '../src/page/messages.ts';
import { Dashboard } from './dashboard.ts';
import { launch, openPage } from './helpers.ts';

// A visitor who does not wait for one result before the next click.

/** The sentinels start no failover by themselves. */
const longDownAfterMs = 60_000;
const wait = { timeoutMs: 30_000, intervalMs: 250 };

let example: Example;
let browser: Browser;
let page: Page;
let errors: string[];
let dashboard: Dashboard;

beforeAll(async () => {
  const options = { host: '127.0.0.1', port: 0, replicas: 2, rate: 25, baselines: true };
  [example, browser] = await Promise.all([
    startExample({ ...options, downAfterMs: longDownAfterMs }),
    launch(),
  ]);
  ({ page, errors } = await openPage(browser, example.url, { reducedMotion: 'reduce' }));
  dashboard = new Dashboard(page);
});

afterAll(async () => {
  await browser.close();
  await example[Symbol.asyncDispose]();
});

test('a double-click stops one sentinel', async () => {
  await dashboard.doubleClick('stop-sentinel');
  expect(await dashboard.verdict()).toMatch(/^Stop a sentinel: /);
  expect(await page.locator('[data-sentinel][data-state=dead]').count()).toBe(1);
  await startSentinels();
});

test('overlapping faults have one result, which leaves out a lane that was switched off meanwhile', async () => {
  const old = await dashboard.master();
  await dashboard.doubleClick('failover');
  await dashboard.masterAfter(old);
  await dashboard.toggle('ioredis-sentinel', 'off');
  // Through the API, because on a busy machine a click could take until the result.
  await eventually(async () => expect((await post('faults/stop-sentinel')).status).toBe(200), wait);
  expect(await dashboard.verdict()).toMatch(/^Planned failover \+ Stop a sentinel: .* The new master is/);
  expect(await page.locator('.buttons + .note').innerText()).not.toContain('in progress');
  expect(await dashboard.account()).toContain('left out: ioredis alone (which lost writes).');
  expect(await page.locator('#verdict table').innerText()).not.toContain('ioredis alone');
  const cells = page.locator('[data-lane=ioredis-sentinel]');
  expect(await cells.locator('[data-key=longestGapMs]').innerText()).toBe('–');
  const lost = await cells.locator('[data-key=lost]').innerText();
  expect(lost).toMatch(/^[1-9]/);
  expect(await plottedLosses()).toBe(`${lost} lost`);
  await startSentinels();
});

test('with all lanes off, a failover has a result, and no lane keeps its previous numbers', async () => {
  const { lanes } = await state();
  for (const { name } of lanes) await post(`lanes/${name}`, { enabled: false });
  onTestFinished(async () => {
    for (const { name } of lanes) await post(`lanes/${name}`, { enabled: true });
  });
  await dashboard.press('failover');
  await page.getByText('Planned failover: no switchmaster lane ran throughout').waitFor();
  expect(new Set(await page.locator('[data-key=lost]').allInnerTexts())).toEqual(new Set(['–']));
});

test('a reloaded page plots the losses of more than a minute ago', async () => {
  const before = await plottedLosses();
  await eventually(
    async () => {
      const { samples } = await state();
      const last = samples.findLastIndex(({ lanes }) => lanes.some(({ lost }) => lost > 0));
      expect(samples.length - last).toBeGreaterThan(240);
    },
    { timeoutMs: 120_000, intervalMs: 2000 },
  );
  await page.reload();
  expect(await plottedLosses()).toBe(before);
});

test('the card keeps agreeing with the table about a client that is still down', async () => {
  await dashboard.waitForReplicas();
  await setDownAfter(example.cluster, 2000);
  onTestFinished(() => setDownAfter(example.cluster, longDownAfterMs));
  await dashboard.press('isolate');
  await page.getByText(/Still waiting for replies: .*ioredis alone/).waitFor();
  const first = await dashboard.numbers('ioredis-sentinel', 'ioredis alone');
  const { card, table } = await eventually(async () => {
    const later = await dashboard.numbers('ioredis-sentinel', 'ioredis alone');
    expect(later.table.at(-1)).not.toBe(first.table.at(-1));
    return later;
  }, wait);
  expect(card).toEqual(table);
});

test('the card and the table give the reason for the writes that the partition has failed', async () => {
  const reason = await page.locator('[data-lane=custom-client] .failure').innerText();
  expect(reason).toMatch(/^Last error: \w/);
  expect(await page.locator('#verdict .failure').allInnerTexts()).toContain(reason);
});

test('the card says that a dead master cannot be replaced without a majority of the sentinels', async () => {
  await dashboard.press('kill');
  for (const stopped of [0, 1]) {
    await dashboard.press('stop-sentinel');
    await page.locator('[data-sentinel][data-state=dead]').nth(stopped).waitFor();
  }
  const headline = 'Kill the master + Stop a sentinel (2 times): no failover is possible without a majority';
  await page.getByText(`Isolate the master (earlier) + ${headline}`).waitFor();
  expect(await dashboard.account()).not.toContain('Clients keep writing');
});

test('a lane that cannot connect says when it has given up, and can be switched on again', async () => {
  const row = page.locator('[data-lane=node-redis]');
  await dashboard.toggle('node-redis', 'off');
  await dashboard.toggle('node-redis', 'on');
  await row.getByText('Connecting…').waitFor();
  await row.getByText(/^Gave up connecting\. .* Last error: \w/).waitFor();
  expect(await row.getByRole('switch').isChecked()).toBe(false);
  await dashboard.toggle('node-redis', 'on');
  await row.getByText('Connecting…').waitFor();
});

test('the browser reports no errors', () => {
  expect(errors).toEqual([]);
});

async function startSentinels(): Promise<void> {
  await dashboard.press('start-sentinel');
  await page.locator('[data-link].connected').nth(2).waitFor({ state: 'attached' });
  await page.locator('#verdict[data-state=final]', { hasText: 'Start the sentinel' }).waitFor();
}

/** The losses of "ioredis alone" in the chart of five minutes. */
async function plottedLosses(): Promise<string> {
  await page.locator('#span label', { hasText: '5 min' }).click();
  return await page.locator('[data-plot=ioredis-sentinel] .lost', { hasText: 'lost' }).innerText();
}

async function state(): Promise<Snapshot> {
  return (await (await fetch(`${example.url}/api/state`)).json()) as Snapshot;
}

async function post(path: string, body: object = {}): Promise<Response> {
  const headers = { 'content-type': 'application/json' };
  return await fetch(`${example.url}/api/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
}
