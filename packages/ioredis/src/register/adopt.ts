import { formatAddress } from '@switchmaster/core';
import { renameOptionsInError, type ResolverLease } from '@switchmaster/core/adapter';
import type { RedisClass } from '../classes.ts';
import { mend, type Client } from '../client.ts';
import { addressOf, words } from '../sentinel-options.ts';
import { roleOf } from '../role.ts';
import { leaseFor } from './leases.ts';
import { SentinelConnector, type SentinelClientOptions } from './sentinel-connector.ts';

/** A client whose constructor has read the options, and is about to use them. */
interface Nascent extends Client {
  readonly options: SentinelClientOptions & { Connector?: unknown };
}

export type Tell = (line: string) => void;

/** Every copy of this package has the same symbol, so that a class is patched once. Its value: whether a client was made. */
const adopted: unique symbol = Symbol.for('switchmaster.adopted');

/** Whether a class was adopted, and no client was made of it since. */
export function isIdle({ prototype }: RedisClass): boolean {
  return Reflect.get(prototype, adopted) === false;
}

/** Lets each further client of a class that is given `sentinels` follow the master. */
export function adopt({ prototype }: RedisClass, library: string, tell: Tell): void {
  if (adopted in prototype) return;
  const { parseOptions } = prototype;
  Object.assign(prototype, {
    [adopted]: false,
    parseOptions(this: Nascent, ...args: unknown[]): void {
      Reflect.set(prototype, adopted, true);
      parseOptions.apply(this, args);
      follow(this, library, tell);
    },
  });
}

/** ioredis connects by what the option `Connector` names. */
function follow(client: Nascent, library: string, tell: Tell): void {
  const { options } = client;
  // A duplicate has the options of its original.
  if (options.Connector === SentinelConnector) delete options.Connector;
  if (!options.sentinels || options.Connector) return;
  const lease = leaseOr(options, (reason) =>
    tell(`${library} keeps its own Sentinel support for '${options.name}': ${reason}`),
  );
  if (!lease) return;
  options.Connector = SentinelConnector;
  mend(client);
  // A connection releases the lease when it ends. A client that never connected has none.
  client.on('end', () => lease.release(client));
  const { name } = lease;
  const whom = options.role === 'master' ? `the master '${name}'` : `the replicas of '${name}'`;
  tell(
    `${library} follows ${whom}, sentinels ${options.sentinels.map((one) => formatAddress(addressOf(one))).join(', ')}`,
  );
}

/** A client whose options we refuse keeps ioredis' own support. */
function leaseOr(
  options: SentinelClientOptions,
  refuse: (reason: string) => void,
): ResolverLease | undefined {
  try {
    roleOf(options.role);
    return leaseFor(options);
  } catch (error) {
    refuse(renameOptionsInError(error as Error, words).message);
    return undefined;
  }
}
