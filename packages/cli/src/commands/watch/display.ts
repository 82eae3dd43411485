import { createLogUpdate } from 'log-update';
import type { TopologySnapshot } from '@switchmaster/core';
import type { Context } from '../../terminal/context.ts';
import { membersOf } from '../../snapshot/members.ts';
import { renderMembers } from '../../snapshot/render-members.ts';
import type { Output } from '../../terminal/output.ts';
import { quote } from '../../terminal/quote.ts';
import { wrap } from '../../terminal/wrap.ts';
import { EventLabels } from './event-labels.ts';
import type { Failover } from './failover.ts';
import { clockMs, type WatchEvent } from '../../terminal/event.ts';
import { render, renderAll, topologyLines } from './render.ts';
import type { Health } from './health.ts';
import type { WatchState } from './state.ts';
import { phaseTimes, formatFailover } from './failover-format.ts';
import { formatEvent } from '../../terminal/event-format.ts';

export interface Display {
  /** `state` is the entry of `all` that `event` belongs to. */
  show(all: readonly WatchState[], state: WatchState, event: WatchEvent): void;
  /** Restores the terminal, and leaves the last frame on the screen. */
  close(): void;
}

export function createDisplay(context: Context, output: Output, names: readonly string[]): Display {
  if (output.format === 'json') return jsonDisplay(output);
  return output.live
    ? liveDisplay(context.stdout as NodeJS.WriteStream, output)
    : plainDisplay(output, new EventLabels(names));
}

/** Prints one JSON object per event, plus a `failover` object whenever a failover reaches a new phase. */
function jsonDisplay(output: Output): Display {
  const printed = new Map<string, string>();
  return {
    show: (_, { topology: { name }, failover }, event) => {
      if (isDuplicate(event, name, printed)) return;
      output.json({ ...event, name });
      const object = failover && failoverJson(failover);
      const text = JSON.stringify(object);
      if (object && text !== printed.get(name)) output.json({ ...object, name });
      printed.set(name, text);
    },
    close: () => {},
  };
}

/** A headline is a duplicate if only a duration in it has changed. */
function isDuplicate(event: WatchEvent, name: string, printed: Map<string, string>): boolean {
  if (event.type !== 'headline') return false;
  const key = `headline of ${name}`;
  const text = event.text.replaceAll(/\d+ s\b/g, '');
  const isSame = printed.get(key) === text;
  printed.set(key, text);
  return isSame;
}

function failoverJson(failover: Failover): object {
  const { from, to, state, startedAt } = failover;
  const phasesMs = Object.fromEntries(phaseTimes(failover).map(({ phase, ms }) => [phase, ms]));
  return { type: 'failover', at: startedAt, from, to, state, phasesMs };
}

/** For files and pipes: one line per event, plus a summary when a failover ends. */
function plainDisplay(output: Output, labels: EventLabels): Display {
  const before = new Map<string, Failover | undefined>();
  const printed = new Map<string, string>();
  return {
    show: (_, { topology: { name }, failover }, event) => {
      const kind = labels.classify(event, name);
      if (kind === 'duplicate' || isDuplicate(event, name, printed)) return;
      const { source, text } = formatEvent(event);
      const time = `${new Date(event.at).toISOString()}${kind === 'labeled' ? ` ${quote(name, 'terminal')}:` : ''}`;
      // Most topology changes do not affect the summary line.
      if (event.type !== 'topology' || text !== printed.get(name))
        output.text(`${time} ${source} ${quote(text, 'terminal')}`);
      if (event.type === 'topology') printed.set(name, text);
      const last = before.get(name);
      const hasChanged =
        failover && (failover.state !== last?.state || failover.times.demoted !== last.times.demoted);
      if (hasChanged && failover.state !== 'under-way') output.text(`${time} ${formatFailover(failover)}`);
      before.set(name, failover);
    },
    close: () => {},
  };
}

/** The clock and the time that a link has been down change without an event. */
const redrawMs = 250;

/** For terminals: a full-screen view that is redrawn on every change. */
function liveDisplay(stream: NodeJS.WriteStream, { colors }: Output): Display {
  const log = createLogUpdate(stream);
  let last: readonly WatchState[] = [];
  const redraw = (): void => {
    const canvas = { width: stream.columns, height: stream.rows - 1, colors };
    const [first, ...others] = last;
    if (first) log(others.length > 0 ? renderAll(last, canvas) : render(first, clockMs(), canvas));
  };
  const resized = (): void => {
    // Resizing rewraps the old lines, so they cannot be overwritten in place.
    stream.write('\u001B[2J\u001B[H');
    log.clear();
    redraw();
  };
  stream.on('resize', resized);
  const timer = setInterval(redraw, redrawMs);
  return {
    show: (all) => {
      last = all;
      redraw();
    },
    close: () => {
      clearInterval(timer);
      stream.off('resize', resized);
      redraw();
      log.done();
    },
  };
}

/** For `--once`: the topology, or a list of servers if the resolver has found no master. */
export function showOnce(topology: TopologySnapshot, health: Health | undefined, output: Output): void {
  const { headline, snapshot } = health ?? {};
  output.json({
    type: 'topology',
    at: clockMs(),
    topology,
    ...(headline && {
      headline: headline.text,
      outage: headline.outage !== undefined,
      writable: headline.writable ?? null,
    }),
  });
  const paint = headline?.outage ? output.colors.red : output.colors.bold;
  const first = headline ? wrap(`${topology.name}: ${headline.text}`, output.width).map(paint) : [];
  const table =
    topology.master || !snapshot
      ? topologyLines(topology, clockMs(), output.colors)
      : [renderMembers(membersOf(snapshot), output.colors)];
  output.text([...first, ...(first.length > 0 ? [''] : []), ...table, ''].join('\n').trimEnd());
}
