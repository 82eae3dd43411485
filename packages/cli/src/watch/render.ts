import { formatAddress, type Replica, type SentinelStatus, type TopologySnapshot } from '@switchmaster/core';
import sliceAnsi from 'slice-ansi';
import type { Colors } from '../output.ts';
import { quote } from '../quote.ts';
import { wrap } from '../wrap.ts';
import type { WatchState } from './state.ts';
import { clockTime, phaseTimes, formatEvent } from './format.ts';

export interface Canvas {
  readonly width: number;
  readonly height: number;
  readonly colors: Colors;
}

/** The whole view, no wider and no higher than the canvas. */
export function render(state: WatchState, now: number, canvas: Canvas): string {
  const above = [
    ...headlineLines(state, canvas),
    ...topologyLines(state.topology, now, canvas.colors),
    '',
    ...failoverLines(state, canvas.colors),
  ];
  const room = Math.max(0, canvas.height - above.length - 2);
  const events = room > 0 ? state.recent.slice(-room).map((one) => eventLine(one, canvas.colors)) : [];
  const lines = events.length > 0 ? [...above, '', ...events] : above;
  return fit(lines, canvas);
}

/** A paragraph for each master. Masters that take no writes come first. */
export function renderAll(states: readonly WatchState[], canvas: Canvas): string {
  const sorted = states.toSorted((a, b) => Number(b.headline?.outage ?? 0) - Number(a.headline?.outage ?? 0));
  const lines = sorted.flatMap((state) => {
    const { name, phase } = state.topology;
    const said = headlineLines(state, canvas).slice(0, -1);
    const failover = state.failover ? failoverLines(state, canvas.colors).slice(0, 1) : [];
    return [...(said.length > 0 ? said : [`${quote(name, 'terminal')}: ${phase}`]), ...failover];
  });
  return fit(lines, canvas);
}

function fit(lines: readonly string[], { height, width }: Canvas): string {
  return lines
    .slice(0, height)
    .map((line) => sliceAnsi(line, 0, width))
    .join('\n');
}

/** The headline of the doctor's report. */
function headlineLines({ headline, topology }: WatchState, { width, colors }: Canvas): string[] {
  if (!headline) return [];
  const paint = headline.outage ? colors.red : colors.bold;
  return [...wrap(quote(`${topology.name}: ${headline.text}`, 'terminal'), width).map(paint), ''];
}

/** The topology alone. */
export function topologyLines(topology: TopologySnapshot, now: number, colors: Colors): string[] {
  const { name, phase, master, verified, configEpoch, minority, replicas, sentinels } = topology;
  const alarm = minority ? colors.red('  most sentinels are out of sight') : '';
  const isLost = phase === 'following' && !verified;
  const calm = isLost
    ? colors.red('master lost')
    : phase === 'following'
      ? colors.green(phase)
      : colors.yellow(phase);
  const head = `${colors.bold(quote(name, 'terminal'))}  ${calm}  config epoch ${configEpoch}  ${colors.dim(clockTime(now))}${alarm}`;
  const said = verified ? colors.green('says master') : colors.yellow('not verified');
  const masterRow = master ? [row('master', formatAddress(master), said)] : [];
  return [
    head,
    '',
    ...masterRow,
    ...replicas.map((replica) => row('replica', formatAddress(replica), replicaStatus(replica, colors))),
    ...sentinels.map((sentinel) =>
      row('sentinel', formatAddress(sentinel), sentinelStatus(sentinel, topology, colors)),
    ),
  ];
}

function row(kind: string, address: string, words: string): string {
  return `${kind.padEnd(9)} ${address.padEnd(22)} ${words}`;
}

function replicaStatus({ healthy, lagBytes, masterLinkDownMs, priority }: Replica, colors: Colors): string {
  const health = healthy ? colors.green('healthy') : colors.red('unhealthy');
  const link = masterLinkDownMs > 0 ? `  link down for ${Math.round(masterLinkDownMs / 1000)} s` : '';
  return `${health}  lag ${lagBytes} B  priority ${priority}${link}`;
}

function sentinelStatus(sentinel: SentinelStatus, { master }: TopologySnapshot, colors: Colors): string {
  const { state, configEpoch } = sentinel;
  const seen = state === 'connected' ? colors.green(state) : colors.red(state);
  const other = sentinel.master && master && formatAddress(sentinel.master) !== formatAddress(master);
  const names = other && sentinel.master ? colors.yellow(`  names ${formatAddress(sentinel.master)}`) : '';
  return `${seen}${configEpoch === undefined ? '' : `  epoch ${configEpoch}`}${names}`;
}

function failoverLines({ failover }: WatchState, colors: Colors): string[] {
  if (!failover) return [colors.dim('no failover so far')];
  const { from, to, state, startedAt, reason } = failover;
  const sign = {
    'under-way': colors.yellow('under way'),
    done: colors.green('done'),
    'called-off': reason ? colors.red(`given up: ${reason}`) : 'called off',
  };
  const times = phaseTimes(failover).map(({ phase, ms }) => `${phase} ${colors.bold(`+${ms}`)}`);
  return [
    `failover  ${from} → ${to ?? '?'}  ${sign[state]}  ${colors.dim(clockTime(startedAt))}`,
    // Four phases fit into 80 columns.
    ...[times.slice(0, 4), times.slice(4)].map(
      (some) => `  ${some.join('  ')}${some.length > 0 ? ' ms' : ''}`,
    ),
  ];
}

function eventLine(event: WatchState['recent'][number], colors: Colors): string {
  const { who, what } = formatEvent(event);
  return `${colors.dim(clockTime(event.at))} ${who.padEnd(22)} ${quote(what, 'terminal')}`;
}
