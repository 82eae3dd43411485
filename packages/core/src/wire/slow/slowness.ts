/*
 * A reply that does not arrive may be slow, or its connection may have been dropped, which only a new connection can show.
 * So an established connection is given more time only after the server has been slow twice in a row, without a quick reply
 * in between. A queue of handshakes does that, and a stall does not.
 */

/** The longest wait for one handshake or reply, unless the timeout options are higher. */
export const maxWaitMs = 30_000;

/** A server that stays slow delays the next command too, which is sent within this time. */
const staysSlowMs = 2000;

/** For this many timeouts, a silent address that may be a proxy gets a new connection after each one. */
const repeatedTimeouts = 10;

/** The last handshake or reply that a server has completed late. */
export interface Slowness {
  readonly endedAt: number;
  readonly tookMs: number;
  /** How long the next replies may take. */
  readonly nextWaitMs: number;
  /** Whether a quick reply has followed. */
  readonly hasRecovered?: true;
}

/** Records a handshake or reply that was completed late. */
export function recordDelay(last: Slowness | undefined, startedAt: number, endedAt: number): Slowness {
  // Commands that were in flight together have seen the same delay.
  const isRepeated =
    isSlowAt(last, startedAt) && (last.nextWaitMs > 0 || (startedAt >= last.endedAt && !last.hasRecovered));
  const tookMs = endedAt - startedAt;
  const nextWaitMs = isRepeated ? Math.max(2 * tookMs, last.nextWaitMs) : 0;
  return { endedAt, tookMs, nextWaitMs: Math.min(nextWaitMs, maxWaitMs) };
}

export interface AwaitedReply {
  readonly sentAt: number;
  /** Whether the connection has not had a reply yet. */
  readonly isFirst: boolean;
  /** Whether a quick handshake may have been with a proxy or a load balancer, and not with the server. */
  readonly mayBeProxy: boolean;
  /** For how long no new connection to this address has had a reply. */
  readonly silentMs: number;
  readonly timeoutMs: number;
}

/** How long a connection is kept for a reply in spite of the command timeout. */
export function replyWaitMs(
  slowness: Slowness | undefined,
  { sentAt, isFirst, mayBeProxy, silentMs, timeoutMs }: AwaitedReply,
): number {
  const isSlow = isSlowAt(slowness, sentAt);
  if (!isFirst) return isSlow ? slowness.nextWaitMs : 0;
  if (!mayBeProxy) return maxWaitMs;
  // A short delay may be the start of a hang, which must not keep the connection on that server for long.
  if (isSlow) return Math.min(Math.max(4 * slowness.tookMs, slowness.nextWaitMs), maxWaitMs);
  // A proxy can lead the next connection to a healthy server, or over a path that works again. But a server that only gets
  // to accept connections looks the same, so a long silence makes the handshakes less frequent.
  return Math.min(Math.max(0, silentMs - repeatedTimeouts * timeoutMs) / 4, maxWaitMs);
}

function isSlowAt(slowness: Slowness | undefined, at: number): slowness is Slowness {
  return slowness !== undefined && at <= slowness.endedAt + staysSlowMs;
}
