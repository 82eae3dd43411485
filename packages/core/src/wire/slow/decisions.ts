import type { ServerKind } from '../../address.ts';
import type { ProbeResult } from './probe.ts';

/* The rules that `slow-connections.ts` lists, without sockets or clocks. */

/** A connection, and the attempt that has used it last. */
export interface Facts {
  /** A socket is `unused` until an attempt gets it, and `silent` from then until its first reply. */
  readonly stage: 'handshake' | 'unused' | 'silent' | 'replied';
  /** Whether this is a pending handshake, and no probe of its address has had a response. */
  readonly sendsProbes: boolean;
  /** A caller that `gave-up` has stopped waiting, but another one may follow. */
  readonly caller: 'retries' | 'gave-up' | 'cancelled';
  /** Whether the caller's client is known to make another call. See `RetriedEndpoint.retrying`. */
  readonly clientRetries: boolean;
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
  // A server that is about to fail may be slow first, and a new connection can reach its successor.
  return !mayBeBalanced || ageMs < limitMs;
}

export type Keeping =
  | { readonly action: 'keep'; readonly forMs: number; readonly isNextAttemptLast?: true }
  | { readonly action: 'close'; readonly reason: 'abandoned' | 'limit' };

/** What happens to a connection at the end of an attempt. */
export function keeping(connection: Facts & { readonly keptMs: number }, limitMs: number): Keeping {
  const { keptMs } = connection;
  if (isAbandoned(connection)) return { action: 'close', reason: 'abandoned' };
  if (keptMs < limitMs)
    return { action: 'keep', forMs: awaitsCheck(connection) ? limitMs : limitMs - keptMs };
  if (awaitsCheck(connection)) return { action: 'keep', forMs: limitMs, isNextAttemptLast: true };
  return { action: 'close', reason: 'limit' };
}

/** Whether the caller has cancelled, or has given up a connection that {@link continuing} gives to nobody else. */
export function isAbandoned({ caller, clientRetries, sendsProbes, mayBeBalanced }: Facts): boolean {
  return caller === 'cancelled' || (caller === 'gave-up' && mayBeBalanced && !clientRetries && !sendsProbes);
}

/** How an attempt differs from the one that has left a connection behind. */
export interface NextAttempt {
  readonly isSameCaller: boolean;
  /** A client with its own connect timeout is a new caller after each. */
  readonly isSameClient: boolean;
  /** `other-kind`: only one of the two has a password. */
  readonly login: 'same' | 'other-user' | 'other-kind';
}

/** What an attempt does with a kept connection to its address. `probe`: continue until a probe gets a response. */
export function continuing(connection: Facts & NextAttempt): 'continue' | 'probe' | 'skip' | 'close' {
  const { caller, mayBeBalanced, isSameCaller, login } = connection;
  if (isSameCaller && awaitsCheck(connection)) return 'continue';
  if (login === 'other-kind') return 'skip';
  // The socket would stay logged in as the former user if the server does not need the new user's password.
  if (login === 'other-user' && isUsed(connection)) return 'close';
  if (isSameCaller || !mayBeBalanced) return 'continue';
  if (caller === 'retries') return 'skip';
  if (connection.isSameClient) return 'continue';
  // The connection may lead to a former master by now. A probe can rule that out only during the handshake.
  return connection.sendsProbes ? 'probe' : 'skip';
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
 * What a response to a probe shows about a pending handshake.
 *
 * - `stuck`: a new handshake is likely to be done sooner.
 * - `suspect`: a load balancer has either reached a healthy server, or responded by itself.
 * - `router`: the address leads to one server, so the response has probably come from a router.
 */
export type Finding = 'stuck' | 'suspect' | 'router';

export interface ProbeFacts {
  readonly result: Exclude<ProbeResult, 'silent'>;
  /** Whether an earlier probe for this handshake had no response, or another client has started it. */
  readonly mayBeOutdated: boolean;
  readonly kind: ServerKind;
  readonly mayBeBalanced: boolean;
}

export function findingOf({ result, mayBeOutdated, kind, mayBeBalanced }: ProbeFacts): Finding {
  if (mayBeOutdated || result === 'moved') return 'stuck';
  if (!mayBeBalanced) return 'router';
  // A sentinel gets one handshake from each process, so it can afford a second. A node gets one from each client too.
  return kind === 'sentinel' ? 'stuck' : 'suspect';
}

export interface ProbeResponse {
  /** When it arrived, or when a later handshake with the address was completed. */
  readonly at: number;
  readonly finding: Finding;
}

/**
 * With half of this, a few hundred clients that start at once abandon most of their handshakes. With more, the replacement
 * would come after ioredis' default connect timeout.
 */
const minWaitTimeouts = 8;

/**
 * When a pending handshake is replaced. The time between the response and its start is added to its wait, so each
 * replacement waits about twice as long as the one before it.
 */
export function replacementTime(response: ProbeResponse, startedAt: number, timeoutMs: number): number {
  if (response.finding === 'router') return Infinity;
  return startedAt + minWaitTimeouts * timeoutMs + Math.max(0, startedAt - response.at);
}
