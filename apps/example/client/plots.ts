import type { LaneName, LaneState, PhaseMessage, Sample } from '../src/page/messages.ts';
import uPlot from 'uplot';
import { html, setText } from './dom.ts';
import { formatCount, formatDuration } from './format.ts';
import { colorOf, fontOf } from './palette.ts';
import { labelsHeight, phaseLines } from './phase-lines.ts';
import {
  averageThroughput,
  highestRate,
  latencies,
  type Problem,
  problems,
  problemsIn,
  type Span,
  throughput,
  timeTicks,
} from './plot-data.ts';
import { problemMarks } from './problem-marks.ts';

/** The input of all plots. */
export type PlotData = { span: Span; samples: readonly Sample[]; phases: readonly PhaseMessage[] };

/** One plot, which fills the width of its container. */
export type Plot = { draw(): void; resize(width: number): void; destroy(): void };

type GetData = () => PlotData;

const gutter = 50;
const stripHeight = 46;
const latencyHeight = 170;
const sync = { key: 'time', scales: ['x', null] as [string, null] };

/** Baselines are dashed, so that they can be told apart without color. */
const dashes: Partial<Record<LaneName, number[]>> = {
  'ioredis-sentinel': [6, 3],
  'node-redis-sentinel': [2, 3],
};

/** The names of a failover's phases, above all other plots. */
export function phasePlot(host: HTMLElement, width: number, getData: GetData): Plot {
  const options = baseOptions(width, labelsHeight, getData, { labels: true });
  const plot = new uPlot({ ...options, series: [{}], axes: [{ show: false }] }, [[]], host);
  return wrap(host, plot, labelsHeight, () => [getData().samples.map(({ at }) => at)]);
}

/** A lane's acknowledged, failed and lost operations. */
export function throughputPlot(
  host: HTMLElement,
  width: number,
  { name, title }: LaneState,
  getData: GetData,
): Plot {
  const color = () => colorOf(host, `--lane-${name}`);
  const fill = () => colorOf(host, `--fill-${name}`);
  const steps = uPlot.paths.stepped?.({ align: -1 });
  const paths = steps ? { paths: steps } : {};
  const value = html('span', { class: 'value' });
  const counts = problems.map((problem) => countLabel(name, problem, getData));
  const parts = [value, ...counts.map(({ element }) => element)].flatMap((part) => [' ', part]);
  host.append(html('p', { class: 'legend', style: `--lane: var(--lane-${name})` }, title, ...parts));
  // Shows the value at the cursor, or the latest one.
  const showValue = ({ cursor }: uPlot) => {
    const { samples } = getData();
    const rate = averageThroughput(samples, name, cursor.idx ?? samples.length - 1);
    setText(value, rate === null ? '' : `${formatCount(rate)}/s`);
  };
  const axisRate = () => highestRate(getData().samples, name);

  const options = baseOptions(width, stripHeight, getData, { labels: false });
  const plot = new uPlot(
    {
      ...options,
      // Held operations complete in one burst. Clip that peak, or it would flatten the rest of the plot.
      scales: { ...options.scales, y: { range: () => [0, axisRate() * 1.8] } },
      axes: [{ show: false }, valueAxis(host, () => [axisRate()], formatCount)],
      series: [{}, { stroke: color, fill, width: 1.5, points: { show: false }, ...dashOf(name), ...paths }],
      hooks: { setCursor: [showValue], setData: [showValue, ...counts.map(({ update }) => update)] },
      // Last, because writes usually fail at a phase of a failover, whose line would cover the bar.
      plugins: [...(options.plugins ?? []), problemMarks(getData, name)],
    },
    [[], []],
    host,
  );
  return wrap(host, plot, stripHeight, () => throughput(getData().samples, name));
}

/** The p99 latency of all lanes, from 0.1 ms to 10 s. */
export function latencyPlot(
  host: HTMLElement,
  width: number,
  lanes: readonly LaneState[],
  getData: GetData,
): Plot {
  host.append(html('p', { class: 'legend' }, 'p99 latency'));
  const options = baseOptions(width, latencyHeight, getData, { labels: false });
  const plot = new uPlot(
    {
      ...options,
      // `distr: 3` is a logarithmic scale. uPlot's enum for it exists only in its type declarations.
      // oxlint-disable-next-line typescript/no-unsafe-enum-assignment
      scales: { ...options.scales, y: { distr: 3, range: [0.1, 10_000] } },
      axes: [
        timeAxis(host, getData),
        valueAxis(
          host,
          () => [0.1, 1, 10, 100, 1000, 10_000],
          (ms) => (ms < 1 ? `${ms} ms` : formatTick(ms)),
        ),
      ],
      series: [
        {},
        ...lanes.map(({ name }) => {
          const stroke = () => colorOf(host, `--lane-${name}`);
          return { stroke, width: 1.5, points: { show: false }, ...dashOf(name) };
        }),
      ],
    },
    [[], ...lanes.map(() => [])],
    host,
  );
  const names = lanes.map(({ name }) => name);
  return wrap(host, plot, latencyHeight, () => latencies(getData().samples, names));
}

/** The number of a lane's failed or lost writes in the time range. */
function countLabel(lane: LaneName, problem: Problem, getData: GetData) {
  const element = html('span', { class: problem });
  const update = () => {
    const { samples, span } = getData();
    const total = problemsIn(samples, span, lane, problem).reduce((sum, { count }) => sum + count, 0);
    setText(element, total > 0 ? `${formatCount(total)} ${problem}` : '');
  };
  return { element, update };
}

function baseOptions(
  width: number,
  height: number,
  getData: GetData,
  lines: { labels: boolean },
): Omit<uPlot.Options, 'series'> {
  return {
    width,
    height,
    ms: 1,
    legend: { show: false },
    padding: [height === latencyHeight ? 10 : 0, 18, 0, lines.labels ? gutter : 0],
    cursor: { sync, y: false, drag: { x: false, y: false }, points: { show: false } },
    scales: {
      x: {
        time: false,
        range: () => {
          const { from, to } = getData().span;
          return [from, to];
        },
      },
    },
    plugins: [phaseLines(getData, lines)],
  };
}

function wrap(host: HTMLElement, plot: uPlot, height: number, data: () => uPlot.AlignedData): Plot {
  plot.root.setAttribute('aria-hidden', 'true');
  return {
    draw: () => plot.setData(data()),
    resize: (width) => plot.setSize({ width, height }),
    destroy: () => {
      plot.destroy();
      host.remove();
    },
  };
}

function valueAxis(host: HTMLElement, splits: () => number[], format: (value: number) => string): uPlot.Axis {
  return {
    size: gutter,
    splits,
    values: (_, values) => values.map(format),
    ...strokes(host),
    font: fontOf(host, 1),
    filter: (_, values) => values,
  };
}

/** Seconds before the latest sample. The axis is fixed and the data scrolls. */
function timeAxis(host: HTMLElement, getData: GetData): uPlot.Axis {
  return {
    size: 28,
    splits: ({ width }) => timeTicks(getData().span, width),
    values: (_, values) => {
      const { to } = getData().span;
      return values.map((at, i) => (i === values.length - 1 ? 'now' : `−${formatCount((to - at) / 1000)} s`));
    },
    ...strokes(host),
    font: fontOf(host, 1),
  };
}

function strokes(host: HTMLElement): Pick<uPlot.Axis, 'stroke' | 'grid' | 'ticks'> {
  return {
    stroke: () => colorOf(host, '--muted'),
    grid: { stroke: () => colorOf(host, '--grid'), width: 1 },
    ticks: { show: false },
  };
}

function dashOf(lane: LaneName): { dash?: number[] } {
  const dash = dashes[lane];
  return dash ? { dash } : {};
}

function formatTick(ms: number): string {
  return ms < 1000 ? formatDuration(ms) : `${ms / 1000} s`;
}
