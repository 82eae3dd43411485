/** A `down-after-milliseconds` that `switchmaster pause` has set. */
export interface SentinelPause {
  /** How long the sentinels wait before a failover. */
  readonly lengthMs: number;
  /** The original `down-after-milliseconds`. */
  readonly downAfterMs: number;
}

const minuteMs = 60_000;
/** A pause value is the pause length in whole minutes (as milliseconds), plus the original value divided by 10. */
const unitMs = 10;
const units = 10_000;
const minMinutes = 10;

/**
 * Returns the `down-after-milliseconds` that pauses failovers for `minutes`. The last digits store the original value,
 * so that any process can restore it: 30 minutes (1800000) and an original of 5000 give 1800500. Returns `undefined`
 * for fewer than 10 minutes, or if the original is not a multiple of 10 below 100000.
 */
export function encodePause(downAfterMs: number, minutes: number): number | undefined {
  const code = downAfterMs / unitMs;
  const fits = Number.isInteger(code) && code > 0 && code < units && minutes >= minMinutes;
  return fits ? minutes * minuteMs + code : undefined;
}

/** Decodes a `down-after-milliseconds` that {@link encodePause} produced. Returns `undefined` for any other value. */
export function decodePause(downAfterMs: number): SentinelPause | undefined {
  const code = downAfterMs % minuteMs;
  const lengthMs = downAfterMs - code;
  return lengthMs >= minMinutes * minuteMs && code > 0 && code < units
    ? { lengthMs, downAfterMs: code * unitMs }
    : undefined;
}
