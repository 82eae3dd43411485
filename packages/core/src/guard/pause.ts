/** A `down-after-milliseconds` that `switchmaster pause` has set. */
export interface SentinelPause {
  /** How long the sentinels wait before they replace a master. */
  readonly lengthMs: number;
  /** What `down-after-milliseconds` was before. */
  readonly downAfterMs: number;
}

const minuteMs = 60_000;
/** The old value is kept in units of 10 ms, in the part below a minute. */
const unitMs = 10;
const units = 10_000;
const minMinutes = 10;

/**
 * The `down-after-milliseconds` for a pause of ten or more whole minutes. The number encodes the old value, since the
 * process may die before it restores that value: 1,800,500 stands for a pause of 30 minutes and an old value of 5000.
 * Nobody else would choose such a number. `undefined` if the old value does not fit.
 */
export function encodePause(downAfterMs: number, minutes: number): number | undefined {
  const code = downAfterMs / unitMs;
  const fits = Number.isInteger(code) && code > 0 && code < units && minutes >= minMinutes;
  return fits ? minutes * minuteMs + code : undefined;
}

/** The pause that a `down-after-milliseconds` stands for, if it does. */
export function decodePause(downAfterMs: number): SentinelPause | undefined {
  const code = downAfterMs % minuteMs;
  const lengthMs = downAfterMs - code;
  return lengthMs >= minMinutes * minuteMs && code > 0 && code < units
    ? { lengthMs, downAfterMs: code * unitMs }
    : undefined;
}
