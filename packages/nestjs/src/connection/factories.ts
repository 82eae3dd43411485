import { createResolver, type Resolver } from '@switchmaster/core';
import type { ClientDriver } from '../client-driver.ts';
import type { ParsedOptions } from '../options.ts';
import type { RedisReference } from '../tokens.ts';

/** The functions that make the resolver and clients of a connection. Tests have others. */
export interface Factories {
  resolver(options: ParsedOptions['resolver'], connectionName: string): Resolver;
  /** Makes the client for `recipe`. */
  client(driver: ClientDriver, redis: RedisReference): ClientDriver;
}

export const defaultFactories: Factories = {
  resolver: (options) => createResolver(options),
  client: (driver) => driver,
};
