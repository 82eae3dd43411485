/** A time range, in milliseconds. */
export interface Window {
  readonly from: number;
  readonly to: number;
}

/** A period without an acknowledged write. */
export interface Gap {
  readonly from: number;
  readonly ms: number;
}

/**
 * The longest time between two consecutive acknowledgements. A gap that began before the window counts in
 * full. The end of the window closes the last gap, so a client that never recovers also has one.
 */
export function longestGap(acks: readonly number[], { from, to }: Window): Gap {
  const times = acks.toSorted((a, b) => a - b);
  const before = times.findLast((at) => at <= from) ?? from;
  const boundaries = [before, ...times.filter((at) => at > from && at < to), to];
  const gaps = boundaries
    .slice(1)
    .map((at, i): Gap => ({ from: boundaries[i] ?? at, ms: at - (boundaries[i] ?? at) }));
  return gaps.reduce((longest, gap) => (gap.ms > longest.ms ? gap : longest), { from, ms: 0 });
}

export interface Outage extends Gap {
  /** Whether the client had recovered by the end of the window. */
  readonly hasRecovered: boolean;
}

/** A client with no acknowledgement in this final period counts as not recovered. */
const recoveryWindowMs = 500;

/** Write downtime: the longest gap between acknowledged writes, not counting writes that were later lost. */
export function outageOf(
  acks: readonly { readonly at: number; readonly lost: boolean }[],
  { from, to }: Window,
): Outage {
  const persisted = acks.filter(({ lost }) => !lost).map(({ at }) => at);
  const last = persisted.at(-1) ?? from;
  const hasRecovered = to - last < recoveryWindowMs;
  return { ...longestGap(persisted, { from, to: hasRecovered ? last : to }), hasRecovered };
}
