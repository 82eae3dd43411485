import type { FailoverPhases, Move } from '../state/topology.ts';

/** After an event-loop stall, the hold and the promotion are seen together, although commands were sent in between. */
const minHoldMs = 5;

/** The hidden property of a `switch` event with {@link Verdict.checkedWrites}. Other copies of core read it too. */
export const checkedWritesBrand: unique symbol = Symbol.for('switchmaster.keeps-checked-writes');

/** The hidden property of a `switch` event with the result of {@link keptThrough}. */
export const keptThroughBrand: unique symbol = Symbol.for('switchmaster.kept-through');

/** Which writes of this process the new master has. Unknown counts as `false`. */
export interface Verdict {
  /** Also those of a client that does not check its replies. */
  readonly allWrites: boolean;
  /** Those whose reply passed the reply check. */
  readonly checkedWrites: boolean;
}

/**
 * Judges a move. No reply that was read after `acknowledgedThrough` has passed the reply check. If the user may not read
 * replication offsets, the phases alone decide.
 */
export function judgeMove(
  {
    phases,
    replicatedThrough = Infinity,
    heldSince = Infinity,
    hasAllWrites = false,
  }: Pick<Move, 'phases' | 'replicatedThrough' | 'heldSince' | 'hasAllWrites'>,
  acknowledgedThrough: number,
): Verdict {
  if (hasAllWrites) return { allWrites: true, checkedWrites: true };
  const isProven = replicatedThrough > acknowledgedThrough;
  return {
    allWrites: isProven && replicatedThrough >= heldSince && wasHeldInTime(phases),
    checkedWrites: isProven && wasPlanned(phases),
  };
}

/**
 * Whether the new master has every write whose reply passed the reply check. For an event from a custom resolver,
 * this is inferred from the phases.
 */
export function keepsCheckedWrites(event: {
  readonly phases: FailoverPhases;
  readonly lossless?: boolean;
  readonly [checkedWritesBrand]?: boolean;
}): boolean {
  return event[checkedWritesBrand] ?? wasPlanned(event.phases);
}

/** The new master has every write that was acknowledged before this time. `-Infinity` if nothing is proven. */
export function keptThrough(event: { readonly name: string; readonly [keptThroughBrand]?: number }): number {
  return event[keptThroughBrand] ?? -Infinity;
}

function wasHeldInTime({ downAt, heldAt = Infinity, promotedAt = -Infinity }: FailoverPhases): boolean {
  return downAt === undefined && promotedAt - heldAt >= minHoldMs;
}

/** A late hold does not matter for checked writes, as long as the old master was up and the selection was seen. */
function wasPlanned({ downAt, heldAt, selectedAt }: FailoverPhases): boolean {
  return downAt === undefined && heldAt !== undefined && selectedAt !== undefined;
}
