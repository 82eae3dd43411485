import type { Resolver } from '@switchmaster/core';
import type { Scripts } from '../session/scripts.ts';
import type { Figures } from './figures.ts';
import type { Turnstile } from './turnstile.ts';

/** What all clients of one listener share. */
export interface Door {
  readonly resolver: Resolver;
  readonly role: 'master' | 'replica';
  /** Whether clients have the rights of the resolver's credentials, without authenticating themselves. */
  readonly lendCredentials: boolean;
  /** How long a client that has sent a command waits for a server. */
  readonly waitMs: number;
  /** How many bytes of all clients may wait for a server. */
  readonly maxHeldBytes: number;
  readonly turnstile: Turnstile;
  readonly scripts: Scripts;
  readonly figures: Figures;
  /** Whether the last failover lost nothing: the old master was up, and traffic was held before the promotion. */
  wasPlanned(): boolean;
}
