import { formatAddress, type Replica, type SentinelStatus, type TopologySnapshot } from '@switchmaster/core';
import sliceAnsi from 'slice-ansi';
import type { Colors } from '../../terminal/output.ts';
import { quote } from '../../terminal/quote.ts';
import { wrap } from '../../terminal/wrap.ts';
import type { WatchState } from './state.ts';
import { phaseTimes } from './failover-format.ts';
import { clockTime, formatEvent } from '../../terminal/event-format.ts';

export interface Canvas {
  readonly width: number;
  readonly height: number;
  readonly colors: Colors;
}

/** Renders the view of one master, clipped to the canvas. */
export function render(state: WatchState, now: number, canvas: Canvas): string {
  const above = [
    ...headlineLines(state, canvas),
    ...topologyLines(state.topology, now, canvas.colors),
    '',
    ...failoverLines(state, canvas.colors),
  ];
  const freeRows = Math.max(0, canvas.height - above.length - 2);
  const events =
    freeRows > 0 ? state.recent.slice(-freeRows).map((one) => eventLine(one, canvas.colors)) : [];
  const lines = events.length > 0 ? [...above, '', ...events] : above;
  return fit(lines, canvas);
}

/** Renders a short summary of each master. Masters with an outage come first. */
export function renderAll(states: readonly WatchState[], canvas: Canvas): string {
  const sorted = states.toSorted((a, b) => Number(b.headline?.outage ?? 0) - Number(a.headline?.outage ?? 0));
  const lines = sorted.flatMap((state) => {
    const { topology } = state;
    const headline = headlineLines(state, canvas).slice(0, -1);
    const failover = state.failover ? failoverLines(state, canvas.colors).slice(0, 1) : [];
    return [
      ...(headline.length > 0
        ? headline
        : [`${quote(topology.name, 'terminal')}: ${phaseLabel(topology, canvas.colors)}`]),
      ...failover,
    ];
  });
  return fit(lines, canvas);
}

function fit(lines: readonly string[], { height, width }: Canvas): string {
  return lines
    .slice(0, height)
    .map((line) => sliceAnsi(line, 0, width))
    .join('\n');
}

function headlineLines({ headline, topology }: WatchState, { width, colors }: Canvas): string[] {
  if (!headline) return [];
  const paint = headline.outage ? colors.red : headline.writable === true ? colors.bold : colors.yellow;
  return [...wrap(quote(`${topology.name}: ${headline.text}`, 'terminal'), width).map(paint), ''];
}

export function topologyLines(topology: TopologySnapshot, now: number, colors: Colors): string[] {
  const { name, master, verified, configEpoch, minority, replicas, sentinels } = topology;
  const minorityWarning = minority ? colors.red('  too few sentinels are reachable') : '';
  const head = `${colors.bold(quote(name, 'terminal'))}  ${phaseLabel(topology, colors)}  config epoch ${configEpoch}  ${colors.dim(clockTime(now))}${minorityWarning}`;
  const masterStatus = verified ? colors.green('role verified') : colors.yellow('not verified');
  const masterRow = master ? [row('master', formatAddress(master), masterStatus)] : [];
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

function phaseLabel({ phase, verified }: TopologySnapshot, colors: Colors): string {
  if (phase !== 'following') return colors.yellow(phase);
  return verified ? colors.green(phase) : colors.red('master lost');
}

function row(kind: string, address: string, status: string): string {
  return `${kind.padEnd(9)} ${address.padEnd(22)} ${status}`;
}

function replicaStatus({ healthy, masterLinkDownMs, priority }: Replica, colors: Colors): string {
  const health = healthy ? colors.green('healthy') : colors.red('unhealthy');
  const link = masterLinkDownMs > 0 ? `  link down for ${Math.round(masterLinkDownMs / 1000)} s` : '';
  return `${health}  priority ${priority}${link}`;
}

function sentinelStatus(sentinel: SentinelStatus, { master }: TopologySnapshot, colors: Colors): string {
  const { state, configEpoch } = sentinel;
  const stateLabel = state === 'connected' ? colors.green(state) : colors.red(state);
  const other = sentinel.master && master && formatAddress(sentinel.master) !== formatAddress(master);
  const otherMaster =
    other && sentinel.master ? colors.yellow(`  reports ${formatAddress(sentinel.master)}`) : '';
  return `${stateLabel}${configEpoch === undefined ? '' : `  epoch ${configEpoch}`}${otherMaster}`;
}

function failoverLines({ failover }: WatchState, colors: Colors): string[] {
  if (!failover) return [colors.dim('no failover so far')];
  const { from, to, state, startedAt, reason } = failover;
  const stateLabels = {
    'under-way': colors.yellow('in progress'),
    done: colors.green('done'),
    'called-off': reason ? colors.red(`aborted: ${reason}`) : 'aborted',
  };
  const times = phaseTimes(failover).map(({ phase, ms }) => `${phase} ${colors.bold(`+${ms}`)}`);
  return [
    `failover  ${from} → ${to ?? '?'}  ${stateLabels[state]}  ${colors.dim(clockTime(startedAt))}`,
    // Four phases fit into 80 columns.
    ...[times.slice(0, 4), times.slice(4)].map(
      (lineTimes) => `  ${lineTimes.join('  ')}${lineTimes.length > 0 ? ' ms' : ''}`,
    ),
  ];
}

function eventLine(event: WatchState['recent'][number], colors: Colors): string {
  const { source, text } = formatEvent(event);
  return `${colors.dim(clockTime(event.at))} ${source.padEnd(22)} ${quote(text, 'terminal')}`;
}
