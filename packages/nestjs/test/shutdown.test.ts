import {
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
  type Cluster,
} from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { getRedisToken, SwitchmasterModule } from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { moduleOf, start } from './applications.ts';
import { libraries, pool, type Library } from './libraries.ts';

const shutdownTimeoutMs = 500;

const before = snapshotHandles();
let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(async () => {
  await cluster.stop();
  await expectNoLeaks(before);
});

interface Running {
  readonly library: Library;
  readonly client: object;
}

/** What happens to the deployment, and then to each client. After the last state, the deployment is of no more use. */
const states: [what: string, bring: (running: readonly Running[]) => Promise<unknown>][] = [
  ['ready', async () => {}],
  [
    'ended by the application',
    (running) => Promise.all(running.map(({ library, client }) => library.driver().close(client))),
  ],
  [
    'with a command under way',
    async (running) => running.forEach(({ library, client }) => ignoreRejection(library.block(client))),
  ],
  [
    'held',
    async (running) => {
      await cluster.failover();
      ping(running);
    },
  ],
  [
    'on a frozen master, with a command under way',
    async (running) => {
      const master = await cluster.master();
      await cluster.freeze(master);
      onTestFinished(() => cluster.thaw(master));
      ping(running);
    },
  ],
  [
    'with nothing to connect to, and a command waiting',
    async (running) => {
      await Promise.all([...cluster.nodes, ...cluster.sentinels].map((member) => cluster.kill(member)));
      await eventually(() => running.every(({ library, client }) => !library.isReady(client)));
      ping(running);
    },
  ],
];

test.each(states)('clients %s: shutdown is bounded and leaves nothing', async (_, prepare) => {
  await cluster.settled();
  const { name, sentinels } = cluster;
  const applications = await Promise.all(
    [...libraries, pool].map(async (library) => {
      const options = { client: library.driver(), shutdownTimeoutMs, startupTimeoutMs: 20_000 };
      const { app } = await start([SwitchmasterModule.forRoot({ name, sentinels, ...options })]);
      return { library, app, client: app.get<object>(getRedisToken()) };
    }),
  );
  await prepare(applications);
  // Without a limit, a command whose answer never comes would not end.
  await Promise.all(applications.map(({ app }) => app.close()));
  const open = applications.filter(({ library, client }) => !library.isClosed(client));
  expect(open.map(({ library }) => library.name)).toEqual([]);
});

test('a hook that waits for an answer does not keep an application from closing, where there is no Redis', async () => {
  await using small = await startCluster({ replicas: 0, sentinels: 1 });
  const { name, sentinels } = small;
  const client = ioredis({ maxRetriesPerRequest: null });
  const goodbye = {
    provide: 'goodbye',
    inject: [getRedisToken()],
    useFactory: (redis: Redis) => ({ onApplicationShutdown: () => redis.set('goodbye', 'all') }),
  };
  const connection = SwitchmasterModule.forRoot({ name, sentinels, client, shutdownTimeoutMs });
  const { app } = await start([moduleOf({ imports: [connection], providers: [goodbye] })]);
  await Promise.all([...small.nodes, ...sentinels].map((member) => small.kill(member)));
  await eventually(() => expect(app.get<Redis>(getRedisToken()).status).not.toBe('ready'));
  await app.close();
});

function ping(running: readonly Running[]): void {
  for (const { library, client } of running) ignoreRejection(library.ping(client));
}

/** The test is not about this promise, but it must not stay unsettled. */
function ignoreRejection(command: Promise<unknown>): void {
  command.catch(() => {});
}
