import type { LaneName, Sample } from '../src/page/messages.ts';
import type uPlot from 'uplot';
import { setText } from './dom.ts';
import { formatCount } from './format.ts';
import { colorOf } from './palette.ts';
import { lostWrites } from './plot-data.ts';

/**
 * Shades each interval with a lost write, and shows their number in `label`. The band has the full height, so that
 * even one lost write is visible.
 */
export function drawLostWrites(
  plot: uPlot,
  label: HTMLElement,
  samples: readonly Sample[],
  lane: LaneName,
): void {
  const { ctx, bbox, root } = plot;
  const counts = lostWrites(samples, lane);
  const xOf = (at: number) => Math.max(bbox.left, Math.round(plot.valToPos(at, 'x', true)));
  ctx.save();
  ctx.fillStyle = colorOf(root, '--lost');
  for (const [i, { at, intervalMs }] of samples.entries()) {
    if (!counts[i]) continue;
    const left = xOf(samples[i - 1]?.at ?? at - intervalMs);
    ctx.fillRect(left, bbox.top, Math.max(1, xOf(at) - left), bbox.height);
  }
  ctx.restore();
  const total = counts.reduce((sum, count) => sum + count, 0);
  setText(label, total > 0 ? `${formatCount(total)} lost` : '');
}
