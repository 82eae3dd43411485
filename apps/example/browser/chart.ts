import type { Page } from 'playwright-core';

export const timeRanges = ['30 s', '1 min', '5 min'] as const;

/** Page object for the throughput plots. They are canvases, so it reads their pixels. */
export class Chart {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  async show(range: (typeof timeRanges)[number]): Promise<void> {
    await this.#page.locator('#span label', { hasText: range }).click();
  }

  /** A lane's failures in the label of its plot and in the table, at the same instant. */
  async failures(lane: string): Promise<{ label: string; table: string }> {
    return await this.#page.evaluate(`({
      label: document.querySelector('[data-plot=${lane}] .legend').textContent.match(/[\\d,]+ failed/)?.[0] ?? '',
      table: document.querySelector('[data-lane=${lane}] [data-key=failed]').textContent,
    })`);
  }

  /** The width and height, in CSS pixels, of what has exactly the color of failed writes. */
  async solidRed(lane: string): Promise<{ width: number; height: number }> {
    return await this.#read(
      lane,
      `const probe = document.body.appendChild(document.createElement('span'));
      probe.style.color = 'var(--danger)';
      const danger = [...getComputedStyle(probe).color.match(/\\d+/g), 255].join();
      probe.remove();
      const heights = columns.map((column) => column.filter((pixel) => pixel.join() === danger).length);
      return {
        width: heights.filter(Boolean).length / devicePixelRatio,
        height: Math.max(...heights) / devicePixelRatio,
      };`,
    );
  }

  /** The throughput in the label of a lane's plot. */
  async value(lane: string): Promise<string> {
    return await this.#page.locator(`[data-plot=${lane}] .value`).innerText();
  }

  /** The label of a lane's vertical axis. */
  async axisLabel(lane: string): Promise<string | undefined> {
    return (await this.#nextTexts(`[data-plot=${lane}] canvas`))[0]?.text;
  }

  /** The distance between two labels of a phase, in CSS pixels, or `undefined` if fewer are drawn. */
  async labelDistance(phase: string): Promise<number | undefined> {
    const [first, second] = (await this.#nextTexts('#plots canvas')).filter(({ text }) => text === phase);
    return first && second && second.left - first.right;
  }

  /** How many red stripes a typical vertical line crosses in the red part of the plot. */
  async stripes(lane: string): Promise<number> {
    return await this.#read(
      lane,
      `const isStripe = ([red, green, , alpha] = []) => red > 1.5 * green && alpha > 170;
      const counts = columns
        .map((column) => column.filter((pixel, y) => isStripe(pixel) && !isStripe(column[y - 1])).length)
        .filter(Boolean);
      return counts.toSorted((a, b) => a - b)[Math.floor(counts.length / 2)] ?? 0;`,
    );
  }

  /** The texts on a canvas when it is next drawn. */
  async #nextTexts(selector: string): Promise<{ text: string; left: number; right: number }[]> {
    return await this.#page.evaluate(`(async () => {
      const context = document.querySelector('${selector}').getContext('2d');
      const texts = [];
      await new Promise((resolve) => {
        context.fillText = (text, x) => {
          const [left, right] = [x, x + context.measureText(text).width].map((one) => one / devicePixelRatio);
          resolve(texts.push({ text, left, right }));
        };
      });
      delete context.fillText;
      return texts;
    })()`);
  }

  /** Runs a script on `columns`: the RGBA values of the lane's plot, without the rows that its label covers. */
  async #read<T>(lane: string, script: string): Promise<T> {
    return await this.#page.evaluate<T>(`(() => {
      const canvas = document.querySelector('[data-plot=${lane}] canvas');
      const label = document.querySelector('[data-plot=${lane}] .legend');
      const covered = label.getBoundingClientRect().bottom - canvas.getBoundingClientRect().top;
      const top = Math.max(0, Math.ceil(covered * devicePixelRatio));
      const { data, width, height } = canvas.getContext('2d').getImageData(0, top, canvas.width, canvas.height - top);
      const pixelAt = (x, y) => data.subarray((y * width + x) * 4, (y * width + x + 1) * 4);
      const columns = Array.from({ length: width }, (_, x) => Array.from({ length: height }, (_, y) => pixelAt(x, y)));
      ${script}
    })()`);
  }
}
