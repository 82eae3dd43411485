import { type Failover, phases } from './failover.ts';

const states = { 'under-way': 'in progress', done: 'done', 'called-off': 'aborted' } as const;

/** The observed phases of a failover, each with its offset from the first. */
export function phaseTimes({
  times,
  startedAt,
}: Failover): { readonly phase: string; readonly ms: number }[] {
  return phases.flatMap((phase) => {
    const at = times[phase];
    return at === undefined ? [] : [{ phase, ms: Math.round(at - startedAt) }];
  });
}

export function formatFailover(failover: Failover): string {
  const { from, to, state, reason } = failover;
  const times = phaseTimes(failover).map(({ phase, ms }) => `${phase} +${ms}`);
  return `failover ${from} → ${to ?? '?'} (${states[state]}${reason ? `: ${reason}` : ''}): ${times.join(', ')} ms`;
}
