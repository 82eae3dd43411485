import type { StaticCredentials } from '../../auth/credentials.ts';
import { hasStoppedWaiting } from '../../waiters.ts';
import type { Endpoint } from '../dial.ts';
import { RespSocket } from '../resp-socket.ts';
import type { Facts, NextAttempt } from './decisions.ts';
import type { Handshake } from './handshake.ts';

/** One attempt to use a server. The attempts of one caller have the same `signal`. */
export interface Attempt {
  readonly endpoint: Endpoint & {
    readonly checksLastAttempt?: boolean;
    readonly retrying?: AbortSignal | undefined;
  };
  readonly credentials: StaticCredentials;
  readonly signal: AbortSignal;
}

export function factsOf(connection: Handshake | RespSocket, { endpoint, signal }: Attempt): Facts {
  return {
    stage: stageOf(connection),
    sendsProbes: !(connection instanceof RespSocket || connection.isDone || connection.response),
    caller: callerOf(signal),
    clientRetries: endpoint.retrying?.aborted === false,
    isMonitor: endpoint.checksLastAttempt === true,
    mayBeBalanced: endpoint.mayBeBalanced?.() === true,
  };
}

export function compareAttempts(earlier: Attempt, next: Attempt): NextAttempt {
  return {
    isSameCaller: earlier.signal === next.signal,
    isSameClient:
      next.endpoint.retrying !== undefined && next.endpoint.retrying === earlier.endpoint.retrying,
    login: compareLogins(earlier.credentials, next.credentials),
  };
}

function stageOf(connection: Handshake | RespSocket): Facts['stage'] {
  if (connection instanceof RespSocket) return connection.hasReceivedData ? 'replied' : 'silent';
  return connection.isDone ? 'unused' : 'handshake';
}

function callerOf(signal: AbortSignal): Facts['caller'] {
  if (!signal.aborted) return 'retries';
  return hasStoppedWaiting(signal) ? 'gave-up' : 'cancelled';
}

function compareLogins(earlier: StaticCredentials, next: StaticCredentials): NextAttempt['login'] {
  if ((earlier.password === undefined) !== (next.password === undefined)) return 'other-kind';
  return earlier.username === next.username ? 'same' : 'other-user';
}
