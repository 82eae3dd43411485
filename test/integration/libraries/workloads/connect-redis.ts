import { createClient } from '@switchmaster/node-redis';
import { RedisStore } from 'connect-redis';
import { Cookie } from 'express-session';
import { createSentinel } from 'redis';
import { ignore, type Start } from '../workload.ts';

export const start: Start = async ({ isPlain, name, deployment, work, wrong }) => {
  const client = isPlain
    ? createSentinel({ name: deployment.name, sentinelRootNodes: deployment.sentinels }).on('error', ignore)
    : createClient(deployment, { repeat: true, commandOptions: { timeout: 60_000 } }).on('error', ignore);
  await client.connect();
  const store = new RedisStore({ client, prefix: `${name}:` });
  const session = { cookie: new Cookie() };
  return {
    // A login replaces the visitor's session.
    async run(item) {
      await store.set(`old ${item}`, session);
      await work(item);
      await Promise.all([store.destroy(`old ${item}`), store.set(item, session)]);
    },
    async count(item) {
      if (await store.get(`old ${item}`)) wrong(`${item}: the destroyed session is back`);
      return (await store.get(item)) ? 1 : 0;
    },
  };
};
