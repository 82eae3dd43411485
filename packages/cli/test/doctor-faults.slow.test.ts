import { closedPort } from '@switchmaster/test-support/closed-port';
import { describe } from '@switchmaster/test-support/loopbacks';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findings, assertNoLeaks, ofRule, titles } from './doctor-support.ts';

assertNoLeaks();

/* The tests share one deployment and run in order. The last ones leave their faults in place. */
let cluster: Cluster;
let master: ClusterNode;
let replicas: readonly ClusterNode[];

beforeAll(async () => {
  const nodeConfig = { appendonly: 'yes', 'min-replicas-to-write': '1' };
  cluster = await startCluster({ addressing: 'hosts', nodeConfig, failoverTimeoutMs: 5000 });
  master = await cluster.master();
  replicas = await cluster.replicas();
});
afterAll(() => cluster.stop());

const expectNoFindings = (): Promise<void> =>
  eventually(async () => expect(await findings(cluster)).toEqual([]), {
    timeoutMs: 30_000,
    what: 'no finding',
  });

describe('replication', () => {
  it('replicas that have lost their master', async () => {
    const [one] = replicas;
    await one?.command('CONFIG', 'SET', 'masteruser', 'nobody');
    await one?.command('CONFIG', 'SET', 'masterauth', 'wrong');
    await one?.command('CLIENT', 'KILL', 'TYPE', 'master');
    await eventually(async () =>
      expect(ofRule('replica-link', await findings(cluster))).toMatchObject([
        { severity: 'warning', about: [one?.address] },
      ]),
    );
    const [denied] = ofRule('server-rights', await findings(cluster));
    const expected = isRedis7OrLater ? "The user 'nobody' of the replicas may not run" : '';
    expect(denied?.what ?? '').toContain(expected);
    await one?.command('CONFIG', 'SET', 'masteruser', '');
    await one?.command('CONFIG', 'SET', 'masterauth', '');
    await expectNoFindings();
  });

  it('a frozen replica lags', async () => {
    const [one] = replicas;
    await cluster.freeze(one?.address ?? '');
    try {
      const megabyte = 'x'.repeat(1024 * 1024);
      for (let i = 0; i < 12; i++) await master.command('SET', `large-${i}`, megabyte);
      await eventually(async () => {
        const [finding] = ofRule('replica-lag', await findings(cluster));
        expect(finding?.severity).toBe('warning');
        // On a busy machine the other one may be late as well.
        expect(finding?.about).toContain(one?.address);
        expect(finding?.what).toMatch(new RegExp(`${one?.address} is 1[12](\\.\\d)? MB behind`));
      });
    } finally {
      await cluster.thaw(one?.address ?? '');
    }
    await expectNoFindings();
  });
});

describe('addresses', () => {
  const makeUnreachable =
    (address: string) =>
    (announced: { host: string; port: number }): { host: string; port: number } =>
      `${announced.host}:${announced.port}` === address ? { host: '127.0.0.1', port: closedPort } : announced;

  it('a replica, master or sentinel that only the sentinels reach', async () => {
    const found = async (address = ''): Promise<unknown[]> =>
      ofRule('unreachable-address', await findings(cluster, { mapAddress: makeUnreachable(address) }));
    expect(await found(replicas[0]?.address)).toMatchObject([
      { severity: 'warning', about: [replicas[0]?.address] },
    ]);
    expect(await found(master.address)).toMatchObject([{ severity: 'problem', about: [master.address] }]);
    const sentinel = cluster.sentinelHandles[1]?.address;
    expect(await found(sentinel)).toMatchObject([{ severity: 'warning', about: [sentinel] }]);
  });

  it('a sentinel that announces an unreachable address', async () => {
    const [first] = cluster.sentinelHandles;
    const configured = { host: 'localhost', port: 26_379 };
    const found = await findings(
      { name: cluster.name, sentinels: [configured] },
      {
        mapAddress: (address) =>
          address.host === configured.host
            ? { host: first?.host ?? '', port: first?.port ?? 0 }
            : makeUnreachable(first?.address ?? '')(address),
      },
    );
    expect(ofRule('unreachable-address', found)).toMatchObject([
      { severity: 'warning', about: [first?.address] },
    ]);
  });

  it('a replica that is down', async () => {
    const [one] = replicas;
    await cluster.kill(one?.address ?? '');
    await eventually(async () =>
      expect(ofRule('node-down', await findings(cluster))).toMatchObject([
        { severity: 'warning', about: [one?.address] },
        { severity: 'warning', what: 'parallel-syncs is 1, and 1 listed replica is down.' },
      ]),
    );
    await cluster.restart(one?.address ?? '');
    await expectNoFindings();
  });
});

describe('failovers', () => {
  it('a failover in progress, and an old master that is not demoted yet', async () => {
    await cluster.failover();
    await eventually(async () =>
      expect(titles(await findings(cluster))).toContain('warning failover-under-way'),
    );
    await cluster.masterAfter(master);
    expect(ofRule('stale-master', await findings(cluster))).toMatchObject([
      { severity: 'problem', about: [master.address] },
    ]);
    master = await cluster.master();
  });

  it('a sentinel that has missed a failover', async () => {
    const { address } = cluster.sentinelHandles[2] ?? {};
    // The other sentinels update it within 2 s, possibly before the doctor runs, so the fault is repeated.
    await eventually(async () => {
      await cluster.sentinelCommand(2, 'SENTINEL', 'REMOVE', cluster.name);
      await cluster.sentinelCommand(2, 'SENTINEL', 'MONITOR', cluster.name, master.host, master.port, 2);
      const found = ofRule('config-epoch', await findings(cluster));
      expect(found).toMatchObject([{ severity: 'warning', about: [address] }]);
    });
    await eventually(async () => expect(ofRule('config-epoch', await findings(cluster))).toEqual([]));
  });
});

describe('sentinels', () => {
  it.runIf(isRedis7OrLater)('a sentinel in TILT mode', async () => {
    const debug = (setting: string, ms: number): Promise<unknown> =>
      cluster.sentinelCommand(2, 'SENTINEL', 'DEBUG', setting, ms);
    // With 1 ms instead of 2 s, every timer tick counts as a stall.
    await debug('TILT-TRIGGER', 1);
    await eventually(async () =>
      expect(ofRule('tilt', await findings(cluster))).toMatchObject([
        { severity: 'problem', about: [cluster.sentinelHandles[2]?.address] },
      ]),
    );
    await debug('TILT-TRIGGER', 2000);
    // Instead of 30 s.
    await debug('TILT-PERIOD', 100);
    await eventually(async () => expect(ofRule('tilt', await findings(cluster))).toEqual([]));
  });

  it('an even number of sentinels, and one that is down but still counted', async () => {
    const extra = await cluster.addSentinel();
    expect(ofRule('sentinel-count', await findings(cluster))).toMatchObject([{ severity: 'note' }]);
    await cluster.stopSentinel(extra.address);
    await eventually(async () =>
      expect(ofRule('leftover-sentinel', await findings(cluster))).toMatchObject([
        { about: [extra.address] },
      ]),
    );
  });

  it('a majority of the sentinels is down', async () => {
    await cluster.stopSentinel(1);
    await cluster.stopSentinel(2);
    await eventually(async () => {
      const found = await findings(cluster);
      expect(ofRule('quorum', found)).toMatchObject([{ severity: 'problem' }]);
      expect(ofRule('ckquorum', found)).toMatchObject([{ about: [cluster.sentinelHandles[0]?.address] }]);
    });
  });
});
