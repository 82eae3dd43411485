import type { GlideClientConfiguration } from '@valkey/valkey-glide';

/** The options that the resolver replaces. */
type Decided = 'addresses' | 'addressResolver' | 'nodeDiscoveryMode' | 'readOnly';

/** GLIDE's own options, without those that say where to connect. */
export type GlideOptions = Omit<GlideClientConfiguration, Decided> & {
  /**
   * Gives a command again whose answer was lost with a crashed master: it is run at least once, and `INCR` may count twice.
   * Batches are never given again. Default: `false`, at most once.
   */
  readonly repeat?: boolean | undefined;
  /** How long a command waits while there is no master, in milliseconds. Default 10,000. */
  readonly masterTimeoutMs?: number | undefined;
};
