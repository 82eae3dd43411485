import { createLogUpdate } from 'log-update';
import type { TopologySnapshot } from '@switchmaster/core';
import type { Context } from '../context.ts';
import { membersOf } from '../doctor/members.ts';
import { renderMembers } from '../doctor/render.ts';
import type { Output } from '../output.ts';
import { quote } from '../quote.ts';
import { wrap } from '../wrap.ts';
import type { Failover } from './failover.ts';
import { clockMs, type Happening } from './happening.ts';
import { draw, drawAll, topologyLines } from './picture.ts';
import type { Pulse } from './pulse.ts';
import type { WatchState } from './state.ts';
import { phaseTimes, sayFailover, sayHappening } from './words.ts';

export interface Display {
  /** `state` belongs to the master of the happening, and is one of `all`. */
  show(all: readonly WatchState[], state: WatchState, happening: Happening): void;
  /** Leaves the terminal as it was found, with the last picture. */
  close(): void;
}

export function createDisplay(context: Context, output: Output, areSeveral: boolean): Display {
  if (output.format === 'json') return jsonDisplay(output);
  return output.live
    ? liveDisplay(context.stdout as NodeJS.WriteStream, output)
    : plainDisplay(output, areSeveral);
}

/** One object a line, each with its `type`; a `failover` whenever one of its phases came. */
function jsonDisplay(output: Output): Display {
  const told = new Map<string, string>();
  return {
    show: (_, { topology: { name }, failover }, happening) => {
      if (isOld(happening, name, told)) return;
      output.json({ ...happening, name });
      const object = failover && failoverJson(failover);
      const text = JSON.stringify(object);
      if (object && text !== told.get(name)) output.json({ ...object, name });
      told.set(name, text);
    },
    close: () => {},
  };
}

/** A headline is news if the problem has changed, and not just a duration in it. */
function isOld(happening: Happening, name: string, told: Map<string, string>): boolean {
  if (happening.type !== 'headline') return false;
  const key = `headline of ${name}`;
  const text = happening.text.replaceAll(/\d+ s\b/g, '');
  const isSame = told.get(key) === text;
  told.set(key, text);
  return isSame;
}

function failoverJson(failover: Failover): object {
  const { from, to, state, startedAt } = failover;
  const phasesMs = Object.fromEntries(phaseTimes(failover).map(({ phase, ms }) => [phase, ms]));
  return { type: 'failover', at: startedAt, from, to, state, phasesMs };
}

/** A file or a pipe: a line for each thing that happens, and one for a failover when it is done. */
function plainDisplay(output: Output, areSeveral: boolean): Display {
  const before = new Map<string, Failover | undefined>();
  const told = new Map<string, string>();
  return {
    show: (_, { topology: { name }, failover }, happening) => {
      if (isOld(happening, name, told)) return;
      const { who, what } = sayHappening(happening);
      const time = `${new Date(happening.at).toISOString()}${areSeveral ? ` ${quote(name, 'terminal')}:` : ''}`;
      // The lines leave most changes of a topology out.
      if (happening.type !== 'topology' || what !== told.get(name))
        output.text(`${time} ${who} ${quote(what, 'terminal')}`);
      if (happening.type === 'topology') told.set(name, what);
      const last = before.get(name);
      const isNews =
        failover && (failover.state !== last?.state || failover.times.demoted !== last.times.demoted);
      if (isNews && failover.state !== 'under-way') output.text(`${time} ${sayFailover(failover)}`);
      before.set(name, failover);
    },
    close: () => {},
  };
}

/** The picture has a clock, and the lags of replicas change without an event. */
const redrawMs = 250;

/** A terminal: one picture that is drawn anew, at each change of its size too. */
function liveDisplay(stream: NodeJS.WriteStream, { colors }: Output): Display {
  const log = createLogUpdate(stream);
  let last: readonly WatchState[] = [];
  const redraw = (): void => {
    const canvas = { width: stream.columns, height: stream.rows - 1, colors };
    const [first, ...others] = last;
    if (first) log(others.length > 0 ? drawAll(last, canvas) : draw(first, clockMs(), canvas));
  };
  const resized = (): void => {
    // A resized terminal has wrapped and moved the old lines.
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
export function showOnce(topology: TopologySnapshot, pulse: Pulse | undefined, output: Output): void {
  const { headline, survey } = pulse ?? {};
  output.json({
    ...{ type: 'topology', at: clockMs(), topology },
    ...(headline && { headline: headline.text, outage: headline.outage !== undefined }),
  });
  const paint = headline?.outage ? output.colors.red : output.colors.bold;
  const first = headline ? wrap(`${topology.name}: ${headline.text}`, output.width).map(paint) : [];
  const picture =
    topology.master || !survey
      ? topologyLines(topology, clockMs(), output.colors)
      : [renderMembers(membersOf(survey), output.colors)];
  output.text([...first, ...(first.length > 0 ? [''] : []), ...picture, ''].join('\n').trimEnd());
}
