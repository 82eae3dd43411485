import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type Cluster, startCluster } from '@switchmaster/testing';
import { clientSpec } from '../clients/index.ts';
import { sumOf } from '../util/numbers.ts';
import { RemoteProcess } from '../util/remote.ts';
import { pubSubRows } from './plan.ts';
import type { PubSubHost } from './pubsub-main.ts';
import { type ClientResult, resultOf, type ScenarioResult } from './results.ts';

type Child = RemoteProcess<PubSubHost>;

const program = fileURLToPath(new URL('pubsub-main.ts', import.meta.url));
const names = Object.keys(pubSubRows);
/** Over a second, because a leader that has just polled its replicas announces the promotion earlier than usual. */
const pauseMs = 1200;

/** Totals over planned failovers, with one publisher and three subscribers. Each process has one client of each kind. */
export async function measurePubSub(failovers: number): Promise<ScenarioResult> {
  await using cluster = await startCluster({ replicas: 1, downAfterMs: 10_000 });
  await using publisher: Child = new RemoteProcess(program);
  const subscribers = Array.from({ length: 3 }, (): Child => new RemoteProcess(program));
  try {
    await Promise.all(
      [publisher, ...subscribers].map((child) => connect(child, cluster, child === publisher)),
    );
    await publisher.call('start');
    for (let i = 0; i < failovers; i++) {
      const old = await cluster.settled();
      await sleep(pauseMs);
      await cluster.failover(undefined, { via: i % cluster.sentinels.length });
      await cluster.masterAfter(old);
    }
    await cluster.settled();
    const published = await publisher.call('stop');
    await sleep(2 * pauseMs);
    return {
      scenario: 'pubsub',
      title: `${failovers} planned failovers`,
      figures: ['delivered', 'missed', 'duplicated'].map((name) => ({ name, title: name, unit: 'count' })),
      clients: await Promise.all(names.map((name) => count(name, subscribers, published))),
    };
  } finally {
    await Promise.all(subscribers.map((child) => child[Symbol.asyncDispose]()));
  }
}

async function connect(child: Child, cluster: Cluster, isPublisher: boolean): Promise<void> {
  const { host, port } = await cluster.master();
  const deployment = { name: cluster.name, sentinels: cluster.sentinels, address: { host, port } };
  for (const name of names) await child.call('connect', name, deployment, isPublisher);
}

async function count(name: string, subscribers: readonly Child[], published: number): Promise<ClientResult> {
  const received = await Promise.all(subscribers.map((child) => child.call('received', name)));
  const delivered = sumOf(received, (messages) => new Set(messages).size);
  const missed = published * subscribers.length - delivered;
  const duplicated = received.flat().length - delivered;
  if (clientSpec(name).kind === 'ours' && missed + duplicated > 0) process.exitCode = 1;
  return resultOf(clientSpec(name), [{ run: 1, figures: { delivered, missed, duplicated } }]);
}
