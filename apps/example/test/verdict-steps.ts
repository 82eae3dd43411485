import { type Current, updateVerdict, type VerdictEvent } from '../src/account/verdict.ts';
import type { Interval } from '../src/load/load-generator.ts';
import type { FaultName, Topology, Verdict } from '../src/page/messages.ts';
import { faultReport, laneState, topologyOf } from './account-fixtures.ts';

type State = Current & { readonly topology: Topology };

/** An event, or a change of the application's state that an interval follows. */
export type Step = VerdictEvent | Partial<State>;

export const interval: Interval = { type: 'interval', at: 0, intervalMs: 250, stalled: false, lanes: [] };

/** The state of the application after these steps, starting with one lane and a healthy cluster. */
export function stateAfter(steps: readonly Step[]): State & { readonly verdict: Verdict } {
  const state: State = { at: 0, lanes: [laneState()], topology: topologyOf('a') };
  let verdict: Verdict = { state: 'idle' };
  for (const step of steps) {
    if (!('type' in step)) Object.assign(state, step);
    verdict = updateVerdict(verdict, 'type' in step ? step : interval, state);
  }
  return { ...state, verdict };
}

export function inject(fault: FaultName, ...effects: readonly Step[]): Step[] {
  return [faultReport(fault, 'begun'), ...effects, faultReport(fault, 'done')];
}

/** Unfreezes or reconnects the node a. */
export function revive(repair: 'thaw' | 'heal', at: number, ...effects: readonly Step[]): Step[] {
  return [faultReport(repair, 'begun', at), ...effects, faultReport(repair, 'done', at)];
}

export function settled(master: string, ...dead: readonly string[]): Pick<State, 'topology'> {
  return { topology: topologyOf(master, ...dead) };
}

export function unsettled(master: string, ...dead: readonly string[]): Pick<State, 'topology'> {
  return { topology: { ...topologyOf(master, ...dead), settled: false } };
}
