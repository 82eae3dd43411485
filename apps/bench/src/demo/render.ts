import type { Colors } from '../util/terminal.ts';
import { formatCount } from '../util/numbers.ts';
import { type Cell, columnOf, strip } from './strip.ts';
import type { ClientView, View } from './view.ts';

const indent = '  ';
const noteWidth = 24;
const timeWidth = 10;
const minColumnsPerLabel = 8;

const symbols = {
  persisted: { symbol: '█', meaning: 'acknowledged', color: 'green' },
  stale: { symbol: '▒', meaning: 'acknowledged by the old master', color: 'magenta' },
  lost: { symbol: 'x', meaning: 'acknowledged and lost', color: 'red' },
  noReply: { symbol: '·', meaning: 'no reply', color: 'yellow' },
} as const satisfies Partial<Record<Cell, unknown>>;

/** Renders a run: one strip chart per client, followed by the event timeline. */
export function renderView(view: View, width: number, colors: Colors): string {
  const nameWidth = Math.max(...view.clients.map(({ name }) => name.length), 'sentinels'.length);
  const left = indent.length + nameWidth + 2;
  const stripWidth = width - left - 2 - noteWidth;
  const strips = view.clients.map(({ marks }) => strip(marks, view.window, stripWidth, view.now));
  const paint = (cell: Cell): string =>
    cell === 'future' ? ' ' : colors[symbols[cell].color](symbols[cell].symbol);
  const row = ({ name, note, status }: ClientView, i: number): string => {
    const statusColors = { neutral: colors.reset, good: colors.green, bad: colors.red };
    return `${indent}${colors.bold(name.padEnd(nameWidth))}  ${strips[i]?.map(paint).join('')}  ${statusColors[status](note)}`;
  };
  const shown = new Set(strips.flat());
  const legend = (Object.keys(symbols) as (keyof typeof symbols)[])
    .filter((cell) => shown.has(cell))
    .map((cell) => `${paint(cell)} ${colors.dim(symbols[cell].meaning)}`);
  return [
    `${colors.bold(view.title)}  ${view.action}  ${colors.dim(view.stage)}`.trimEnd(),
    '',
    ...view.clients.map(row),
    ' '.repeat(left) + colors.dim(renderAxis(view, stripWidth)),
    indent + legend.join('  '),
    '',
    ...renderTimeline(view, nameWidth, colors),
  ].join('\n');
}

/** The time axis: `^ fault`, then as many second marks as fit. */
function renderAxis({ window }: View, width: number): string {
  const columnsPerSecond = (width / (window.to - window.from)) * 1000;
  const step = Math.max(1, Math.ceil(minColumnsPerLabel / columnsPerSecond));
  let line = '';
  for (let second = 0; second * 1000 <= window.to; second += step) {
    const label = second === 0 ? '^ fault' : `^ ${second} s`;
    const column = columnOf(second * 1000, window, width);
    if (column + label.length <= width) line = line.padEnd(column) + label;
  }
  return line;
}

function renderTimeline({ timeline, clients }: View, nameWidth: number, colors: Colors): string[] {
  const names = new Set(clients.map(({ name }) => name));
  return timeline.map(({ atMs, source, text, bad = false }) => {
    const time = colors.dim(`${formatCount(atMs)} ms`.padStart(timeWidth));
    const paint = bad ? colors.red : names.has(source) ? colors.reset : colors.dim;
    return `${time}  ${paint(`${source.padEnd(nameWidth)}  ${text}`)}`;
  });
}
