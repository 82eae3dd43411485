import type { EventEmitter } from 'node:events';
import type { NodeAddress } from '@switchmaster/core';
import type { CredentialOptions } from './credentials.ts';

/*
 * The public API of node-redis 5 and 6, as far as this package uses it. The private members are in `internals.ts`.
 */

/** The module `redis` or `@redis/client`. */
export interface Library {
  createClient(options: never): unknown;
  createClientPool(options: never, poolOptions: never): unknown;
  createSentinel(options: never): unknown;
  readonly ClientClosedError: new () => Error;
  readonly WatchError: new (message: string) => Error;
}

export interface Client extends EventEmitter {
  readonly options: CredentialOptions & { readonly socket: NodeAddress };
  readonly clientSideCache: { onError(): void } | undefined;
  readonly isWatching: boolean;
  readonly isOpen: boolean;
  readonly isReady: boolean;
  connect(): Promise<Client>;
  close(): Promise<void>;
  destroy(): void;
  reset(): Promise<void>;
  duplicate(overrides?: object): Client;
  ref(): void;
  unref(): void;
  withCommandOptions(options: object): Client;
  readonly sendCommand: (this: Client, args: readonly unknown[], options?: object) => Promise<unknown>;
  setDirtyWatch(message: string): void;
  multi(): object;
  watch(keys: unknown): Promise<unknown>;
  scan(cursor: unknown, options?: object): Promise<{ cursor: string | Buffer; keys: unknown }>;
  /** Sends `RESET` if the client is watching keys, has subscriptions or has selected another database. */
  resetIfDirty(): Promise<unknown> | undefined;
}

export interface Pool extends EventEmitter {
  readonly isOpen: boolean;
  readonly connect: (this: Pool) => Promise<unknown>;
  readonly execute: (this: Pool, run: (client: Client) => unknown) => Promise<unknown>;
  readonly close: (this: Pool) => Promise<void>;
  readonly destroy: (this: Pool) => void;
}

/**
 * The default of `commandOptions.timeout`: 5 s in node-redis 6, none in 5. Only version 6 exports
 * `RedisSentinel`.
 */
export function defaultCommandTimeoutMs(library: Library): number | undefined {
  return 'RedisSentinel' in library ? 5000 : undefined;
}

/** Calls a method whose name is known only at run time. */
export function invoke(target: object, method: string, args: readonly unknown[]): unknown {
  return Reflect.apply(Reflect.get(target, method) as () => unknown, target, args);
}

/** The default of node-redis' type parameters for modules, functions, scripts and type mappings. */
// oxlint-disable-next-line typescript/no-empty-object-type
export type None = {};

/** The default RESP version of the installed node-redis: 2 in version 5, and 3 in version 6. */
export type DefaultResp<Options extends { RESP?: unknown }> = [2 | 3] extends [NonNullable<Options['RESP']>]
  ? 2
  : Extract<Options['RESP'], 2 | 3>;
