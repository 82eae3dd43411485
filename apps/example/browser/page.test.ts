import { eventually, until, retryOnStall } from '@switchmaster/testing';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { faultCatalog } from '../src/cluster/fault-catalog.ts';
import { setDownAfter, startExample, type Example, type ExampleOptions } from '../src/example.ts';
import { Dashboard } from './dashboard.ts';
import {
  accessibilityViolations,
  crowdedLabels,
  launch,
  horizontalOverflow,
  overflowingLanes,
  screenshot,
  tableOverflow,
  unreachedButtons,
  openPage,
  type PageSession,
} from './helpers.ts';

const options: ExampleOptions = { host: '127.0.0.1', port: 0, replicas: 2, rate: 100, baselines: true };
const desktop = { viewport: { width: 1440, height: 1340 }, reducedMotion: 'reduce' } as const;
const phone = {
  viewport: { width: 360, height: 1500 },
  deviceScaleFactor: 2,
  hasTouch: true,
  isMobile: true,
};
/** The expected values of a column across all switchmaster lanes. */
const allZero = new Set(['0']);
const wait = { timeoutMs: 20_000, intervalMs: 250 };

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

test('there is no downtime before the first fault', async () => {
  expect(new Set(await dashboard.downtimes())).toEqual(new Set(['none']));
});

test('the page explains the product, the diagram, the phases and each column', async () => {
  const { page } = session;
  expect(await page.locator('#intro').innerText()).toMatch(/^switchmaster keeps .* for about a second/);
  expect(await page.locator('#topology + .caption').innerText()).toMatch(
    /S1 .* sentinels.* epoch .*: a version number/,
  );
  expect(await page.locator('#topology + .caption').innerText()).toContain(
    'A stale master has been replaced',
  );
  expect(await page.locator('#topology + .caption').innerText()).toContain('baseline lanes are not drawn');
  expect(await page.locator('.caption:has(+ #plots)').innerText()).toMatch(
    /gray band.* red bars mark failed writes.* striped band.* visible time range/,
  );
  expect(await page.locator('#columns').innerText()).toMatch(/starts none while 2,000 .* 100 for the cache/);
  expect(await page.locator('#phases figcaption').innerText()).toContain('Phases of the failover');
  expect(await page.locator('#phases small:visible').count()).toBe(7);
  const [, ...headings] = await page.locator('#lanes thead th').allInnerTexts();
  expect(await page.locator('#columns dt:has(+ dd:visible)').allInnerTexts()).toEqual(headings);
});

test('each button says what it does, without a pointer', async () => {
  const { page } = session;
  const descriptions = await page.locator('[data-fault] small:visible').allInnerTexts();
  expect(descriptions).toEqual(faultCatalog.map(({ description }) => description));
  expect(await page.locator('[data-fault=restart]').innerText()).toContain('killed nodes');
});

test('a planned failover moves the master in the diagram, and no switchmaster lane loses or fails a write', () =>
  retryOnStall(async () => {
    await session.page.locator('#verdict:is([data-state=idle], [data-state=final])').waitFor();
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
    const times = await dashboard.phaseTimes();
    expect(times).toEqual(times.toSorted((a, b) => a - b));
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

test('on a phone nothing is wider than the screen', async () => {
  const { page, errors } = await openPage(browser, example.url, { ...phone, colorScheme: 'light' });
  await new Dashboard(page).verdict();
  expect(await horizontalOverflow(page)).toBe(0);
  expect(await accessibilityViolations(page)).toEqual([]);
  await screenshot(page, 'phone');
  expect(errors).toEqual([]);
  await page.close();
});

test.each([
  { fault: 'kill', state: 'dead', repair: 'restart' },
  { fault: 'freeze', state: 'frozen', repair: 'thaw' },
  { fault: 'isolate', state: 'isolated', repair: 'heal' },
])(
  '$fault shows the master as $state, the lanes continue on a new one, a reloaded tab agrees, and $repair restores it',
  async ({ fault, state, repair }) => {
    const old = await dashboard.master();
    await dashboard.press(fault);
    await dashboard.node(old, `[data-state=${state}]`);
    await dashboard.masterAfter(old);
    await session.page.locator('#phases [data-phase=moved].seen').waitFor();
    const { page: tab } = await openPage(browser, example.url, desktop);
    onTestFinished(() => tab.close());
    await expectSameAccount(tab, /Clients moved after|The new master is/);
    await dashboard.verdict();
    await tab.reload();
    await expectSameAccount(tab, /The new master is/);
    await tab.close();
    expect(new Set(await dashboard.ours('hung'))).toEqual(allZero);
    if (fault === 'kill') await darkScreenshot();
    await dashboard.press(repair);
    await session.page.getByText('The former master is back').waitFor();
    await dashboard.waitForReplicas();
    await dashboard.verdict();
  },
);

test('a master that is unfrozen before a failover has not changed', async () => {
  // On a busy machine, two clicks take longer than the sentinels usually wait.
  await setDownAfter(example.cluster, 60_000);
  onTestFinished(() => setDownAfter(example.cluster, 1000));
  const old = await dashboard.master();
  await dashboard.press('freeze');
  await session.page.getByText('Clients are waiting').waitFor();
  await dashboard.press('thaw');
  await session.page.getByText('The master is back').waitFor();
  expect(await dashboard.account()).not.toContain('waiting');
  expect(await dashboard.verdict()).toContain('The master has not changed.');
  expect(await dashboard.master()).toBe(old);
});

test('with a result, the tables fit their cards at every width', async () => {
  const { page } = session;
  onTestFinished(() => page.setViewportSize(desktop.viewport));
  await dashboard.verdict();
  for (const width of [1280, 1152, 1024, 981, 900, 768, 390, 320]) {
    await page.setViewportSize({ width, height: 800 });
    // The plots are resized in the next frame.
    await eventually(async () => {
      expect({
        width,
        page: await horizontalOverflow(page),
        lanes: await tableOverflow(page, 'lanes'),
        verdict: await tableOverflow(page, 'verdict'),
        names: await overflowingLanes(page),
      }).toEqual({ width, page: 0, lanes: 0, verdict: 0, names: [] });
    }, wait);
  }
});

test.each([1440, 981, 360, 320])("at %i px, the servers' labels fit their outlines", async (width) => {
  const { page } = await openPage(browser, example.url, { viewport: { width, height: 800 } });
  onTestFinished(() => page.close());
  expect(await crowdedLabels(page)).toEqual([]);
});

test('after “Skip to the faults”, the buttons and the result are both in view', async () => {
  const viewport = { width: 1280, height: 800 };
  const { page } = await openPage(browser, example.url, { ...desktop, viewport });
  onTestFinished(() => page.close());
  await page.locator('.skip').press('Enter');
  await page.locator('#faults:focus').waitFor();
  for (const card of ['#buttons', '#verdict']) {
    const { y = -1, height = 0 } = (await page.locator(card).boundingBox()) ?? {};
    expect(y).toBeGreaterThanOrEqual(0);
    expect(y + height).toBeLessThanOrEqual(viewport.height);
  }
});

test('on a phone, the buttons stay in place while a fault replaces the last result', async () => {
  const { page } = await openPage(browser, example.url, { ...phone, viewport: { width: 390, height: 844 } });
  onTestFinished(() => page.close());
  const onPhone = new Dashboard(page);
  await onPhone.verdict();
  const boxes = await onPhone.buttonBoxes();
  await page.locator('[data-fault=stop-sentinel][aria-disabled=false]').tap();
  await page.getByText('Clients keep writing').waitFor();
  expect(await onPhone.buttonBoxes()).toEqual(boxes);
  await onPhone.verdict();
  expect(await onPhone.buttonBoxes()).toEqual(boxes);
  await onPhone.press('start-sentinel');
  await page.locator('[data-link].connected').nth(2).waitFor({ state: 'attached' });
});

test('on a small phone, a tap on a fault brings the result into view', async () => {
  const viewport = { width: 320, height: 568 };
  const { page } = await openPage(browser, example.url, { ...phone, viewport });
  onTestFinished(() => page.close());
  await page.locator('[data-fault=stop-sentinel][aria-disabled=false]').tap();
  await page.getByText('Clients keep writing').waitFor();
  // In one step, because the headline is replaced when the card changes.
  const { top, bottom } = await page.evaluate<{ top: number; bottom: number }>(
    `document.querySelector('.headline').getBoundingClientRect().toJSON()`,
  );
  expect(top).toBeGreaterThanOrEqual(0);
  expect(bottom).toBeLessThanOrEqual(viewport.height);
  await dashboard.verdict();
  await dashboard.press('start-sentinel');
  await page.locator('[data-link].connected').nth(2).waitFor({ state: 'attached' });
});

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
  const note = page.locator('.buttons + .note');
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
  // A lane keeps its plot while it has failed or lost writes in the time range.
  await page.locator('#span label', { hasText: '30 s' }).click();
  const toggle = page.locator('[data-lane=cache-manager] [role=switch]');
  const plot = page.locator('[data-plot=cache-manager]');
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

/** Retries, because the two tabs do not receive a message at the same instant. */
async function expectSameAccount(tab: Page, expected: RegExp): Promise<void> {
  await eventually(async () => {
    const [account, original] = await Promise.all([new Dashboard(tab).account(), dashboard.account()]);
    expect(account).toMatch(expected);
    expect(account).toBe(original);
  }, wait);
}

async function darkScreenshot(): Promise<void> {
  await session.page.emulateMedia({ colorScheme: 'dark' });
  await screenshot(session.page, 'dark');
  await session.page.emulateMedia({ colorScheme: 'light' });
}
