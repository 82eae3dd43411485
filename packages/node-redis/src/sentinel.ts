import { createFollowing } from './following.ts';
import type { Library } from './start.ts';
import { readSentinelOptions, type SentinelOptions } from './sentinel-options.ts';

/** The members of a client that this file uses. */
interface Client {
  readonly _self: object;
  on(event: 'end', listener: () => void): unknown;
  createPool(options: object): Pool;
}

interface Pool {
  on(event: 'error', listener: () => void): unknown;
  connect(): Promise<Pool>;
  execute<T>(run: (client: never) => Promise<T>): Promise<T>;
  close(): Promise<void>;
}

/** The method that `createSentinel()` adds to an ordinary client. */
export interface Using<Own> {
  /** Calls `run` with an exclusive connection from a pool of `masterPoolSize`. */
  use<T>(run: (client: Own) => Promise<T>): Promise<T>;
}

export function createFollowingSentinel(library: Library, options: SentinelOptions): unknown {
  const { deployment, client: own, poolSize } = readSentinelOptions(options);
  const client = createFollowing(library, deployment, own) as Client;
  let pool: Promise<Pool> | undefined;
  const open = (): Promise<Pool> => {
    const fresh = client.createPool({ maximum: poolSize, acquireTimeout: 0 });
    // A pool without a listener gives up at the first failure.
    fresh.on('error', () => {});
    return fresh.connect();
  };
  client.on('end', () => {
    pool?.then((used) => used.close()).catch(() => {});
    pool = undefined;
  });
  const use: Using<never>['use'] = async (run) => (await (pool ??= open())).execute(run);
  const { _self: self } = client;
  Object.assign(self, { use });
  return client;
}
