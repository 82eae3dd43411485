import { createHash } from 'node:crypto';
import { inspect } from 'node:util';
import type { Credentials, Resolver, ServerOptions } from '@switchmaster/core';
import { resolverNamesIn } from '@switchmaster/core/internal';

/**
 * Tells the module how to create, connect and close the clients of a library. `ioredis()` from
 * `@switchmaster/nestjs/ioredis` and `nodeRedis()` from `@switchmaster/nestjs/node-redis` return a driver. Implement
 * this interface to use another library.
 */
export interface ClientDriver<Client extends object = object> {
  /** The library's name, for logs and errors. */
  readonly library: string;
  /** The credentials and TLS settings in the client's options. The resolver uses them unless it has its own. */
  readonly nodeOptions?: ServerOptions | undefined;
  /**
   * Returns the client's current credentials. The resolver calls this for each new connection, so it picks up
   * rotated passwords.
   */
  credentialsOf?(client: Client): Partial<Credentials> | undefined;
  /** Creates a client. The module calls `onError()` in the same tick. */
  create(resolver: Resolver): Client;
  /** Resolves when the client is ready, with no timeout of its own. Rejects if it never will be. */
  connect(client: Client): Promise<void>;
  /** Subscribes `listener` to the client's non-fatal errors. */
  onError(client: Client, listener: (error: unknown) => void): void;
  /**
   * Closes the client after its in-flight commands have finished. If that takes too long, the module calls `destroy()`.
   */
  close(client: Client): Promise<void>;
  /** Closes the client immediately, whatever its state. It must not keep the process alive afterwards. */
  destroy(client: Client): Promise<void> | void;
}

/** Nest 10 merges modules whose options serialize alike, and cannot see the options in a driver's closures. */
export function fingerprintOf(...options: object[]): { readonly fingerprint: string } {
  const text = inspect(options, { depth: 4, sorted: true });
  return { fingerprint: createHash('sha256').update(text).digest('hex') };
}

/** What a built-in driver tells the module about its options. */
export interface UnappliedNames {
  /** The names of the resolver options among them. */
  readonly resolverNames?: readonly string[];
}

export function unappliedNamesOf(options: object): UnappliedNames {
  return { resolverNames: resolverNamesIn(options) };
}

/** Lets a shutdown wait for a built-in driver's client, whose `close()` drops the queued commands while it reconnects. */
export interface Reconnects<Client extends object = object> {
  /** Settles when the client is no longer trying to connect. */
  untilReconnected?(client: Client): Promise<void>;
}

const methods = ['create', 'connect', 'onError', 'close', 'destroy'] as const;

export function isClientDriver(value: unknown): value is ClientDriver {
  const driver = value as Partial<ClientDriver> | null | undefined;
  return typeof driver === 'object' && methods.every((method) => typeof driver?.[method] === 'function');
}
