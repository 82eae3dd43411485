import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, type Cluster, type ClusterNode, type RedisClient } from '@switchmaster/testing';

export type SituationName =
  | 'no fault'
  | 'a connection reset'
  | 'a reset that loses replies'
  | 'a frozen process'
  | 'a planned failover'
  | 'a crash'
  | 'a hang';

/** When a situation begins, the applications are waiting, and the replica has all their writes. */
export interface Stage {
  readonly cluster: Cluster;
  readonly master: ClusterNode;
  /** Makes the applications finish their running items, and start new ones. */
  readonly proceed: () => Promise<unknown>;
  readonly signal: (signal: 'SIGSTOP' | 'SIGCONT') => void;
}

export interface Situation {
  readonly name: SituationName;
  readonly act: (stage: Stage) => Promise<unknown>;
  /** Whether it must pass before a merge. The others run with `--all`. */
  readonly isRequired?: boolean;
  /** Whether the plain client loses items or never recovers, so that it is pointless to wait for it. */
  readonly defeatsPlainClient?: boolean;
  /** Whether any client may run a write twice. Then an item can be repeated, and a lock can find itself taken or released. */
  readonly repeatsWrites?: boolean;
}

/** Long enough for the libraries' timers to send something. A busy machine can only make a situation milder. */
const faultMs = 300;

/** Closes every other connection. */
async function closeConnections(admin: RedisClient): Promise<void> {
  await Promise.all(['normal', 'pubsub'].map((type) => admin.command('CLIENT', 'KILL', 'TYPE', type)));
}

/** Until now the timeout was long, so that a busy machine could not cause a failover. */
async function awaitFailover({ cluster, master }: Stage): Promise<void> {
  await cluster.sentinelCommand(0, 'SENTINEL', 'SET', cluster.name, 'down-after-milliseconds', 2000);
  await cluster.masterAfter(master);
  await cluster.sentinelCommand(0, 'SENTINEL', 'SET', cluster.name, 'down-after-milliseconds', 60_000);
}

export const situations: readonly Situation[] = [
  { name: 'no fault', act: ({ proceed }) => proceed() },
  {
    name: 'a connection reset',
    isRequired: true,
    async act({ master, proceed }) {
      using admin = await master.client();
      await admin.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
      await proceed();
      await sleep(faultMs);
      await closeConnections(admin);
      await admin.command('CLIENT', 'UNPAUSE');
    },
  },
  {
    name: 'a reset that loses replies',
    repeatsWrites: true,
    async act({ cluster, master, proceed }) {
      using admin = await master.client();
      await admin.command('PING');
      await cluster.freeze(master);
      await proceed();
      await sleep(faultMs);
      // Redis runs the commands of all connections before it writes a reply.
      await Promise.all([closeConnections(admin), cluster.thaw(master)]);
    },
  },
  {
    name: 'a frozen process',
    async act({ master, proceed, signal }) {
      using admin = await master.client();
      signal('SIGSTOP');
      await sleep(2000);
      await closeConnections(admin);
      const proceeded = proceed();
      signal('SIGCONT');
      await proceeded;
    },
  },
  {
    name: 'a planned failover',
    defeatsPlainClient: true,
    async act({ cluster, master, proceed }) {
      const [replica] = await cluster.replicas();
      await cluster.failover();
      await eventually(async () => (await replica?.role()) === 'master');
      await proceed();
      await cluster.masterAfter(master);
      await cluster.settled();
    },
  },
  {
    name: 'a crash',
    isRequired: true,
    async act(stage) {
      await stage.cluster.freeze(stage.master);
      await stage.proceed();
      await sleep(faultMs);
      await stage.cluster.kill(stage.master);
      await awaitFailover(stage);
    },
  },
  {
    name: 'a hang',
    defeatsPlainClient: true,
    async act(stage) {
      await stage.cluster.freeze(stage.master);
      await stage.proceed();
      await awaitFailover(stage);
    },
  },
];
