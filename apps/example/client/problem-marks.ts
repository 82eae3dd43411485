import type { LaneName, Sample } from '../src/page/messages.ts';
import type uPlot from 'uplot';
import { colorOf } from './palette.ts';
import { type Problem, problemsIn, type Span } from './plot-data.ts';

/** In CSS pixels. In five minutes, a sample is narrower than one pixel. */
const minWidth = 4;
const stripeWidth = 1.5;
const stripeDistance = 7;

/**
 * A uPlot plugin that draws a lane's lost writes as striped bands, and its failed writes as solid bars. Their
 * height does not depend on the count, so that even one write is visible.
 */
export function problemMarks(
  current: () => { samples: readonly Sample[]; span: Span },
  lane: LaneName,
): uPlot.Plugin {
  const draw = (plot: uPlot) => {
    const { samples, span } = current();
    const intervals = (problem: Problem) => problemsIn(samples, span, lane, problem);
    drawBands(plot, intervals('lost'));
    drawBars(plot, intervals('failed'));
  };
  return { hooks: { draw } };
}

function drawBands(plot: uPlot, intervals: readonly Span[]): void {
  if (intervals.length === 0) return;
  const { ctx, bbox, root } = plot;
  ctx.save();
  ctx.clip(areaOf(plot, intervals, bbox.height));
  ctx.fillStyle = colorOf(root, '--lost');
  ctx.fillRect(bbox.left, bbox.top, bbox.width, bbox.height);
  ctx.strokeStyle = colorOf(root, '--lost-stripe');
  ctx.lineWidth = stripeWidth * devicePixelRatio;
  // uPlot leaves the dashes of the lane's line set.
  ctx.setLineDash([]);
  ctx.stroke(stripesOf(bbox));
  ctx.restore();
}

/** The bars have half the height, so that they stay below the lane's label and do not hide a band. */
function drawBars(plot: uPlot, intervals: readonly Span[]): void {
  const { ctx, bbox, root } = plot;
  ctx.save();
  ctx.fillStyle = colorOf(root, '--danger');
  ctx.fill(areaOf(plot, intervals, Math.round(bbox.height / 2)));
  ctx.restore();
}

/** One path for all intervals, so that those that overlap are painted only once. */
function areaOf(plot: uPlot, intervals: readonly Span[], height: number): Path2D {
  const { bbox } = plot;
  const xOf = (at: number) => Math.round(plot.valToPos(at, 'x', true));
  const area = new Path2D();
  for (const { from, to } of intervals) {
    const width = Math.max(xOf(to) - xOf(from), Math.ceil(minWidth * devicePixelRatio));
    // Widen to the right, or a write would seem to have gone wrong before the fault.
    const left = Math.min(xOf(from), Math.floor(bbox.left + bbox.width) - width);
    area.rect(left, bbox.top + bbox.height - height, width, height);
  }
  return area;
}

function stripesOf({ left, top, width, height }: uPlot.BBox): Path2D {
  const stripes = new Path2D();
  for (let x = left - height; x < left + width; x += stripeDistance * devicePixelRatio) {
    stripes.moveTo(x, top + height);
    stripes.lineTo(x + height, top);
  }
  return stripes;
}
