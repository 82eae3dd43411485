import { createHash } from 'node:crypto';
import type { Credentials } from './credentials.ts';

/** Digests of the URL credentials that a sentinel has accepted. Resolvers share their sentinel connections. */
const accepted = new Set<string>();

export function recordSentinelUser(credentials: Credentials): void {
  accepted.add(digest(credentials));
}

export function isSentinelUser(credentials: Credentials): boolean {
  return accepted.has(digest(credentials));
}

function digest({ username, password }: Credentials): string {
  return createHash('sha256')
    .update(JSON.stringify([username, password]))
    .digest('hex');
}
