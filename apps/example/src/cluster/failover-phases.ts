import type { Phase, PhaseMessage } from '../page/messages.ts';

/** A report that a failover has reached a phase. */
export interface Observation {
  readonly at: number;
  readonly phase: Phase;
  /** As in {@link PhaseMessage}. */
  readonly node: string;
}

/** The latest failover, if there was one. */
export interface Failover {
  readonly number: number;
  /** The phases that have been observed so far, each with the address of the node that it concerned. */
  readonly seen: Readonly<Partial<Record<Phase, string>>>;
  /** The number of the failover that last moved the clients, until its old master is demoted. */
  readonly awaitingDemotion?: number | undefined;
}

export const noFailover: Failover = { number: 0, seen: {} };

const firstPhases: ReadonlySet<Phase> = new Set(['down', 'elected', 'hold']);

/**
 * Assigns an observation to the current failover or starts a new one. Returns a message only the first time
 * that a phase is observed, because every sentinel reports it.
 */
export function addObservation(
  failover: Failover,
  observation: Observation,
): [Failover, PhaseMessage | undefined] {
  const { at, phase, node } = observation;
  if (phase === 'demoted') return addDemotion(failover, observation);
  const { number, seen } = startsNewFailover(failover, observation)
    ? { number: failover.number + 1, seen: {} }
    : failover;
  if (number === 0 || phase in seen || !belongsToFailover(seen, observation)) return [failover, undefined];
  return [
    {
      number,
      seen: { ...seen, [phase]: node },
      awaitingDemotion: phase === 'moved' ? number : failover.awaitingDemotion,
    },
    { type: 'phase', at, failover: number, phase, node },
  ];
}

/** Forgets a `down` that has led to nothing, because it would hide the next one. Call it only if the master is up. */
export function withoutFalseAlarm(failover: Failover): Failover {
  return Object.keys(failover.seen).every((phase) => phase === 'down') ? { ...failover, seen: {} } : failover;
}

/** The demotion comes ten seconds after the move. By then, even a false `down` may have started the next failover. */
function addDemotion(failover: Failover, observation: Observation): [Failover, PhaseMessage | undefined] {
  const { awaitingDemotion, ...rest } = failover;
  if (awaitingDemotion === undefined) return [failover, undefined];
  return [rest, { type: 'phase', failover: awaitingDemotion, ...observation }];
}

function startsNewFailover({ number, seen }: Failover, { phase, node }: Observation): boolean {
  if (!firstPhases.has(phase)) return phase === 'moved' && (number === 0 || 'moved' in seen);
  if (number === 0 || 'moved' in seen || 'released' in seen) return true;
  // Another replica was elected after the first attempt failed.
  return phase === 'elected' && 'elected' in seen && seen.elected !== node;
}

/**
 * Rejects observations that do not belong to this failover, such as a late `+switch-master` of the previous
 * one.
 */
function belongsToFailover(seen: Failover['seen'], { phase, node }: Observation): boolean {
  if (phase === 'announced') return node === (seen.moved ?? seen.elected);
  if (phase === 'released') return 'hold' in seen && !('moved' in seen);
  return true;
}
