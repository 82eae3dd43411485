import { readFile } from 'node:fs/promises';
import { joinFiles, parseExamples, runExample } from '@switchmaster/test-support/readme';
import {
  eventually,
  startCluster,
  startFakeNode,
  startFakeSentinel,
  type Address,
  type Cluster,
} from '@switchmaster/testing';
import type { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1 });
});
afterAll(() => cluster.stop());

const read = (page: string): Promise<string> =>
  readFile(new URL(`../../docs/${page}.md`, import.meta.url), 'utf8');

/** Runs the examples of a page, and returns the expected lines that they did not print. */
async function missingOutput(page: string, sentinels: readonly Address[]): Promise<string[]> {
  const missing: string[] = [];
  const examples = parseExamples(page);
  expect(examples.length).toBeGreaterThan(0);
  for (const example of examples) {
    const { output } = await runExample(example, { from: import.meta.url, sentinels });
    missing.push(...example.expectedOutput.filter((line) => !output.includes(line)));
  }
  return missing;
}

test('the examples of migrate.md run', async () => {
  expect(await missingOutput(await read('reference/migrate'), cluster.sentinels)).toEqual([]);
});

test('the producer of recipes.md times out if it starts without Redis, and recovers', async () => {
  await using own = await startCluster({ replicas: 1, sentinels: 1 });
  await own.stopSentinel(0);
  const example = joinFiles(await read('recipes'), ['redis', 'queue']);
  const lines: string[] = example.code.match(/^(import|export const redis|const queue) [^;]*;/gm) ?? [];
  lines.unshift("const resolver = { name: 'mymaster', sentinels: ['s1:26379'] };");
  const { exports } = await runExample(
    { ...example, code: lines.join('\n').replace('15_000', '300') },
    {
      from: import.meta.url,
      sentinels: own.sentinels,
      append: "queue.on('error', () => {}); export { queue };",
    },
  );
  const { redis, queue } = exports as { redis: Redis; queue: Queue };
  onTestFinished(() => redis.disconnect());
  await expect(queue.add('letter', {})).rejects.toThrow('Command timed out');
  await own.startSentinel(0);
  await eventually(() => queue.add('letter', {}));
});

type WithLock = (key: string, work: () => Promise<string>) => Promise<string>;

/** Loads the lock of recipes.md, on a client like that of the page. */
async function lockRecipe({ sentinels }: Cluster): Promise<WithLock> {
  const example = joinFiles(await read('recipes'), ['lock']);
  const client = `import { createRedis } from '@switchmaster/ioredis';
    export const redis = createRedis({ name: 'mymaster', sentinels: ['s1:26379'] }, { durable: true });
    redis.on('error', () => {});
    const runScript = (client, script, keys, ...args) => client.eval(script, keys.length, keys, args);`;
  const code = `${client}\n${example.code}`;
  const { exports } = await runExample({ ...example, code }, { from: import.meta.url, sentinels });
  const { redis, withLock } = exports as { redis: Redis; withLock: WithLock };
  onTestFinished(() => redis.disconnect());
  return withLock;
}

test('the lock of recipes.md is free again if its release meets a crash', async () => {
  await using own = await startCluster({ replicas: 2, sentinels: 1 });
  const withLock = await lockRecipe(own);
  const master = await own.master();

  const result = withLock('lock', async () => {
    await master.command('CLIENT', 'PAUSE', '60000', 'WRITE');
    return 'done';
  });
  await eventually(async () => expect(await master.command('CLIENT', 'LIST')).toMatch(/flags=b .* cmd=eval/));
  await own.kill(master);

  expect(await result).toBe('done');
  expect(await withLock('lock', async () => 'acquired')).toBe('acquired');
});

test('the lock of recipes.md waits for the replicas, and keeps its owner when the master crashes', async () => {
  await using own = await startCluster({ replicas: 2, sentinels: 1 });
  const withLock = await lockRecipe(own);
  const [master, replicas] = [await own.master(), await own.replicas()];
  const compete = (): Promise<string> => withLock('lock', async () => 'acquired');
  const crashAndCompete = vi.fn<typeof compete>(async () => {
    await own.kill(master);
    await own.masterAfter(master);
    return await compete();
  });

  await Promise.all(replicas.map((replica) => own.freeze(replica)));
  const result = withLock('lock', crashAndCompete);
  await eventually(async () =>
    expect(await master.command('INFO', 'clients')).toContain('blocked_clients:1'),
  );
  expect(crashAndCompete).not.toHaveBeenCalled();
  await Promise.all(replicas.map((replica) => own.thaw(replica)));

  expect(await result).toBe('busy');
  expect(await compete()).toBe('acquired');
});

test("the example of the proxy's README runs, on a free port", async () => {
  const page = (await read('../packages/proxy/README')).replace('listen: 6379', 'listen: 0');
  expect(await missingOutput(page, cluster.sentinels)).toEqual([]);
});

test('the `mapAddress` of kubernetes.md maps to the published port', async () => {
  await using node = await startFakeNode({ role: 'master' });
  await using sentinel = await startFakeSentinel({ master: { host: 'redis-1', port: node.port - 2 } });
  const page = (await read('reference/kubernetes')).replace('localhost:26381', 's1:26379');
  expect(await missingOutput(page, [{ host: sentinel.host, port: sentinel.port }])).toEqual([]);
});

test('the client of helm.md logs in to the sentinels and the master with the variable from the Secret', async () => {
  const password = 'chart-secret';
  await using own = await startCluster({
    replicas: 0,
    sentinels: 1,
    nodePassword: password,
    sentinelPassword: password,
  });
  const page = (await read('reference/helm')).replace("['shop-redis:26379']", "['s1:26379']");
  const [, variable = ''] = /- name: (\w+)\s+valueFrom:/.exec(page) ?? [];
  vi.stubEnv(variable, password);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await missingOutput(page, own.sentinels)).toEqual([]);
  expect(await (await own.master()).command('GET', 'greeting')).toBe('hello');
});
