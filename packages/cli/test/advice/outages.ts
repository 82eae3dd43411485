import { type Cluster, eventually, until } from '@switchmaster/testing';

/** An outage, and the commands that the doctor is expected to end it with. */
export interface Outage {
  readonly title: string;
  /** Causes the outage. May return a cleanup function to run after it. */
  readonly begin: (cluster: Cluster) => Promise<void | (() => Promise<void>)>;
  /** Whether the doctor needs `--node`, because the sentinels do not list the nodes. */
  readonly needsNodeFlag?: boolean;
  readonly expectedCommands: RegExp;
}

const longDownAfterMs = 29_000;

async function setAll(cluster: Cluster, ...setting: readonly (string | number)[]): Promise<void> {
  for (const sentinel of cluster.sentinelHandles)
    await sentinel.command('SENTINEL', 'SET', cluster.name, ...setting);
}

export const outages: readonly Outage[] = [
  {
    title: 'the master is dead, and down-after-milliseconds is long',
    begin: async (cluster) => {
      await setAll(cluster, 'down-after-milliseconds', longDownAfterMs);
      await cluster.kill(await cluster.master());
    },
    expectedCommands: /SENTINEL FAILOVER/,
  },
  {
    title: 'the master hangs',
    begin: async (cluster) => {
      await setAll(cluster, 'down-after-milliseconds', longDownAfterMs);
      await cluster.freeze(await cluster.master());
    },
    expectedCommands: /SENTINEL FAILOVER/,
  },
  {
    title: 'the master was restarted, and loads an old snapshot',
    begin: async (cluster) => {
      await setAll(cluster, 'down-after-milliseconds', longDownAfterMs);
      const master = await cluster.master();
      await master.command('CONFIG', 'SET', 'appendonly', 'no');
      await master.command('CONFIG', 'SET', 'save', '3600 1');
      await master.command('CONFIG', 'SET', 'key-load-delay', 100_000);
      await master.command('CONFIG', 'SET', 'loading-process-events-interval-bytes', 1024);
      await master.command('CONFIG', 'SET', 'rdbcompression', 'no');
      // A loading server replies only between two blocks of its file.
      for (let i = 0; i < 30; i++) await master.command('SET', `block ${i}`, 'x'.repeat(2000));
      await master.command('CONFIG', 'REWRITE');
      // SAVE fails while a snapshot for a replica is in progress.
      await eventually(() => master.command('SAVE'));
      await master.command('SET', 'after the snapshot', 'value');
      await master.command('WAIT', 2, 1000);
      await cluster.kill(master);
      // The operator may kill it before it has loaded its data.
      const restarted = cluster.restart(master).catch(() => {});
      await until(async () =>
        ((await master.command('INFO', 'persistence')) as string).includes('loading:1'),
      );
      return async () => {
        await restarted;
        await eventually(() => master.command('CONFIG', 'SET', 'key-load-delay', 0));
        // The sentinels close its connections when they demote it.
        await eventually(() => master.command('CONFIG', 'REWRITE'));
      };
    },
    expectedCommands: /SENTINEL FAILOVER/,
  },
  {
    title: 'every replica has replica-priority 0',
    begin: async (cluster) => {
      for (const replica of await cluster.replicas())
        await replica.command('CONFIG', 'SET', 'replica-priority', 0);
      await cluster.kill(await cluster.master());
    },
    expectedCommands: /replica-priority 100 .*SENTINEL FAILOVER/s,
  },
  {
    title: 'the master and most sentinels are down',
    begin: async (cluster) => {
      const [, ...gone] = cluster.sentinelHandles;
      for (const { address } of gone) await cluster.stopSentinel(address);
      await cluster.kill(await cluster.master());
    },
    expectedCommands: /SENTINEL FAILOVER/,
  },
  {
    title: 'the sentinels have forgotten the replicas',
    begin: async (cluster) => {
      const master = await cluster.master();
      await cluster.kill(master);
      for (const sentinel of cluster.sentinelHandles)
        await sentinel.command('SENTINEL', 'RESET', cluster.name);
    },
    needsNodeFlag: true,
    expectedCommands: /REPLICAOF NO ONE.*SENTINEL MONITOR/s,
  },
  {
    title: 'the sentinels report a replica, because an old sentinel.conf was restored',
    begin: async (cluster) => {
      const [replica] = await cluster.replicas();
      for (const sentinel of cluster.sentinelHandles) {
        await sentinel.command('SENTINEL', 'REMOVE', cluster.name);
        await sentinel.command(
          'SENTINEL',
          'MONITOR',
          cluster.name,
          replica?.host ?? '',
          replica?.port ?? 0,
          2,
        );
      }
    },
    needsNodeFlag: true,
    expectedCommands: /SENTINEL MONITOR/,
  },
];
