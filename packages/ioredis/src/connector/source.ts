import type { ResolverLease } from '@switchmaster/core/adapter';
import type { SharedCredentials } from '../credentials.ts';

/** A resolver, and the credentials that it takes from its clients. */
export interface ResolverSource {
  readonly lease: ResolverLease;
  readonly credentials: { readonly node?: SharedCredentials; readonly sentinel?: SharedCredentials };
}

/** How long a resolver stays open after its last connection has closed, so that an immediate reconnect can reuse it. */
export const graceMs = 100;
