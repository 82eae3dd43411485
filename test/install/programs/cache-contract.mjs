// The store's contract for each client, layout and prefix, beside a second store and foreign keys.
import { deepEqual, equal, throws } from 'node:assert/strict';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import { createStore } from '@switchmaster/cache-manager';
import { createRedis } from '@switchmaster/ioredis';
import { createClient, createSentinel } from '@switchmaster/node-redis';
import { startCluster } from '@switchmaster/testing';

const cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
const master = await cluster.master();
const { name } = cluster;
const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }));

const clients = {
  ioredis: (options) => createRedis({ name, sentinels }, options),
  iovalkey: (options) => clients.ioredis({ ...options, client: createRequire(import.meta.url)('iovalkey') }),
  redis: (options) => createClient({ name, sentinels }, options).connect(),
  'createSentinel()': (options) =>
    createSentinel({ name, sentinelRootNodes: sentinels, ...options }).connect(),
};
/** What precedes each key, and how the value 1 is stored. Stored formats must not change. */
const layouts = { keyv: ['cache::', '{"value":1}'], 'no-namespace': ['', '{"value":1}'], json: ['', '1'] };
/** The client's prefix, and those of the store. They contain a wildcard and the namespace separator. */
const prefixes = new Map([
  [undefined, [undefined, 'p*::']],
  ['p*::', [undefined, 'p*::', 'p*::q:']],
]);
const timeouts = { readTimeoutMs: 20_000, writeTimeoutMs: 20_000, clearTimeoutMs: 20_000 };
const second = createStore({ resolver: { name, sentinels }, namespace: 'pp', ...timeouts });

const expectSet = (actual, expected) => deepEqual(new Set(actual), new Set(expected));

async function expectContract(t, client, { layout, ofClient, keyPrefix }) {
  const [namespace, stored] = layouts[layout];
  const options = { client, layout, ...timeouts, ...(keyPrefix && { keyPrefix }) };
  await master.command('FLUSHALL');

  // Every release has sent this command, and has left the client's prefix to the client.
  const set = ['SET', `${namespace}old`, stored];
  if (keyPrefix) await master.command(...set.with(1, keyPrefix + set[1]));
  else await (client.call ? client.call(...set) : client.sendCommand(set));
  const start = (await master.command('RANDOMKEY')).slice(0, -'old'.length);
  const isIgnored = ofClient !== undefined && !start.startsWith(ofClient);
  if (isIgnored) return throws(() => createStore(options), /keyPrefix/);

  const keyv = createStore(options);
  t.after(() => keyv.disconnect());
  await Promise.all([keyv.set('user:1', 1), second.set('user:1', 2), master.command('SET', 'foreign', '3')]);
  await master.command('LPUSH', `${start}user:list`, '4');
  const others = ['pp::user:1', 'foreign', `${start}user:list`];
  const expectKeys = async (own, rest = others) =>
    expectSet(await master.command('KEYS', '*'), [...own.map((key) => start + key), ...rest]);
  await expectKeys(['old', 'user:1']);
  equal(await master.command('GET', `${start}user:1`), stored);
  deepEqual([await keyv.get('old'), await keyv.get('user:1'), await second.get('user:1')], [1, 1, 2]);

  // Without any prefix, these strings belong to the cache, as in the stores that the layouts imitate.
  const shared = start ? [] : others.slice(layout === 'json' ? 0 : 1, 2);
  expectSet(await keyv.store.keys(), ['old', 'user:1', ...shared]);
  const iterated = [];
  for await (const [key] of keyv.store.iterator()) iterated.push(key);
  expectSet(iterated, ['old', 'user:1', ...shared]);
  equal(await keyv.store.deleteByPattern('user:*'), true);
  await expectKeys(['old']);
  await keyv.clear();
  await expectKeys(
    [],
    others.filter((key) => !shared.includes(key)),
  );
}

/** With a node-redis that would ignore the prefix, there is no client to test. */
async function connectIfSupported(connect, keyPrefix) {
  try {
    return await connect({ keyPrefix });
  } catch (error) {
    if (keyPrefix && error.message.includes('needs node-redis 6.1')) return undefined;
    throw error;
  }
}

for (const [library, connect] of Object.entries(clients)) {
  for (const [ofClient, ofStores] of prefixes) {
    const client = await connectIfSupported(connect, ofClient);
    if (!client) continue;
    const cells = Object.keys(layouts).flatMap((layout) =>
      ofStores.map((keyPrefix) => ({ layout, ofClient, keyPrefix })),
    );
    for (const cell of cells)
      await test(`${library} ${JSON.stringify(cell)}`, (t) => expectContract(t, client, cell));
    await (client.call ? client.quit() : client.close());
  }
}
await second.disconnect();
await cluster.stop();
