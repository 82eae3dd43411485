import type { ProbeResult } from './probe.ts';
import { maxWaitMs } from './slowness.ts';

/* The rules that `slow-connections.ts` lists, without sockets or clocks. */

/** A connection, and the attempt that has used it last. */
export interface Facts {
  /** A socket is `unused` until an attempt gets it, and `silent` from then until its first reply. */
  readonly stage: 'handshake' | 'unused' | 'silent' | 'replied';
  /** A caller that `gave-up` has stopped waiting, but another one may follow. */
  readonly caller: 'retries' | 'gave-up' | 'cancelled';
  /** See `RetriedEndpoint.checksLastAttempt`. */
  readonly isMonitor: boolean;
  /** See `Endpoint.mayBeBalanced`. */
  readonly mayBeBalanced: boolean;
}

export interface ReplyTimes {
  /** For how long the oldest command in flight has waited, and how long it may; see `replyWaitMs()`. */
  readonly waitedMs: number;
  readonly waitMs: number;
  /** The time since the socket was first kept, unless a reply has arrived in time since. */
  readonly keptMs: number;
  readonly ageMs: number;
  readonly mayBeBalanced: boolean;
}

/** Whether a socket stays open if a command that is sent now times out. */
export function outlastsTimeout(
  { waitedMs, waitMs, keptMs, ageMs, mayBeBalanced }: ReplyTimes,
  limitMs: number,
): boolean {
  if (waitedMs >= Math.min(waitMs, limitMs) || keptMs >= limitMs) return false;
  // On a slow link, a probe cannot finish in time, so it may have missed a healthy server.
  return !mayBeBalanced || ageMs < limitMs;
}

export type Keeping =
  | { readonly action: 'keep'; readonly forMs: number; readonly isNextAttemptLast?: true }
  | { readonly action: 'close'; readonly reason: 'abandoned' | 'limit' | 'probe' };

/** What happens to a connection at the end of an attempt. `isBackendSlow` is what a recent probe has shown. */
export function keeping(
  connection: Facts & { readonly keptMs: number; readonly isBackendSlow: boolean },
  limitMs: number,
): Keeping {
  const { keptMs, isBackendSlow } = connection;
  if (isAbandoned(connection)) return { action: 'close', reason: 'abandoned' };
  if (keptMs < limitMs && !isBackendSlow)
    return { action: 'keep', forMs: awaitsCheck(connection) ? limitMs : limitMs - keptMs };
  if (awaitsCheck(connection)) return { action: 'keep', forMs: limitMs, isNextAttemptLast: true };
  return { action: 'close', reason: isBackendSlow ? 'probe' : 'limit' };
}

/** Whether the caller has cancelled, or has given up a connection that {@link continuing} gives to nobody else. */
export function isAbandoned({ caller, stage, mayBeBalanced }: Facts): boolean {
  return caller === 'cancelled' || (caller === 'gave-up' && mayBeBalanced && stage !== 'handshake');
}

/** How an attempt differs from the one that has left a connection behind. */
export interface NextAttempt {
  readonly isSameCaller: boolean;
  /** `other-kind`: only one of the two has a password. */
  readonly login: 'same' | 'other-user' | 'other-kind';
}

/** What an attempt does with a kept connection to its address. */
export function continuing(connection: Facts & NextAttempt): 'continue' | 'skip' | 'close' {
  const { stage, caller, mayBeBalanced, isSameCaller, login } = connection;
  if (isSameCaller && awaitsCheck(connection)) return 'continue';
  if (login === 'other-kind') return 'skip';
  // The socket would stay logged in as the former user if the server does not need the new user's password.
  if (login === 'other-user' && isUsed(connection)) return 'close';
  if (isSameCaller || !mayBeBalanced) return 'continue';
  // Another caller's socket may lead to a former master by now. A probe can rule that out only during the handshake.
  return caller !== 'retries' && stage === 'handshake' ? 'continue' : 'skip';
}

/** Behind a load balancer, a socket without a reply says nothing about the clients' sockets. */
function awaitsCheck(connection: Facts): boolean {
  const { isMonitor, caller, stage, mayBeBalanced } = connection;
  return isMonitor && caller === 'retries' && isUsed(connection) && (stage === 'replied' || !mayBeBalanced);
}

function isUsed({ stage }: Facts): boolean {
  return stage === 'silent' || stage === 'replied';
}

/**
 * What the probes have shown about a pending handshake.
 *
 * - `unknown`: nothing.
 * - `silent`: new connections get no response either.
 * - `router`: the response may not have come from the server. There are no further probes.
 * - `stuck`: a new handshake would be done sooner.
 */
export type Path = 'unknown' | 'silent' | 'router' | 'stuck';

export interface HandshakeProbe {
  readonly path: Path;
  readonly result: ProbeResult;
  readonly mayBeBalanced: boolean;
  /** The time since the end of the last period in which first responses have counted. It is negative during one. */
  readonly sinceCountedMs: number;
}

export function pathAfterProbe({ path, result, mayBeBalanced, sinceCountedMs }: HandshakeProbe): Path {
  if (result === 'inconclusive') return path;
  if (result === 'silent') return 'silent';
  if (path === 'silent') return 'stuck';
  const mayBeOtherServer = mayBeBalanced || result === 'moved';
  return mayBeOtherServer && (sinceCountedMs < 0 || sinceCountedMs >= maxWaitMs) ? 'stuck' : 'router';
}

/**
 * With round robin, each probe can reach the healthy server, and each handshake the hung one. So once a probe has
 * shown a slow server, no connection is kept for this many timeouts, and therefore none is probed.
 */
export const repeatedAttempts = 5;

export interface ResponseTimes {
  /** The time since a probe first got a response, or 0 if a handshake has completed since. */
  readonly sinceResponseMs: number;
  readonly connectTimeoutMs: number;
}

/**
 * If probes get responses but no handshake completes, two periods alternate: connections are kept for the limit, and then
 * not for {@link repeatedAttempts} timeouts. Returns whether this is the second one.
 */
export function isRetryWithoutProbesDue(
  { sinceResponseMs, connectTimeoutMs }: ResponseTimes,
  limitMs: number,
): boolean {
  return sinceResponseMs % (limitMs + repeatedAttempts * connectTimeoutMs) >= limitMs;
}
