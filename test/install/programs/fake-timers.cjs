// A test file for Jest and Vitest. Each way to use Redis runs a command and closes under the runner's fake timers.

const runner = process.env.RUNNER;
const deployment = JSON.parse(process.env.DEPLOYMENT);
const [timers, load] = runner === 'vitest' ? [vi, (name) => import(name)] : [jest, require];

/** Each subject loads its modules, and returns a function that opens it. */
const adapter = (entry, open, close) => async () => {
  const library = await load(`@switchmaster/${entry}`);
  return async () => {
    const client = await open(library);
    return { client, close: () => client[close]() };
  };
};

const storeOptions = { resolver: deployment, readTimeoutMs: 10_000, writeTimeoutMs: 10_000 };
const store = (client) => async () => {
  const { createStore } = await load('@switchmaster/cache-manager');
  const { createCache } = await load('cache-manager');
  const openClient = await client?.();
  return async () => {
    const own = await openClient?.();
    const cache = createCache({ stores: [createStore({ ...storeOptions, client: own?.client })] });
    return { client: cache, close: () => cache.disconnect().then(own?.close) };
  };
};

const nest = (entry, driver, options) => async () => {
  const { Test } = await load('@nestjs/testing');
  const { getRedisToken, SwitchmasterModule } = await load('@switchmaster/nestjs');
  const client = (await load(`@switchmaster/nestjs/${entry}`))[driver]();
  return async () => {
    const imports = [SwitchmasterModule.forRoot({ ...deployment, ...options, client })];
    const app = await (await Test.createTestingModule({ imports }).compile()).init();
    return { client: app.get(getRedisToken()), close: () => app.close() };
  };
};

const sentinelOptions = { name: deployment.name, sentinelRootNodes: deployment.sentinels };
const ioredis = adapter('ioredis', ({ createRedis }) => createRedis(deployment), 'quit');
const subjects = {
  ioredis,
  GLIDE: adapter(
    'valkey-glide',
    ({ createGlideClient }) => createGlideClient(deployment, { requestTimeout: 10_000 }),
    'close',
  ),
  'the store with ioredis': store(ioredis),
  'Nest with ioredis': nest('ioredis', 'ioredis'),
};
const nodeRedisSubjects = {
  'node-redis': adapter('node-redis', ({ createClient }) => createClient(deployment).connect(), 'close'),
  'a node-redis pool': adapter(
    'node-redis',
    ({ createClientPool }) => createClientPool(deployment).connect(),
    'close',
  ),
  'createSentinel()': adapter(
    'node-redis',
    ({ createSentinel }) => createSentinel(sentinelOptions).connect(),
    'close',
  ),
  'the store': store(),
  'Nest with node-redis': nest('node-redis', 'nodeRedis'),
  'Nest with a node-redis pool': nest('node-redis', 'nodeRedisPool'),
};

const documented =
  runner === 'vitest'
    ? { toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'] }
    : { doNotFake: ['nextTick', 'setImmediate'] };

afterEach(() => void timers.useRealTimers());

// Like the plain library, node-redis sends nothing while `setImmediate` is fake.
describe.each([
  ['the documented timers', documented, { ...subjects, ...nodeRedisSubjects }],
  ['all timers', undefined, subjects],
])('with %s', (_, config, table) => {
  describe.each(['before', 'during', 'after'])('fake %s connecting', (when) => {
    test.each(Object.keys(table))('%s', async (name) => {
      const open = await table[name]();
      if (when === 'before') timers.useFakeTimers(config);
      const opening = open();
      if (when === 'after') await (await opening).client.get('key');
      if (when !== 'before') timers.useFakeTimers(config);
      const { client, close } = await opening;
      await client.del(name === 'GLIDE' ? ['key'] : 'key');
      timers.advanceTimersByTime(60_000);
      await client.set('key', name);
      expect(await client.get('key')).toBe(name);
      await close();
    });
  });
});

test('cache entries expire in fake time, also in memory', async () => {
  const { createStore } = await load('@switchmaster/cache-manager');
  timers.useFakeTimers(documented);
  const cached = createStore({ ...storeOptions, memory: { ttlMs: 100_000 } });
  const other = createStore(storeOptions);
  timers.advanceTimersByTime(3_600_000);
  await cached.set('expiring', 'old', 100_000);
  await cached.set('one', 'old');
  await cached.setMany([{ key: 'many', value: 'old' }]);
  for (const key of ['one', 'many']) await other.set(key, 'new');
  timers.advanceTimersByTime(99_000);
  expect(await cached.get(['expiring', 'one', 'many'])).toEqual(['old', 'old', 'old']);
  timers.advanceTimersByTime(2000);
  expect(await cached.get(['expiring', 'one', 'many'])).toEqual([undefined, 'new', 'new']);
  timers.runAllTimers();
  await Promise.all([cached.disconnect(), other.disconnect()]);
});

test('Nest closes although a command is blocked', async () => {
  const { client, close } = await (await nest('ioredis', 'ioredis', { shutdownTimeoutMs: 100 })())();
  timers.useFakeTimers();
  const blocked = client.blpop('empty', 0).catch((error) => error.message);
  await close();
  expect(await blocked).toMatch(/closed/);
});

test('ioredis and Nest close before they have connected', async () => {
  const { createRedis } = await load('@switchmaster/ioredis');
  const open = await nest('ioredis', 'ioredis', { name: 'unknown', startup: 'background' })();
  timers.useFakeTimers();
  const redis = createRedis(deployment);
  const reply = redis.get('key').catch((error) => error.message);
  await new Promise((resolve) => redis.once('end', resolve).disconnect());
  expect(await reply).toMatch(/closed/);
  const { client, close } = await open();
  await close();
  expect(client.status).toBe('end');
});
