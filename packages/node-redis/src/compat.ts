import type { SwitchmasterClientOptions } from './options.ts';

/** @deprecated Use {@link SwitchmasterClientOptions}. */
export type MoreOptions = SwitchmasterClientOptions;

/** @deprecated Use `SentinelMethods`, which has `use()` and the other methods of a sentinel object. */
export interface Using<Client> {
  /** Calls `run` with an exclusive connection from a pool of `masterPoolSize`. */
  use<T>(run: (client: Client) => Promise<T>): Promise<T>;
}
