import { debug } from '../../debug.ts';
import { describeEndpoint, type Endpoint } from '../dial.ts';
import { RespSocket } from '../resp-socket.ts';
import type { Finding } from './decisions.ts';

/* The lines of this folder for `NODE_DEBUG=switchmaster`. */

const closeReasons = {
  abandoned: 'Its caller has stopped waiting.',
  limit: 'Its time is up.',
  probe: 'A new connection may reach a quicker server.',
  user: 'The next attempt has another user.',
  discarded: 'The master has changed, or its connections are stale.',
} as const;

export type CloseReason = keyof typeof closeReasons;

const probeFindings: Readonly<Record<Finding | 'inconclusive' | 'silent', string>> = {
  inconclusive: 'It has responded, but too late to show anything.',
  silent: 'It has not responded in time.',
  router: 'It has responded, but that may have been a router.',
  suspect: 'It has responded, but that may have been a load balancer.',
  stuck: 'It has responded sooner than the earlier connection.',
};

/** A handshake, or its socket. */
type Kept = { readonly isDone: boolean } | RespSocket;

export function logKeep(connection: Kept, endpoint: Endpoint, forMs: number): void {
  debug?.(`keep ${describe(connection, endpoint)} for up to ${Math.round(forMs)} ms`);
}

export function logContinue(connection: Kept, endpoint: Endpoint): void {
  debug?.(`continue ${describe(connection, endpoint)}`);
}

export function logGiveUp(connection: Kept, endpoint: Endpoint, reason: CloseReason): void {
  debug?.(`give up ${describe(connection, endpoint)}: ${closeReasons[reason]}`);
}

export function logProbe(endpoint: Endpoint, finding: keyof typeof probeFindings): void {
  debug?.(`probe ${describeEndpoint(endpoint)}: ${probeFindings[finding]}`);
}

function describe(connection: Kept, endpoint: Endpoint): string {
  const kind = connection instanceof RespSocket || connection.isDone ? 'socket to' : 'handshake with';
  return `the ${kind} ${describeEndpoint(endpoint)}`;
}
