import { until, retryOnStall } from '@switchmaster/testing';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startExample, type Example, type ExampleOptions } from '../src/example.ts';
import { Dashboard } from './dashboard.ts';
import {
  accessibilityViolations,
  launch,
  horizontalOverflow,
  screenshot,
  unreachedButtons,
  openPage,
  type PageSession,
} from './helpers.ts';

const options: ExampleOptions = { host: '127.0.0.1', port: 0, replicas: 2, rate: 100, baselines: true };
const desktop = { viewport: { width: 1440, height: 1160 }, reducedMotion: 'reduce' } as const;
const phone = {
  viewport: { width: 360, height: 1500 },
  deviceScaleFactor: 2,
  hasTouch: true,
  isMobile: true,
};
/** The expected values of a column across all switchmaster lanes. */
const allZero = new Set(['0']);

let example: Example;
let browser: Browser;
let session: PageSession;
let dashboard: Dashboard;

beforeAll(async () => {
  [example, browser] = await Promise.all([startExample(options), launch()]);
  session = await openPage(browser, example.url, { ...desktop, colorScheme: 'light' });
  dashboard = new Dashboard(session.page);
});

afterAll(async () => {
  await browser.close();
  await example[Symbol.asyncDispose]();
});

test('a planned failover moves the master in the diagram, and no switchmaster lane loses or fails a write', () =>
  retryOnStall(async () => {
    await dashboard.waitForReplicas();
    const old = await dashboard.master();
    await dashboard.press('failover');
    await dashboard.masterAfter(old);
    await session.page.locator('[data-phase=announced].seen').waitFor();
    await screenshot(session.page, 'during');
    // The old master keeps its role for ten more seconds, so no write since the fault is verified yet.
    expect(new Set(await dashboard.ours('lost'))).toEqual(new Set(['pending']));
    expect(new Set(await dashboard.downtimes())).toEqual(new Set(['pending']));
    await dashboard.verdict();
    for (const downtime of await dashboard.downtimes()) expect(downtime).toMatch(/^[\d,]+ ms$/);
    await session.page.locator('[data-phase=demoted].seen').waitFor();
    await dashboard.node(old, '[data-role=replica]');
    // A soft assertion fails the test even if a retry passes: a stall may make a write fail, but never lose one.
    expect.soft(new Set(await dashboard.ours('lost'))).toEqual(allZero);
    expect(new Set(await dashboard.ours('failed'))).toEqual(allZero);
    expect(new Set(await dashboard.ours('hung'))).toEqual(allZero);
    expect(await dashboard.verdict()).toContain('no writes lost');
    const table = await session.page.locator('#verdict table').innerText();
    expect(table).toMatch(/^ioredis with switchmaster\t0\t0\t0\t[\d,]+ ms\nioredis alone\t[1-9]/m);
    await screenshot(session.page, 'light');
    // On a busy machine, the lost writes may have left the default time range by now.
    await session.page.locator('#span label', { hasText: '5 min' }).click();
    await session.page.locator('[data-plot=ioredis-sentinel] .lost', { hasText: /\d lost/ }).waitFor();
    expect(await session.page.locator('[data-plot=ioredis] .lost').innerText()).toBe('');
    await session.page.locator('#span label', { hasText: '1 min' }).click();
  }));

test.each([
  { fault: 'kill', state: 'dead', repair: 'restart' },
  { fault: 'freeze', state: 'frozen', repair: 'thaw' },
  { fault: 'isolate', state: 'isolated', repair: 'heal' },
])(
  '$fault shows the master as $state, the lanes continue on a new one, and $repair restores it',
  async ({ fault, state, repair }) => {
    const old = await dashboard.master();
    await dashboard.press(fault);
    await dashboard.node(old, `[data-state=${state}]`);
    await dashboard.masterAfter(old);
    await dashboard.verdict();
    expect(new Set(await dashboard.ours('hung'))).toEqual(allZero);
    if (fault === 'kill') await darkScreenshot();
    await dashboard.press(repair);
    await dashboard.waitForReplicas();
  },
);

test('a stopped sentinel is shown and can be restarted', async () => {
  const { page } = session;
  await dashboard.press('stop-sentinel');
  const dead = page.locator('[data-sentinel][data-state=dead]');
  await dead.waitFor();
  await dashboard.press('start-sentinel');
  await dead.waitFor({ state: 'detached' });
  await page.locator('[data-link].connected').nth(2).waitFor({ state: 'attached' });
  expect(await page.locator('[data-link].lost').count()).toBe(0);
});

test('a disabled button shows its reason for as long as the reason applies', async () => {
  const { page } = session;
  const note = page.locator('.note:has(+ .buttons)');
  await page.locator('[data-fault=start-sentinel][aria-disabled=true]').dispatchEvent('click');
  const reason = await note.innerText();
  // Use the API, because a click would clear the note. It is refused until the last repair has finished.
  const stop = new URL('/api/faults/stop-sentinel', example.url).href;
  await until(async () => (await page.request.post(stop)).ok(), { intervalMs: 100 });
  await note.filter({ hasText: 'Click a disabled button' }).waitFor();
  expect(await note.innerText()).not.toBe(reason);
  await dashboard.press('start-sentinel');
  await page.locator('[data-link].connected').nth(2).waitFor({ state: 'attached' });
});

test('a lane can be disabled and enabled', async () => {
  const { page } = session;
  const toggle = page.locator('[data-lane=ioredis-sentinel] [role=switch]');
  const plot = page.locator('[data-plot=ioredis-sentinel]');
  await toggle.click();
  await plot.waitFor({ state: 'detached' });
  expect(await toggle.isChecked()).toBe(false);
  await toggle.click();
  await plot.waitFor();
  expect(await toggle.isChecked()).toBe(true);
});

test('the log does not change while paused, and catches up when resumed', async () => {
  const { page } = session;
  const latest = page.locator('#log li').first();
  const pause = page.locator('#pause');
  await pause.click();
  const before = await latest.innerText();
  await dashboard.press('stop-sentinel');
  await pause.filter({ hasText: 'new' }).waitFor();
  expect(await latest.innerText()).toBe(before);
  await pause.hover();
  expect(await accessibilityViolations(page)).toEqual([]);
  await pause.click();
  await latest.filter({ hasNotText: before }).waitFor();
  await dashboard.press('start-sentinel');
});

test.each(['light', 'dark'] as const)(
  'has no serious accessibility violations in the %s theme',
  async (colorScheme) => {
    await session.page.emulateMedia({ colorScheme });
    expect(await accessibilityViolations(session.page)).toEqual([]);
  },
);

test('Tab reaches every button', async () => {
  expect(await unreachedButtons(session.page)).toEqual([]);
});

test('on a phone nothing is wider than the screen', async () => {
  const { page, errors } = await openPage(browser, example.url, { ...phone, colorScheme: 'light' });
  await new Dashboard(page).verdict();
  expect(await horizontalOverflow(page)).toBe(0);
  expect(await accessibilityViolations(page)).toEqual([]);
  await screenshot(page, 'phone');
  expect(errors).toEqual([]);
  await page.close();
});

test('the browser reports no errors', () => {
  expect(session.errors).toEqual([]);
});

test('shows a lost connection and reconnects automatically', async () => {
  const { page } = session;
  const port = Number(new URL(example.url).port);
  await example[Symbol.asyncDispose]();
  await page.getByText('The data below is out of date').waitFor();
  await page.locator('html.stale').waitFor();
  expect(await page.locator('[data-fault][aria-disabled=false]').count()).toBe(0);

  example = await startExample({ ...options, port });
  await page.locator('#connection[data-state=live]').waitFor();
  await page.locator('#banner').waitFor({ state: 'hidden' });
  await page.locator('html.stale').waitFor({ state: 'detached' });
  await page.locator('[data-fault=kill][aria-disabled=false]').waitFor();
});

async function darkScreenshot(): Promise<void> {
  await session.page.emulateMedia({ colorScheme: 'dark' });
  await screenshot(session.page, 'dark');
  await session.page.emulateMedia({ colorScheme: 'light' });
}
