import {
  createResolver,
  type Follower,
  type NodeAddress,
  type Resolver,
  type ResolverOptions,
} from '@switchmaster/core';
import { startCluster, type Cluster, type ClusterOptions } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { onTestFinished } from 'vitest';

/** Starts a cluster that is stopped after the current test. */
export async function startTestCluster(options: ClusterOptions = {}): Promise<Cluster> {
  const started = await startCluster(options);
  onTestFinished(() => started.stop());
  return started;
}

export function resolverOf({ name, sentinels }: Cluster, options: Partial<ResolverOptions> = {}): Resolver {
  const resolver = createResolver({ name, sentinels, ...options });
  onTestFinished(() => resolver.close());
  return resolver;
}

/** Disconnects the client after the current test, and collects its errors. */
export function track<Client extends Redis>(client: Client): Client & { readonly errors: Error[] } {
  const errors: Error[] = [];
  client.on('error', (error: Error) => errors.push(error));
  onTestFinished(() => client.disconnect());
  return Object.assign(client, { errors });
}

/** A resolver whose followers are held, released and moved by the test. */
export interface FailoverControl {
  readonly resolver: Resolver;
  readonly suspected: readonly NodeAddress[];
  readonly followers: number;
  hold(): void;
  release(): void;
  move(to: NodeAddress): void;
}

export function controlFailover(real: Resolver): FailoverControl {
  const followers = new Set<Follower>();
  const suspected: NodeAddress[] = [];
  let holdEnded: Promise<void> = Promise.resolve();
  let endHold = (): void => {};
  const overrides: Partial<Resolver> = {
    follow: (follower) => {
      followers.add(follower);
      return () => followers.delete(follower);
    },
    connect: async (options) => {
      await holdEnded;
      return real.connect(options);
    },
    suspect: (address, error) => {
      suspected.push(address);
      real.suspect(address, error);
    },
  };
  const resolver = new Proxy(real, {
    get: (target, key) => {
      const value: unknown = Reflect.get({ ...overrides }, key) ?? Reflect.get(target, key);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
  const notify = (call: (follower: Follower) => void): void => [...followers].forEach(call);
  return {
    resolver,
    suspected,
    get followers() {
      return followers.size;
    },
    hold: () => {
      holdEnded = new Promise((resolve) => {
        endHold = resolve;
      });
      notify((follower) => follower.hold('failover'));
    },
    release: () => {
      endHold();
      notify((follower) => follower.release('aborted'));
    },
    move: (to) => {
      endHold();
      notify((follower) => follower.move(to, 'promotion'));
    },
  };
}
