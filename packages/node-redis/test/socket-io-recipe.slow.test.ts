import { readFile } from 'node:fs/promises';
import type { createAdapter } from '@socket.io/redis-adapter';
import { parseExamples, runExample, type Example } from '@switchmaster/test-support/readme';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import type { RedisClientType } from 'redis';
import { expect, onTestFinished, test, vi } from 'vitest';

// Compiling the adapter's sources would otherwise count towards the first test's timeout.
await import('../src/index.ts');

const readme = await readFile(new URL('../README.md', import.meta.url), 'utf8');
const recipe = parseExamples(readme).find(({ heading }) => heading === 'socket.io') as Example;

/** Longer than node-redis' default timeout of 5 s. */
const downAfterMs = 6000;

interface Server {
  readonly emit: (id: number) => void;
  readonly received: readonly unknown[];
  /** The outcome of each `PUBLISH`. In an application, the adapter would leave a rejection unhandled. */
  readonly outcomes: () => Promise<PromiseSettledResult<unknown>[]>;
}

async function startServer({ sentinels }: Cluster): Promise<Server> {
  const { exports } = await runExample(recipe, {
    from: import.meta.url,
    sentinels,
    append: 'export { pub, sub };',
  });
  const { adapter, pub, sub } = exports as {
    adapter: ReturnType<typeof createAdapter>;
    pub: RedisClientType;
    sub: RedisClientType;
  };
  onTestFinished(() => [pub, sub].forEach((client) => client.destroy()));
  const publish = vi.spyOn(pub, 'publish');
  const received: unknown[] = [];
  const instance = adapter({
    server: {},
    name: '/',
    sockets: new Map(),
    _onServerSideEmit: ([, id]: unknown[]) => received.push(id),
  });
  await sub.ping();
  return {
    emit: (id) => void instance.serverSideEmit(['news', id]),
    received,
    outcomes: () => Promise.allSettled(publish.mock.results.map(({ value }): unknown => value)),
  };
}

test.each([
  ['crash', 'kill'],
  ['hang', 'freeze'],
] as const)(
  'the socket.io recipe rejects no PUBLISH in a %s, and delivers messages again',
  async (_, fault) => {
    vi.spyOn(console, 'error').mockReturnValue();
    await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs });
    const old = await cluster.settled();
    const [sender, receiver] = [await startServer(cluster), await startServer(cluster)];
    let sent = 0;
    const timer = setInterval(() => sender.emit(sent++), 10);
    onTestFinished(() => clearInterval(timer));
    await eventually(() => expect(receiver.received).toContain(0));

    // Leaves a PUBLISH in flight at the fault.
    await old.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
    sender.emit(-1);
    await cluster[fault](old);
    await cluster.masterAfter(old);

    const sentInOutage = sent;
    await eventually(() => expect(receiver.received.at(-1)).toBeGreaterThan(sentInOutage));
    clearInterval(timer);
    const outcomes = await sender.outcomes();
    expect(outcomes).toHaveLength(sent + 1);
    expect(outcomes.filter(({ status }) => status === 'rejected')).toEqual([]);
  },
);
