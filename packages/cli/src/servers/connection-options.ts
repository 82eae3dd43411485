import type { NodeAddress, SentinelSetOptions, ServerOptions } from '@switchmaster/core';

/** The addresses and credentials of a deployment. `createResolver()` and `createServers()` accept it unchanged. */
export interface ConnectionOptions {
  readonly name: string;
  /** `host:port` strings, or one URL. */
  readonly sentinels: readonly string[] | string;
  readonly sentinel: ServerOptions;
  readonly node: ServerOptions;
  readonly mapAddress: (address: NodeAddress) => NodeAddress;
  readonly connectTimeoutMs: number;
  readonly commandTimeoutMs: number;
}

/** The connection options before the name is known. */
export interface UnnamedConnectionOptions extends Omit<ConnectionOptions, 'name' | 'sentinels'> {
  readonly sentinels: NonNullable<SentinelSetOptions['sentinels']>;
}
