import type { Page } from 'playwright-core';

/** Page object for the topology diagram, the fault buttons and the results. */
export class Dashboard {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  async press(fault: string): Promise<void> {
    await this.#page.locator(`[data-fault=${fault}][aria-disabled=false]`).click();
  }

  async doubleClick(fault: string): Promise<void> {
    // The pause lets a quick fault end between the clicks.
    await this.#page.locator(`[data-fault=${fault}][aria-disabled=false]`).dblclick({ delay: 150 });
  }

  /** Switches a lane on or off. */
  async toggle(lane: string, to: 'on' | 'off'): Promise<void> {
    const row = `[data-lane=${lane}]`;
    await this.#page.locator(`${row} [role=switch]`).click();
    await this.#page.locator(to === 'on' ? `${row}:not(.off)` : `${row}.off`).waitFor();
  }

  /** Lost, Failed, Hung and Downtime of a baseline, in the card and in the table at the same instant. */
  async numbers(lane: string, title: string): Promise<{ card: string[]; table: string[] }> {
    return await this.#page.evaluate(`(() => {
      const row = [...document.querySelectorAll('#verdict tbody tr')].find((tr) => tr.textContent.startsWith('${title}'));
      const texts = (cells) => [...cells].map((cell) => cell.textContent).slice(-4);
      return { card: texts(row.cells), table: texts(document.querySelector('[data-lane=${lane}]').cells) };
    })()`);
  }

  /** The node that the diagram shows the lanes connected to. */
  async master(): Promise<string> {
    return (await this.#page.locator('[data-traffic]').getAttribute('data-traffic')) ?? '';
  }

  /** Resolves when the diagram shows the lanes connected to a new master. */
  async masterAfter(old: string): Promise<string> {
    await this.#page.locator(`[data-traffic]:not([data-traffic="${old}"])`).waitFor();
    const master = await this.master();
    await this.node(master, '[data-role=master]');
    return master;
  }

  async node(address: string, state: string): Promise<void> {
    await this.#page.locator(`[data-node="${address}"]${state}`).waitFor();
  }

  /** Waits for the final result of the last fault and returns its headline. */
  async verdict(): Promise<string> {
    const verdict = this.#page.locator('#verdict[data-state=final]');
    await verdict.waitFor();
    return await verdict.locator('.headline').innerText();
  }

  /** The text of the result and of the phases. */
  async account(): Promise<string> {
    return await this.#page.locator('.verdict').innerText();
  }

  /** The times of the phases that have happened, in the order in which they are drawn. */
  async phaseTimes(): Promise<number[]> {
    const times = await this.#page.locator('#phases .seen b').allInnerTexts();
    return times.map((time) => Number(time.replaceAll(/\D/g, '')));
  }

  /** The position and size of each fault's button in the window. */
  async buttonBoxes(): Promise<unknown> {
    return await this.#page.evaluate(
      `[...document.querySelectorAll('[data-fault]')].map((button) => button.getBoundingClientRect().toJSON())`,
    );
  }

  /** Resolves when all other nodes replicate from the master. */
  async waitForReplicas(): Promise<void> {
    const nodes = await this.#page.locator('[data-node]').count();
    await this.#page.locator('[data-node][data-role=master][data-state=running]').waitFor();
    const replicas = this.#page.locator('[data-node][data-role=replica][data-state=running]');
    await replicas.nth(nodes - 2).waitFor();
    await this.#page
      .locator('.replication.up')
      .nth(nodes - 2)
      .waitFor({ state: 'attached' });
  }

  /** The downtime of every lane, including the baselines. */
  async downtimes(): Promise<string[]> {
    return await this.#page.locator('[data-key=longestGapMs]').allInnerTexts();
  }

  /** One column of the table, for the switchmaster lanes. */
  async ours(key: 'lost' | 'failed' | 'hung'): Promise<string[]> {
    return await this.#page.locator(`[data-ours=true] [data-key=${key}]`).allInnerTexts();
  }
}
