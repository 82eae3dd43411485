import { equal, rejects } from 'node:assert/strict';
import { createResolver } from '@switchmaster/core';
import { createClient } from '@switchmaster/node-redis';
import { until } from '@switchmaster/testing';
import { ignoreErrors, program } from './support.mjs';

async function connect({ deployment, closeLater }, options, source = deployment) {
  const client = ignoreErrors(createClient(source, options));
  closeLater(() => client.destroy());
  return await client.connect();
}

const untilBlocked = (master) =>
  until(async () => /blocked_clients:1/.test(await master.command('INFO', 'clients')));

const withoutTimeout = { commandOptions: { timeout: undefined } };
const readStream = (client) => client.xRead({ key: 'events', id: '$' }, { BLOCK: 0 });

program(
  'a planned failover uses the current user of credentialsProvider',
  { replicas: 1 },
  async (context) => {
    const { cluster, master, deployment, closeLater } = context;
    const setUser = (...args) =>
      Promise.all(cluster.nodes.map((node) => node.command('ACL', 'SETUSER', ...args)));
    for (const name of ['blue', 'green']) await setUser(name, 'on', '>secret', '~*', '+@all');
    let username = 'blue';
    const credentialsProvider = {
      type: 'async-credentials-provider',
      credentials: async () => ({ username, password: 'secret' }),
    };
    const resolver = createResolver(deployment);
    closeLater(() => resolver.close());
    const worker = await connect(context, { credentialsProvider, ...withoutTimeout }, resolver);
    const strict = await connect(
      context,
      { credentialsProvider, socket: { reconnectStrategy: false } },
      resolver,
    );
    const job = worker.blPop('jobs', 0).then(({ element }) => element, String);
    await untilBlocked(master);
    username = 'green';
    await setUser('blue', 'off');
    await cluster.failover();
    await (await cluster.masterAfter(master)).command('RPUSH', 'jobs', 'job');
    equal(await job, 'job');
    equal(await strict.aclWhoAmI(), 'green');
  },
);

program('close() resolves when the connection of a blocked read is lost', {}, async (context) => {
  const worker = await connect(context, withoutTimeout);
  const rejected = rejects(readStream(worker));
  await untilBlocked(context.master);
  const closed = worker.close();
  await context.master.command('CLIENT', 'KILL', 'TYPE', 'normal');
  await Promise.all([rejected, closed]);
});

program('a read in flight is rejected when the master crashes', {}, async (context) => {
  const rejected = rejects(readStream(await connect(context, withoutTimeout)));
  await untilBlocked(context.master);
  await context.cluster.kill(context.master);
  await rejected;
});

program('a scan inside MULTI skips nothing in a failover', { replicas: 1 }, async (context) => {
  const client = await connect(context);
  await client.hSet('users', Object.fromEntries(Array.from({ length: 4000 }, (_, i) => [`user${i}`, 'x'])));
  await client.wait(1, 5000);
  const fields = new Set();
  let [cursor, pages] = ['0', 0];
  do {
    const [, page] = await client.multi().hLen('users').hScan('users', cursor, { COUNT: 200 }).exec();
    for (const { field } of page.entries) fields.add(field);
    cursor = page.cursor;
    if (++pages !== 10) continue;
    await context.cluster.failover();
    await context.cluster.masterAfter(context.master);
  } while (cursor !== '0');
  equal(fields.size, 4000);
});

program('replica reads fail fast in an outage', { replicas: 1 }, async (context) => {
  const client = await connect(context, { disableOfflineQueue: true, readReplicas: true });
  await client.get('key');
  await Promise.all(context.cluster.nodes.map((node) => context.cluster.kill(node)));
  await until(() => !client.isReady);
  await rejects(client.get('key'), /offline/);
});
