import { shared } from '../cross-copy.ts';
import type { ResolverLease } from './lease.ts';

/** The lease of each adapter's client, by the client's `options`. The cache reads from it why a client has not connected. */
export const clientLeases: WeakMap<object, ResolverLease> = shared('client-leases', () => new WeakMap());
