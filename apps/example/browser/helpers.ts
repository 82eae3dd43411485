import { createRequire } from 'node:module';
import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import type { Snapshot } from '../src/page/messages.ts';

const axe = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/** An open page, and the errors that the browser reported. */
export interface PageSession {
  readonly page: Page;
  readonly errors: string[];
}

export async function launch(): Promise<Browser> {
  const executablePath = process.env['CHROMIUM_PATH'];
  if (!executablePath) throw new Error('CHROMIUM_PATH is not set. Run these tests with `pnpm test:browser`.');
  // Chromium's sandbox does not run as root.
  const args = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  return await chromium.launch({ executablePath, args });
}

/** Opens the page, and resolves when it shows the application's state. */
export async function openPage(
  browser: Browser,
  url: string,
  options: BrowserContextOptions = {},
): Promise<PageSession> {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(60_000);
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  page.on('console', (message) => {
    // A 409 is expected: the sentinels occasionally refuse a fault, and the page shows why.
    if (message.type() === 'error' && !/\b409\b/.test(message.text())) errors.push(message.text());
  });
  await page.goto(url);
  await page.locator('#connection[data-state=live]').waitFor();
  await page.locator('[data-traffic]').waitFor();
  return { page, errors };
}

/** Opens the page on a fixed state instead of the application's events. */
export async function openSnapshot(
  browser: Browser,
  url: string,
  snapshot: Snapshot,
  options: BrowserContextOptions,
): Promise<Page> {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(60_000);
  // The page would report a lost connection if the message were not repeated.
  await page.addInitScript(`window.EventSource = class extends EventTarget {
    #data = JSON.stringify(${JSON.stringify(snapshot)});
    #timer = setInterval(() => this.dispatchEvent(new MessageEvent('message', { data: this.#data })), 1000);
    close() { clearInterval(this.#timer); }
  }`);
  await page.goto(url);
  await page.locator('[data-plot] canvas').first().waitFor();
  return page;
}

/** The serious and critical accessibility violations that axe finds. */
export async function accessibilityViolations(page: Page): Promise<string[]> {
  await page.addScriptTag({ path: axe });
  return await page.evaluate<string[]>(`
    axe.run(document, { resultTypes: ['violations'] }).then(({ violations }) => violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .map(({ id, nodes }) => id + ': ' + nodes.map(({ html }) => html).join(' ')))`);
}

/** The texts of the buttons that Tab does not reach. */
export async function unreachedButtons(page: Page): Promise<string[]> {
  const maxTabs = 100;
  const remaining = new Set(await page.locator('button:visible').allInnerTexts());
  for (let i = 0; i < maxTabs && remaining.size > 0; i += 1) {
    await page.keyboard.press('Tab');
    remaining.delete(await page.evaluate<string>('document.activeElement.innerText'));
  }
  return [...remaining];
}

/** By how many pixels the page is wider than its window. */
export async function horizontalOverflow(page: Page): Promise<number> {
  return await page.evaluate<number>('document.documentElement.scrollWidth - window.innerWidth');
}

/** By how many pixels a table is wider than the content of its card. */
export async function tableOverflow(page: Page, id: 'lanes' | 'verdict'): Promise<number> {
  return await page.locator(`#${id}`).evaluate((host: { scrollWidth: number; clientWidth: number }) => {
    return host.scrollWidth - host.clientWidth;
  });
}

/** The lanes whose name is wider than its cell. */
export async function overflowingLanes(page: Page): Promise<string[]> {
  return await page.evaluate<string[]>(`[...document.querySelectorAll('[data-lane] th')]
    .filter((cell) => cell.scrollWidth > cell.clientWidth)
    .map((cell) => cell.parentElement.dataset.lane)`);
}

/** The servers' labels that come within two pixels of their outline. */
export async function crowdedLabels(page: Page): Promise<string[]> {
  return await page.evaluate<string[]>(`[...document.querySelectorAll('#topology .member text')]
    .filter((label) => {
      const { x, y, height } = label.getBBox();
      const outline = label.parentElement.querySelector('.outline');
      return [y, y + height].some((edge) => !outline.isPointInFill(new DOMPoint(x - 2, edge)));
    })
    .map((label) => label.textContent)`);
}

/** Saves a screenshot for the README when run with `--screenshots`. */
export async function screenshot(page: Page, name: string): Promise<void> {
  if (!process.env['SCREENSHOTS']) return;
  await page.screenshot({ path: `${import.meta.dirname}/../docs/${name}.png` });
}
