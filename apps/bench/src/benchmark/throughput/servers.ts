import { setImmediate } from 'node:timers/promises';
import { type Address, type Cluster, connectRedis, startCluster } from '@switchmaster/testing';
import type { ClientSpec, Deployment, StartedProxy } from '../../clients/types.ts';
import { median } from '../../util/numbers.ts';
import { type Link, startLink } from '../link.ts';
import { type Network, networkDelayMs } from './loads.ts';

/** Where a client connects. */
export interface Target {
  readonly deployment: Deployment;
  readonly proxyPid: number | undefined;
}

export interface Servers extends AsyncDisposable {
  /** Starts the client's proxy on first use, if it has one. */
  targetOf(client: ClientSpec): Promise<Target>;
  /** Corrects the network delay. Call it while no client is running. */
  calibrate(): Promise<void>;
  /** How often the master has run `ROLE`. */
  roleCalls(): Promise<number>;
}

/** Starts a master, a replica and three sentinels. A delay also applies to replication. */
export async function startServers(network: Network): Promise<Servers> {
  const proxied = network === 'delayed';
  const cluster = await startCluster({ replicas: 1, proxied, downAfterMs: 30_000 });
  const master = await cluster.master();
  const direct = proxied ? cluster.proxy(master).to : master;
  const link = proxied ? await insertLink(cluster) : undefined;
  const proxies = new Map<string, StartedProxy | undefined>();
  return {
    async targetOf({ name, startProxy }) {
      if (!proxies.has(name)) proxies.set(name, await startProxy?.(cluster));
      const proxy = proxies.get(name);
      const address = proxy?.address ?? { host: master.host, port: master.port };
      const deployment = { name: cluster.name, sentinels: cluster.sentinels, address };
      return { deployment, proxyPid: proxy?.pid };
    },
    async calibrate() {
      if (!link) return;
      // Forwarding takes time too. On top of the delay, it would make every ratio look better.
      const addedMs = (await roundTripMs(master)) - (await roundTripMs(direct));
      link.delayMs = Math.max(0, link.delayMs + (networkDelayMs - addedMs) / 2);
    },
    async roleCalls() {
      const stats = (await master.command('INFO', 'commandstats')) as string;
      return Number(/cmdstat_role:calls=(\d+)/.exec(stats)?.[1] ?? 0);
    },
    async [Symbol.asyncDispose]() {
      for (const proxy of proxies.values()) await proxy?.[Symbol.asyncDispose]();
      link?.[Symbol.dispose]();
      await cluster.stop();
    },
  };
}

async function insertLink(cluster: Cluster): Promise<Link> {
  const proxy = cluster.proxy(await cluster.master());
  const link = await startLink(proxy.to, waitPrecisely);
  link.delayMs = networkDelayMs / 2;
  proxy.to = link.address;
  // The replica reconnects through the link.
  proxy.cut();
  await cluster.settled();
  return link;
}

const neverNotified = new Int32Array(new SharedArrayBuffer(4));

/** Timers cannot wait for less than 1 ms, and a busy loop would take a core from the clients. */
async function waitPrecisely(dueAt: number): Promise<void> {
  while (performance.now() < dueAt) {
    Atomics.wait(neverNotified, 0, 0, Math.min(0.05, dueAt - performance.now()));
    await setImmediate();
  }
}

async function roundTripMs({ host, port }: Address): Promise<number> {
  using client = await connectRedis({ host, port });
  const timesMs: number[] = [];
  while (timesMs.length < 50) {
    const startAt = performance.now();
    await client.command('PING');
    timesMs.push(performance.now() - startAt);
  }
  return median(timesMs);
}
