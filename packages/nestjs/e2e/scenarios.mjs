import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, startCluster } from '@switchmaster/testing';
import { run } from './install.mjs';
import { ApplicationProcess } from './process.mjs';

const marginMs = 1000;
/** The maximum duration of a request: the application's command timeout plus the margin. */
const requestMs = 2000 + marginMs;
/** Likewise for health checks, whose timeout is 500 ms. */
const healthMs = 1000;
/** Longer than a failover whose first election fails. */
const abortMs = 60_000;
const shutdownMs = 5000;
const bootMs = 8000;

/** Sends requests to every route until it is stopped, and records the responses. */
function startLoad(application, users = 20) {
  const [increments, checks, doubles] = [[], [], []];
  const stopping = new AbortController();
  const loop = async (method, path, results, pauseMs, timeoutMs) => {
    while (!stopping.signal.aborted) {
      results.push(await application.request(method, path, timeoutMs));
      await sleep(pauseMs);
    }
  };
  const loops = Array.from({ length: users }, () => loop('POST', '/counter', increments, 10, abortMs));
  loops.push(loop('GET', '/ready', checks, 50), loop('GET', '/doubles/21', doubles, 50));
  const stop = async () => {
    stopping.abort();
    await Promise.all(loops);
  };
  return { increments, checks, doubles, stop };
}

function acknowledged(load) {
  return load.increments.filter(({ status }) => status === 201).length;
}

function longest(results) {
  return Math.round(Math.max(0, ...results.map(({ tookMs }) => tookMs)));
}

async function during(cluster, application, fault, maxRequestMs = () => requestMs) {
  const load = startLoad(application);
  try {
    await eventually(() => acknowledged(load) > 200, { timeoutMs: 10_000, what: 'the application to work' });
    await eventually(() => load.doubles.some(({ status }) => status === 200), {
      what: 'the transport to work',
    });
    await fault(load);
  } finally {
    await load.stop();
  }
  assert.ok(application.isRunning, `the application exited\n${application.output}`);
  assert.ok(
    longest(load.increments) < maxRequestMs(),
    `a request took ${longest(load.increments)} ms, with a limit of ${maxRequestMs()} ms`,
  );
  assert.ok(longest(load.checks) < healthMs, `a health check took ${longest(load.checks)} ms`);
  assert.ok(
    load.checks.every(({ status }) => status === 200 || status === 503),
    'a health check failed',
  );
  return load;
}

/** Resolves when every route works again. */
async function waitUntilHealthy(application) {
  const check = async () => {
    assert.equal((await application.request('POST', '/counter')).status, 201);
    assert.equal((await application.request('GET', '/doubles/21')).body, 42);
    assert.equal((await application.request('GET', '/ready')).status, 200);
  };
  await eventually(check, { timeoutMs: 5000, what: 'every route to work again' });
}

/** With `hasTimeout: false`, a request may last until the sentinels have replaced the master. */
async function failover(cluster, application, fault, { hasTimeout = true } = {}) {
  const old = await cluster.master();
  let outageMs = 0;
  const replaceMaster = async () => {
    const startedAt = performance.now();
    await fault(old);
    await cluster.masterAfter(old);
    outageMs = Math.round(performance.now() - startedAt);
    await waitUntilHealthy(application);
  };
  const load = await during(cluster, application, replaceMaster, () =>
    hasTimeout ? requestMs : outageMs + marginMs,
  );
  const master = await cluster.masterAfter(old);
  const count = Number(await master.command('GET', 'count'));
  return { load, count };
}

const scenarios = {
  'planned failover': async (cluster, application) => {
    const old = await cluster.master();
    const cached = async () => (await application.request('GET', '/cache')).body;
    assert.deepEqual([await cached(), await cached()], [1, 1], 'wrap() did not hit');
    let worked = 0;
    const load = await during(cluster, application, async (running) => {
      await cluster.failover();
      await cluster.masterAfter(old);
      worked = acknowledged(running);
      await eventually(() => acknowledged(running) > worked + 200, { timeoutMs: 10_000 });
    });
    const master = await cluster.masterAfter(old);
    const count = Number(await master.command('GET', 'count'));
    assert.equal(acknowledged(load), load.increments.length, 'a request failed');
    assert.ok(
      load.doubles.every(({ status }) => status === 200),
      'a microservice request failed',
    );
    assert.equal(count, acknowledged(load), 'an acknowledged write was lost');
    await waitUntilHealthy(application);
    assert.equal(await cached(), 1, 'the cache lost its entry');
    assert.ok(
      (await master.command('PTTL', 'cache::calls')) > 500_000,
      'the entry is not in Redis with its TTL',
    );
    await application.request('DELETE', '/cache');
    assert.equal(await cached(), 2, 'del() had no effect');
    return `${count} writes, none lost, none failed, the longest ${longest(load.increments)} ms`;
  },
  'killed master': async (cluster, application) => {
    const { load, count } = await failover(cluster, application, (old) => cluster.kill(old));
    return summary(load, count);
  },
  'frozen master': async (cluster, application, library) => {
    // The timeout of node-redis does not apply to a command that has been sent.
    const hasTimeout = library !== 'node-redis';
    const { load, count } = await failover(cluster, application, (old) => cluster.freeze(old), {
      hasTimeout,
    });
    return summary(load, count);
  },
  'all sentinels die, then all nodes, then everything restarts': async (cluster, application) => {
    const sentinels = [...cluster.sentinels.keys()];
    const load = await during(cluster, application, async (running) => {
      await Promise.all(sentinels.map((index) => cluster.stopSentinel(index)));
      const isDegraded = ({ body }) => body.details?.redis.message?.includes('no sentinel is connected');
      await eventually(() => isDegraded(running.checks.at(-1)), { what: 'a degraded health check' });
      assert.equal(acknowledged(running), running.increments.length, 'a request failed without sentinels');
      await Promise.all(cluster.nodes.map((node) => cluster.kill(node)));
      await eventually(() => running.checks.at(-1).status === 503, { what: 'a failing health check' });
      await sleep(requestMs);
      await Promise.all(cluster.nodes.map((node) => cluster.restart(node)));
      for (const index of sentinels) await cluster.startSentinel(index);
      await waitUntilHealthy(application);
    });
    return `${acknowledged(load)} writes, the longest request ${longest(load.increments)} ms, the longest check ${longest(load.checks)} ms`;
  },
};

function summary(load, count) {
  const failed = load.increments.length - acknowledged(load);
  return `${acknowledged(load)} acknowledged, ${failed} failed, ${count} stored, the longest ${longest(load.increments)} ms`;
}

/** Starts the application, runs `body`, and stops it. On failure, the error includes the application's log. */
async function withApplication(cluster, folder, library, body, moreEnv = {}) {
  const env = { LIBRARY: library, SENTINELS: JSON.stringify(cluster.sentinels), ...moreEnv };
  const application = await ApplicationProcess.start(folder, env, bootMs);
  try {
    const result = await body(application);
    const tookMs = await application.stop(shutdownMs);
    assert.ok(tookMs < shutdownMs, `shutdown took longer than ${shutdownMs} ms`);
    assert.doesNotMatch(application.output, /unhandled/i);
    assert.match(application.output, /PING at shutdown: PONG/);
    return `${result}boot ${Math.round(application.bootMs)} ms, shutdown ${Math.round(tookMs)} ms`;
  } catch (error) {
    throw new Error(`${error.message}\n${application.output.slice(-2000)}`, { cause: error });
  } finally {
    application.kill();
  }
}

async function scenario(folder, library, body) {
  const cluster = await startCluster();
  try {
    return await withApplication(
      cluster,
      folder,
      library,
      async (application) => `${await body(cluster, application, library)}; `,
    );
  } finally {
    await cluster.stop();
  }
}

/** Starts while all sentinels are down, and connects when they come up. */
async function bootWithoutSentinels(folder, library) {
  const cluster = await startCluster();
  const sentinels = [...cluster.sentinels.keys()];
  try {
    await Promise.all(sentinels.map((index) => cluster.stopSentinel(index)));
    return await withApplication(cluster, folder, library, async (application) => {
      const check = await application.request('GET', '/ready');
      assert.equal(check.status, 503);
      assert.ok(check.tookMs < healthMs, `the health check took ${check.tookMs} ms`);
      const request = await application.request('POST', '/counter');
      assert.equal(request.status, 500);
      assert.ok(request.tookMs < requestMs, `the request took ${request.tookMs} ms`);
      for (const index of sentinels) await cluster.startSentinel(index);
      const succeeds = async () => assert.equal((await application.request('POST', '/counter')).status, 201);
      await eventually(succeeds, { timeoutMs: 5000, what: 'a request to succeed' });
      return '';
    });
  } finally {
    await cluster.stop();
  }
}

/** The store uses the module's client, and then one of its own. */
async function invalidateAtShutdown(folder, library) {
  const cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 30_000 });
  try {
    const master = await cluster.master();
    for (const client of ['shared', 'own']) {
      let response = Promise.resolve({ status: 0 });
      const startRequest = async (application) => {
        await application.request('GET', '/cache');
        assert.equal(await master.command('EXISTS', 'cache::calls'), 1, 'wrap() stored nothing');
        response = application.request('DELETE', '/cache/at-shutdown');
        await eventually(() => assert.match(application.output, /Waiting for the shutdown/));
        return '';
      };
      await withApplication(cluster, folder, library, startRequest, { CACHE_CLIENT: client });
      assert.equal((await response).status, 200);
      assert.equal(await master.command('EXISTS', 'cache::calls'), 0, `del() was dropped, ${client} client`);
    }
  } finally {
    await cluster.stop();
  }
}

export async function lazyModules(folder) {
  const cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 30_000 });
  try {
    await run('node', ['dist/lazy-modules.js', JSON.stringify(cluster.sentinels)], folder);
  } finally {
    await cluster.stop();
  }
}

export async function shutdownInOutage(folder) {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
  await cluster.kill(await cluster.master());
  await run('node', ['dist/shutdown-outage.js', JSON.stringify(cluster.sentinels)], folder);
}

/** Returns the scenarios by name, the two quick ones first. Each resolves with a summary, or rejects. */
export function scenariosOf(folder, library) {
  const faults = Object.entries(scenarios).map(([name, body]) => [
    name,
    () => scenario(folder, library, body),
  ]);
  return [
    ['a request invalidates the cache during the shutdown', () => invalidateAtShutdown(folder, library)],
    ...faults,
    ['boot without sentinels', () => bootWithoutSentinels(folder, library)],
  ];
}
