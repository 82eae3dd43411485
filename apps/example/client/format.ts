import type { LaneState, Totals } from '../src/page/messages.ts';

const numbers = new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });

/** `12,345`. */
export function formatCount(value: number): string {
  return numbers.format(value);
}

/** `92 ms`, `1,480 ms`. */
export function formatDuration(ms: number): string {
  return `${formatCount(ms)} ms`;
}

/** A shorter wait is the ordinary latency of a write. */
export const minDowntimeMs = 100;

/** `1,480 ms`, or `none`. */
export function formatDowntime(ms: number): string {
  return ms < minDowntimeMs ? 'none' : formatDuration(ms);
}

/** Why a lane's writes have failed, or an empty string. */
export function formatFailure({ lastFailure }: Totals): string {
  return lastFailure === undefined ? '' : `Last error: ${lastFailure}`;
}

/** Why a lane that was switched on is not running, or an empty string. */
export function formatConnection({ enabled, runningSince, startFailure }: LaneState): string {
  if (startFailure !== null)
    return `Gave up connecting. Switch it on to try again. Last error: ${startFailure}`;
  return enabled && runningSince === null ? 'Connecting…' : '';
}

/** `14:03:22.071`, in the browser's time zone. */
export function formatTime(at: number): string {
  const date = new Date(at);
  const pad = (value: number) => String(value).padStart(2, '0');
  const time = [date.getHours(), date.getMinutes(), date.getSeconds()].map(pad).join(':');
  return `${time}.${String(date.getMilliseconds()).padStart(3, '0')}`;
}

/** `:20001` for a server on this machine, `10.0.0.1:6379` for others. */
export function shortAddress(address: string): string {
  return address.replace(/^(127\.0\.0\.1|localhost|\[?::1\]?)(?=:\d+$)/, '');
}
