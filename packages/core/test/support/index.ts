import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { createServer as createTlsServer, type TlsOptions } from 'node:tls';
import { at } from '@switchmaster/test-support/at';
import { assertNoLeaksOf } from '@switchmaster/test-support/leaks';
import { loopback } from '@switchmaster/test-support/loopbacks';
import {
  eventually,
  type Address,
  type Cluster,
  type ClusterNode,
  type FakeNode,
  type FakeNodeOptions,
} from '@switchmaster/testing';
import {
  type FakeSentinel,
  type FakeSentinelOptions,
  startFakeNode,
  startFakeSentinel,
} from '@switchmaster/testing';
import { expect } from 'vitest';
import {
  addressOf,
  createResolver,
  formatAddress,
  type Follower,
  type Resolver,
  type ResolverEvents,
  type ResolverOptions,
} from '../../src/index.ts';

export { loopback };

/** Short timeouts, for tests that expect one to expire. */
export const fastTimeouts: Pick<ResolverOptions, 'connectTimeoutMs' | 'commandTimeoutMs'> = {
  connectTimeoutMs: 500,
  commandTimeoutMs: 500,
};

/** Short intervals and backoff. Timeouts stay long enough for a busy machine. */
export const fastIntervals: Omit<ResolverOptions, 'sentinels'> = {
  connectTimeoutMs: 10_000,
  commandTimeoutMs: 10_000,
  pingIntervalMs: 100,
  refreshIntervalMs: 300,
  roleIntervalMs: 100,
  discoveryTimeoutMs: 150,
  backoff: { initialMs: 10, maxMs: 50 },
};

/** A resolver for `mymaster` with short intervals. */
export function fastResolver(options: ResolverOptions): Resolver {
  return createResolver({ name: 'mymaster', ...fastIntervals, ...options });
}

/** A resolver for a real cluster, with the default intervals. */
export function resolverOf({ sentinels, name }: Cluster, options: Partial<ResolverOptions> = {}): Resolver {
  return createResolver({ name, sentinels, ...options });
}

/** Call options with a timeout. */
export function within(ms: number): { signal: AbortSignal } {
  return { signal: AbortSignal.timeout(ms) };
}

/** Call options with an expired timeout. The call rejects immediately with the reason why there is no master. */
export function expiredSignal(): { signal: AbortSignal } {
  return { signal: AbortSignal.abort(new DOMException('the deadline passed', 'TimeoutError')) };
}

export function addressOnly({ host, port }: Address): Address {
  return { host, port };
}

/** A local address where nothing listens. */
export async function deadAddress(): Promise<Address> {
  const node = await startFakeNode({ host: loopback });
  await node.close();
  return addressOnly(node);
}

/** Starts a TCP or TLS server that passes each connection to `serve`. */
export async function startServer(
  serve: (socket: Socket) => void,
  { host = loopback, tls }: { host?: string; tls?: TlsOptions } = {},
): Promise<Address & AsyncDisposable & { readonly sockets: ReadonlySet<Socket> }> {
  const sockets = new Set<Socket>();
  const accept = (socket: Socket): void => {
    sockets.add(socket);
    socket.on('error', () => {}).on('close', () => sockets.delete(socket));
    serve(socket);
    // A paused socket would not notice that the client has closed.
    socket.resume();
  };
  const server = tls ? createTlsServer(tls, accept) : createServer(accept);
  await new Promise<void>((resolve) => server.listen({ host, port: 0 }, resolve));
  return {
    host,
    port: (server.address() as AddressInfo).port,
    sockets,
    async [Symbol.asyncDispose]() {
      const closed = new Promise((resolve) => server.close(resolve));
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}

export interface Fakes extends AsyncDisposable {
  /** The first one is the master. */
  readonly nodes: readonly FakeNode[];
  readonly sentinels: readonly FakeSentinel[];
  readonly master: FakeNode;
  /** The first replica. */
  readonly replica: FakeNode;
  readonly addresses: readonly Address[];
  /** Publishes `+selected-slave`, the first step of a failover to `to`. */
  select(leader: FakeSentinel, to: FakeNode): void;
  /** Publishes the promotion events and promotes `to`. */
  promote(leader: FakeSentinel, to: FakeNode): void;
  /** Promotes `to`, and lets all sentinels announce it. */
  complete(leader: FakeSentinel, to: FakeNode): void;
  /** Publishes an abort of the failover. */
  abort(leader: FakeSentinel): void;
  /** Publishes `+switch-master`, by default from all sentinels. */
  announce(to: FakeNode, by?: readonly FakeSentinel[]): void;
}

export interface FakesOptions {
  readonly host?: string;
  readonly sentinels?: number;
  readonly replicas?: number;
  readonly sentinel?: Omit<FakeSentinelOptions, 'master' | 'others'>;
  readonly node?: Omit<FakeNodeOptions, 'role'>;
}

/** Starts a fake master, its replicas, and sentinels that know each other. */
export async function startFakes(options: FakesOptions = {}): Promise<Fakes> {
  const { host: home = loopback, sentinels: sentinelCount = 3, replicas: replicaCount = 1 } = options;
  const master = await startFakeNode({ host: home, ...options.node, role: 'master' });
  const replicas = await Promise.all(
    Array.from({ length: replicaCount }, () =>
      startFakeNode({ host: home, ...options.node, role: 'replica', master }),
    ),
  );
  const sentinels = await Promise.all(
    Array.from({ length: sentinelCount }, () =>
      startFakeSentinel({
        host: home,
        ...options.sentinel,
        master: addressOnly(master),
        replicas: replicas.map(addressOnly),
        configEpoch: 1,
      }),
    ),
  );
  for (const sentinel of sentinels) {
    sentinel.others = sentinels
      .filter((one) => one !== sentinel)
      .map(({ host, port, id }) => ({ host, port, id }));
  }
  const nodes = [master, ...replicas];
  const fakes: Fakes = {
    nodes,
    sentinels,
    master,
    replica: replicas[0] ?? master,
    addresses: sentinels.map(addressOnly),
    select: (leader, to) => {
      leading(leader, to, 'send_slaveof_noone');
      leader.publishReplica('+selected-slave', to);
    },
    promote: (leader, to) => {
      leading(leader, to, 'send_slaveof_noone');
      leader.publishReplica('+failover-state-send-slaveof-noone', to);
      leading(leader, to, 'wait_promotion');
      leader.publishReplica('+failover-state-wait-promotion', to);
      to.promote();
    },
    complete: (leader, to) => {
      fakes.promote(leader, to);
      fakes.announce(to);
    },
    abort: (leader) => {
      const { host, port } = leader.master;
      leading(leader);
      leader.publish('-failover-abort-slave-timeout', `master mymaster ${host} ${port}`);
    },
    announce: (to, by = sentinels) => {
      for (const sentinel of by) {
        leading(sentinel);
        sentinel.switchMaster(addressOnly(to));
      }
    },
    async [Symbol.asyncDispose]() {
      await Promise.all([...nodes, ...sentinels].map((server) => server.close()));
    },
  };
  return fakes;
}

/** A marker that proves that the topology includes the leader's reply, not only its events. */
export const promotedPriority = 7;

/** Makes a sentinel report that it leads a failover to `to`, or no failover. */
function leading(sentinel: FakeSentinel, to?: FakeNode, state = 'none'): void {
  const group = sentinel.group('mymaster');
  group.fields = to ? { flags: 'master,failover_in_progress', 'failover-state': state } : {};
  group.replicas = group.replicas.map(({ host, port }) => ({
    ...{ host, port },
    ...(port === to?.port && { fields: { flags: 'slave,promoted', 'slave-priority': promotedPriority } }),
  }));
}

export { at };

/** Records a resolver's events by name, and its follower calls as strings. */
export class Recorder {
  readonly events: { readonly [Name in keyof ResolverEvents]: ResolverEvents[Name][] } = {
    ...{
      hold: [],
      switch: [],
      release: [],
      resume: [],
      topology: [],
      sentinel: [],
      'stale-master': [],
      loss: [],
      minority: [],
      restricted: [],
      guard: [],
      error: [],
    },
  };
  /** Such as `hold failover`, `move 127.0.0.1:6380 promotion` or `release aborted`. */
  readonly calls: string[] = [];
  readonly follower: Follower = {
    hold: (reason) => void this.calls.push(`hold ${reason}`),
    move: (to, reason) => void this.calls.push(`move ${formatAddress(to)} ${reason}`),
    release: (reason) => void this.calls.push(`release ${reason}`),
  };

  constructor(resolver: Resolver) {
    resolver.follow(this.follower);
    for (const name of Object.keys(this.events) as (keyof ResolverEvents)[]) {
      resolver.on(name, (event) => void (this.events[name] as unknown[]).push(event));
    }
  }
}

/** Triggers a failover and waits until the resolver has followed it. Returns the new master. */
export async function followFailover(
  cluster: Cluster,
  resolver: Resolver,
  options: { readonly via?: number } = {},
): Promise<ClusterNode> {
  const old = await cluster.master();
  await resolver.master(within(20_000));
  const master = await eventually(
    async () => {
      // On a busy machine, a sentinel may abort a failover that it has accepted.
      await cluster.failover(cluster.name, options);
      return await cluster.masterAfter(old, { timeoutMs: 10_000 });
    },
    { timeoutMs: 40_000 },
  );
  const { host, port } = master;
  await eventually(
    () =>
      expect(resolver.topology).toMatchObject({ phase: 'following', master: { host, port }, verified: true }),
    { timeoutMs: 20_000 },
  );
  return master;
}

/** Sends an inline command on a socket from `connect()`, and returns the raw reply. */
export async function sendCommand(socket: Socket, command: string): Promise<string> {
  const answer = once(socket, 'data', within(20_000));
  socket.write(`${command}\r\n`);
  return String(((await answer) as [Buffer])[0]).trim();
}

/** Writes a key over a new socket, and returns the node that received it. */
export async function write(resolver: Resolver, key: string): Promise<string | undefined> {
  const socket = await resolver.connect(within(20_000));
  try {
    expect(await sendCommand(socket, `SET ${key} ${key}`)).toBe('+OK');
    const address = addressOf(socket);
    return address && formatAddress(address);
  } finally {
    socket.destroy();
  }
}

/** Fails any test of the calling file that leaks a socket or timer created by core. */
export function assertNoLeaks(): void {
  assertNoLeaksOf('core');
}
