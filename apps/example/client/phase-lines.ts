import type Plot from 'uplot';
import type { PhaseMessage } from '../src/page/messages.ts';
import { fontOf, paletteOf } from './palette.ts';
import { placeLabels } from './label-layout.ts';
import { stepIndexOf, usualOrder } from './phase-steps.ts';
import { holds, type Span } from './plot-data.ts';

/** Phases follow each other closely, so each has its own label row. */
const rowHeight = 14;

export const labelsHeight = usualOrder.length * rowHeight + 4;

/** A uPlot plugin that draws failover phases as vertical lines, and holds as shaded bands. */
export function phaseLines(
  current: () => { phases: readonly PhaseMessage[]; span: Span },
  { labels }: { labels: boolean },
): Plot.Plugin {
  return {
    hooks: {
      drawClear: (plot) => {
        if (labels) return;
        const { phases, span } = current();
        for (const hold of holds(phases, span)) shade(plot, hold, span);
      },
      draw: (plot) => {
        const { phases, span } = current();
        const seen = phases.filter(({ at }) => at >= span.from && at <= span.to);
        const { ctx } = plot;
        ctx.save();
        if (labels) drawLabelled(plot, seen);
        else drawLines(plot, seen);
        ctx.restore();
      },
    },
  };
}

function shade(plot: Plot, { from, to }: Span, span: Span) {
  if (to < span.from) return;
  const { ctx, bbox, root } = plot;
  const left = plot.valToPos(Math.max(from, span.from), 'x', true);
  ctx.save();
  ctx.fillStyle = paletteOf(root).held;
  ctx.fillRect(
    left,
    bbox.top,
    Math.max(2, plot.valToPos(Math.min(to, span.to), 'x', true) - left),
    bbox.height,
  );
  ctx.restore();
}

function drawLines(plot: Plot, phases: readonly PhaseMessage[]) {
  plot.ctx.globalAlpha = 0.55;
  for (const { at } of phases) drawLine(plot, Math.round(plot.valToPos(at, 'x', true)), 0);
}

/** Each line begins at the row of its label. */
function drawLabelled(plot: Plot, phases: readonly PhaseMessage[]) {
  const { ctx, bbox, root } = plot;
  const gap = 4 * devicePixelRatio;
  ctx.font = fontOf(root, devicePixelRatio);
  ctx.textBaseline = 'top';
  ctx.textAlign = 'left';
  const marks = phases.map((each) => ({
    x: Math.round(plot.valToPos(each.at, 'x', true)),
    row: stepIndexOf(each, phases),
    width: ctx.measureText(each.phase).width + gap,
  }));
  const sides = placeLabels(marks, bbox.left + bbox.width, 2 * gap);
  const topOf = (row: number): number => row * rowHeight * devicePixelRatio;
  for (const { x, row } of marks) drawLine(plot, x, topOf(row));
  for (const [i, { x, row, width }] of marks.entries()) {
    const side = sides[i];
    if (!side) continue;
    const left = side === 'right' ? x + gap : x - width;
    const top = bbox.top + topOf(row);
    // Erase the lines of other phases behind the label.
    ctx.clearRect(left, top, width - gap, rowHeight * devicePixelRatio);
    ctx.fillText(phases[i]?.phase ?? '', left, top);
  }
}

/** Draws from `top` pixels below the plot's upper edge down to its lower edge. */
function drawLine({ ctx, bbox, root }: Plot, x: number, top: number) {
  ctx.fillStyle = paletteOf(root).muted;
  ctx.fillRect(x, bbox.top + top, Math.max(1, Math.round(devicePixelRatio)), bbox.height - top);
}
