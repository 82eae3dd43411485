import type { NodeAddress, ServerOptions } from '@switchmaster/core';
import type { Settings } from './settings.ts';

/** Where a deployment is and how to get in. `createResolver()` and `createServers()` take it as it is. */
export interface ConnectionOptions {
  readonly name: string;
  /** Texts `host:port`, or one URL. */
  readonly sentinels: readonly string[] | string;
  readonly sentinel: ServerOptions;
  readonly node: ServerOptions;
  readonly mapAddress: (address: NodeAddress) => NodeAddress;
  readonly connectTimeoutMs: number;
  readonly commandTimeoutMs: number;
}

/** The connection options before the name is known. */
export interface UnnamedConnectionOptions extends Omit<ConnectionOptions, 'name' | 'sentinels'> {
  readonly sentinels: NonNullable<Settings['sentinels']>;
}
