import { formatAddress } from '@switchmaster/core';
import { renameOptionsInError } from '@switchmaster/core/adapter';
import type { Library } from '../start.ts';
import { words } from '../sentinel-options.ts';
import { subscriptions, type Command } from './client.ts';
import type { Leased } from './connections.ts';
import { Internals, type Options, type Owner } from './internals.ts';

export type Tell = (line: string) => void;

/** What `createSentinel()` of node-redis gives. */
interface Sentinel extends Owner {
  readonly _self: Sentinel;
  readonly commandOptions: object | undefined;
  acquire(): Promise<Lease>;
}

interface Lease {
  release(): Promise<void> | undefined;
}

/** The module of node-redis 5 and 6 that has the class of these objects, as far as it is used. */
export interface SentinelModule {
  readonly default: {
    factory(this: void, config: object): (options: Options) => Sentinel;
    create(options: object): Sentinel;
  };
  readonly RedisSentinelClient: {
    create(options: Options, internals: object, leased: Leased, commandOptions: object | undefined): Lease;
  };
}

/** Every copy of this package has the same symbol, so that a class is patched once. */
const adopted: unique symbol = Symbol.for('switchmaster.adopted');

/**
 * Lets each further sentinel object follow the master. The object stays node-redis' own. Only how it finds the nodes and connects
 * to them is replaced.
 */
export function adopt(module: SentinelModule, library: () => Library, name: string, tell: Tell): void {
  const { default: Class } = module;
  if (adopted in Class) return;
  const { factory } = Class;
  Object.assign(Class, {
    [adopted]: true,
    factory(config: object) {
      const create = factory(config);
      return (options: Options) => {
        const sentinel = create(options);
        const { _self: self } = sentinel;
        try {
          follow(self, new Internals(library(), options, self), options, module);
          const sentinels = options.sentinelRootNodes.map(formatAddress).join(', ');
          tell(`${name} follows the master '${options.name}', sentinels ${sentinels}`);
        } catch (error) {
          // An object whose options we refuse keeps node-redis' own support.
          tell(
            `${name} keeps its own Sentinel support for '${options.name}': ${renameOptionsInError(error as Error, words).message}`,
          );
        }
        return sentinel;
      };
    },
  });
}

function follow(
  self: Sentinel,
  internals: Internals,
  options: Options,
  { default: Class, RedisSentinelClient }: SentinelModule,
): void {
  Object.defineProperties(self, {
    isOpen: { get: () => internals.isOpen },
    isReady: { get: () => internals.isReady },
  });
  Object.assign(self, {
    async connect(this: Sentinel) {
      await internals.connect();
      return this;
    },
    close: () => internals.close(),
    destroy: () => internals.destroy(),
    _execute: <T>(isReadOnly: boolean | undefined, command: Command<T>) =>
      internals.run(isReadOnly === true, command),
    async acquire(this: Sentinel) {
      return RedisSentinelClient.create(options, internals, await internals.lease(), this.commandOptions);
    },
    async use<T>(this: Sentinel, run: (lease: Lease) => Promise<T>) {
      const lease = await this.acquire();
      try {
        return await run(lease);
      } finally {
        await lease.release();
      }
    },
    duplicate(this: Sentinel, overrides?: object) {
      return Class.create({ ...options, commandOptions: this.commandOptions, ...overrides });
    },
    scanIterator(this: Sentinel, scan?: object) {
      return internals.scanIterator(this.commandOptions, scan);
    },
    getMasterNode: () => internals.masterNode,
    getReplicaNodes: () => internals.replicaNodes,
    getSentinelNode: () => internals.sentinelNode,
  });
  for (const name of subscriptions) {
    const call = (...args: unknown[]): Promise<unknown> => internals.subscription(name, args);
    Object.assign(self, { [name]: call, [name.toUpperCase()]: call });
  }
}
