import type { LaneState } from '../src/page/messages.ts';
import type { Model } from './model.ts';
import { html } from './dom.ts';
import { latencyPlot, phasePlot, type Plot, type PlotData, throughputPlot } from './plots.ts';
import { clearColorCache } from './palette.ts';
import { plottedLanes, within } from './plot-data.ts';

/**
 * One throughput plot per lane (a client under constant load) and a combined latency plot, on a shared time
 * axis.
 */
export function plotsView(host: HTMLElement): {
  render(model: Model): void;
  show(spanMs: number): void;
  recolor(): void;
} {
  let data: PlotData = { span: { from: 0, to: 0 }, samples: [], phases: [] };
  let shown: Model | undefined;
  let plots: Plot[] = [];
  let layoutKey = '';
  let spanMs = 0;
  let width = 0;

  const layOut = (lanes: readonly LaneState[]) => {
    const key = lanes.map(({ name }) => name).join();
    if (key === layoutKey || width === 0) return;
    layoutKey = key;
    for (const plot of plots) plot.destroy();
    plots = plotsOf(lanes, host, width, () => data);
  };

  const draw = () => {
    if (!shown) return;
    const to = shown.samples.at(-1)?.at ?? shown.at;
    const span = { from: to - spanMs, to };
    data = { span, samples: within(shown.samples, span), phases: shown.phases };
    layOut(plottedLanes(shown.lanes, data.samples, span));
    for (const plot of plots) plot.draw();
  };

  new ResizeObserver(([entry]) => {
    width = Math.floor(entry?.contentRect.width ?? 0);
    for (const plot of plots) plot.resize(width);
    draw();
  }).observe(host);

  return {
    render(model) {
      shown = model;
      draw();
    },
    show(ms) {
      spanMs = ms;
      draw();
    },
    recolor() {
      clearColorCache();
      draw();
    },
  };
}

function plotsOf(
  lanes: readonly LaneState[],
  host: HTMLElement,
  width: number,
  getData: () => PlotData,
): Plot[] {
  return [
    phasePlot(addContainer(host), width, getData),
    ...lanes.map((lane) => throughputPlot(addContainer(host, lane), width, lane, getData)),
    latencyPlot(addContainer(host), width, lanes, getData),
  ];
}

function addContainer(host: HTMLElement, lane?: LaneState): HTMLElement {
  const element = html('div', { class: lane ? 'plot strip' : 'plot', 'data-plot': lane?.name });
  host.append(element);
  return element;
}
