import { randomStall, type Stall } from '@switchmaster/testing';
import { Random } from '@switchmaster/test-support/random';

export const faultKinds = [
  'switchover',
  'failover',
  'coordinated',
  'crash',
  'guarded-crash',
  'hang',
  'restart',
  'lossy-restart',
  'late-restart',
  'frozen-leader',
] as const;

export type FaultKind = (typeof faultKinds)[number];

export function isPlanned(kind: FaultKind): boolean {
  return kind === 'switchover' || kind === 'failover' || kind === 'coordinated';
}

/** Whether the fault can leave two masters, of which the sentinels later discard one. */
export function isInterrupted(kind: FaultKind): boolean {
  return kind === 'late-restart' || kind === 'frozen-leader';
}

/** One fault, and what accompanies it. It is the same for every release. Times are relative to the fault. */
export interface Round {
  readonly kind: FaultKind;
  readonly number: number;
  /** The leader is this many hosts after the master's. */
  readonly leaderDistance: number;
  readonly stalls: readonly Stall[];
  readonly proxyStalls: readonly Stall[];
  /** Starting a process costs much CPU time, so the long runs with stalls do it only in every fifth round. */
  readonly hasStartingProcesses: boolean;
  /** When new processes create their clients. */
  readonly startMs: number;
  /** Plain clients lose writes, so a false alert shows only in a round without them. */
  readonly hasPlainClients: boolean;
  /** `min-replicas-to-write` hides writes to the wrong master, so every other interrupted failover runs without it. */
  readonly hasMinReplicas: boolean;
  /** How long before the end of `down-after-milliseconds` a late restart begins. */
  readonly restartLeadMs: number;
}

/** The number is also the seed. With a `maxStallMs` of 0, no process is stalled. */
export function planRound(kind: FaultKind, number: number, maxStallMs: number = 0): Round {
  const hasStalls = maxStallMs > 0;
  const random = Random.scattered(number);
  const stallsOf = (seed: number): Stall[] => {
    if (!hasStalls) return [];
    const stall = randomStall(seed);
    // A process that has stalled recently takes precautions, which need testing too.
    const earlier: Stall = { kind: stall.kind, startMs: -random.between(400, 900), durationMs: 150 };
    return [
      ...random.pick([[], [earlier]]),
      { ...stall, durationMs: Math.min(stall.durationMs, maxStallMs) },
    ];
  };
  return {
    kind,
    number,
    leaderDistance: number % 3,
    hasStartingProcesses: !hasStalls || number % 5 === 1,
    startMs: random.between(0, 1500),
    stalls: stallsOf(number),
    proxyStalls: stallsOf(-number - 1),
    // Plain ioredis does not recover from a hang, so the round would only wait for its timeout.
    hasPlainClients: number % 2 === 1 && kind !== 'hang',
    hasMinReplicas: number % 2 === 0 || !isInterrupted(kind),
    restartLeadMs: random.between(300, 1000),
  };
}
