import type { Resolver } from '@switchmaster/core';

/**
 * How to make a client of some library, and how to end it. `ioredis()` of `@switchmaster/nestjs/ioredis` and
 * `nodeRedis()` of `@switchmaster/nestjs/node-redis` return one. For another library, write these six members.
 */
export interface ClientDriver<Client extends object = object> {
  /** The library's name, for logs and errors. */
  readonly library: string;
  /** Makes the client. From the next tick on, its `error` event has a listener. */
  create(resolver: Resolver): Client;
  /** Resolves when the client can be used, however long that takes. Rejects if it never will. */
  connect(client: Client): Promise<void>;
  /** Calls `listener` at each error that the client reports and survives. */
  onError(client: Client, listener: (error: unknown) => void): void;
  /** Waits for the answers to sent commands, and closes. It needs no limit of its own: `destroy` ends the wait. */
  close(client: Client): Promise<void>;
  /** Closes at once, in every state of the client. Nothing of it may keep the process alive afterwards. */
  destroy(client: Client): Promise<void> | void;
}

const methods = ['create', 'connect', 'onError', 'close', 'destroy'] as const;

export function isClientDriver(value: unknown): value is ClientDriver {
  const driver = value as Partial<ClientDriver> | null | undefined;
  return typeof driver === 'object' && methods.every((method) => typeof driver?.[method] === 'function');
}
