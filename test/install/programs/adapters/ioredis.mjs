import { deepEqual, equal, rejects } from 'node:assert/strict';
import { createRedis } from '@switchmaster/ioredis';
import { until } from '@switchmaster/testing';
import { ignoreErrors, nextEvent, program } from './support.mjs';

const waysToDropUser = {
  async 'disconnect() and connect()'(redis) {
    redis.disconnect();
    await nextEvent(redis, 'end');
    await redis.connect();
  },
  async 'RESET and a lost connection'(redis, master) {
    await redis.call('RESET');
    const id = String(await redis.client('ID'));
    await Promise.all([nextEvent(redis, 'ready'), master.command('CLIENT', 'KILL', 'ID', id)]);
  },
};

for (const [way, dropUser] of Object.entries(waysToDropUser)) {
  program(`the configured user returns after ${way}`, {}, async ({ master, deployment, closeLater }) => {
    for (const name of ['app', 'admin'])
      await master.command('ACL', 'SETUSER', name, 'on', '>secret', '~*', '+@all');
    const redis = ignoreErrors(createRedis(deployment, { username: 'app', password: 'secret', protocol: 2 }));
    closeLater(() => redis.disconnect());
    await redis.ping();
    await redis.auth('admin', 'secret');
    await dropUser(redis, master);
    equal(await redis.acl('WHOAMI'), 'app');
  });
}

program(
  'a subscriber can repeat its setup on `ready`',
  { replicas: 1 },
  async ({ cluster, master, deployment, closeLater }) => {
    const redis = ignoreErrors(createRedis(deployment, { protocol: 2, autoResubscribe: false }));
    closeLater(() => redis.disconnect());
    const [setups, expired] = [[], []];
    const setUp = async () => {
      await redis.config('SET', 'notify-keyspace-events', 'Ex');
      await redis.subscribe('__keyevent@0__:expired');
      return 'done';
    };
    redis.on('ready', async () => setups.push(await setUp().catch(String)));
    redis.on('message', (_, key) => expired.push(key));
    await until(() => setups.length === 1);
    await cluster.failover();
    const next = await cluster.masterAfter(master);
    await until(() => setups.length >= 2);
    deepEqual(setups, ['done', 'done']);
    await next.command('SET', 'key', '1', 'PX', '10');
    await until(() => expired.includes('key'));
  },
);

program(
  'replica reads fail fast in an outage',
  { replicas: 1 },
  async ({ cluster, deployment, closeLater }) => {
    const redis = ignoreErrors(createRedis(deployment, { enableOfflineQueue: false, readReplicas: true }));
    closeLater(() => redis.disconnect());
    await nextEvent(redis, 'ready');
    await redis.get('key');
    await Promise.all(cluster.nodes.map((node) => cluster.kill(node)));
    await until(() => redis.status !== 'ready');
    await rejects(redis.get('key'), /enableOfflineQueue/);
  },
);
