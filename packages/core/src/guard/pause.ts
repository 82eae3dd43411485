/** A `down-after-milliseconds` that `switchmaster pause` has set. */
export interface SentinelPause {
  /** How long the sentinels wait before a failover. */
  readonly lengthMs: number;
  /** The original `down-after-milliseconds`. */
  readonly downAfterMs: number;
}

const minuteMs = 60_000;
/** The original value is stored in units of 10 ms, in the remainder below a whole minute. */
const unitMs = 10;
const units = 10_000;
const minMinutes = 10;

/**
 * The `down-after-milliseconds` for a pause of ten or more whole minutes, or `undefined` if the original does not
 * fit. The value encodes the original, so that any process can end the pause: 1800500 stands for a pause of 30
 * minutes and an original value of 5000.
 */
export function encodePause(downAfterMs: number, minutes: number): number | undefined {
  const code = downAfterMs / unitMs;
  const fits = Number.isInteger(code) && code > 0 && code < units && minutes >= minMinutes;
  return fits ? minutes * minuteMs + code : undefined;
}

/** Decodes a `down-after-milliseconds`. Returns `undefined` if it is not the value of a pause. */
export function decodePause(downAfterMs: number): SentinelPause | undefined {
  const code = downAfterMs % minuteMs;
  const lengthMs = downAfterMs - code;
  return lengthMs >= minMinutes * minuteMs && code > 0 && code < units
    ? { lengthMs, downAfterMs: code * unitMs }
    : undefined;
}
