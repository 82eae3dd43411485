import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { describe, requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { isFullRun } from '@switchmaster/test-support/test-level';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import {
  type Cluster,
  type ClusterNode,
  type ClusterSentinel,
  connectRedis,
  eventually,
  type RedisClient,
  startCluster,
  until,
} from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Diagnosis } from '../../src/diagnosis/run-rules.ts';
import { deprioritize } from '../../src/temporary-settings/encoding.ts';
import { Operator } from './operator.ts';
import { snapshotFile } from './support.ts';
import { findings, assertNoLeaks, ofRule, titles } from '../doctor-support.ts';
import { failoverTimeoutMs, OtherHosts } from '../other-hosts.ts';
import { pollOften, cli, flagsOf, Load, type Server, setInfoPeriod } from '../switchover-support.ts';

assertNoLeaks();

const nodePassword = 'secret';

/** Checks that the advice mentions `command`. Runs the finding's commands if it has any, and `command` otherwise. */
async function follow(
  finding: Diagnosis,
  command: string,
  at: readonly Server[],
  ...more: readonly string[]
): Promise<void> {
  expect(finding.todo).toContain(command);
  if (finding.commands?.length) {
    await new Operator({ password: nodePassword }).follow(finding);
    return;
  }
  const [name = '', ...rest] = command.split(' ');
  for (const server of at) await server.command(name, ...rest, ...more);
}

const all = (
  servers: readonly Server[],
  ...command: readonly [string, ...(string | number)[]]
): Promise<unknown> => Promise.all(servers.map((server) => server.command(...command)));

describe('following the advice clears each finding, and a failover still works afterwards', () => {
  let cluster: Cluster;
  let master: ClusterNode;
  beforeAll(async () => {
    const nodeConfig = { appendonly: 'yes', 'min-replicas-to-write': '1' };
    cluster = await startCluster({ addressing: 'hosts', nodeConfig });
    master = await cluster.master();
    await master.command('SET', 'key', 'value');
    await pollOften(cluster);
  });
  afterAll(() => cluster.stop());

  /** Follows the advice of a rule and waits until there are no findings. Returns the reply to a write. */
  const fix = async (rule: string, advice: (finding: Diagnosis) => Promise<void>): Promise<unknown> => {
    const finding = await eventually(async () => {
      const [first] = ofRule(rule, await findings(cluster));
      if (!first) throw new Error(`no finding of ${rule}`);
      return first;
    });
    await advice(finding);
    await eventually(async () => expect(titles(await findings(cluster))).toEqual([]), { timeoutMs: 30_000 });
    return await master.command('SET', 'key', rule);
  };

  /** Changes a setting on all sentinels. */
  const set = (setting: string, value: number): Promise<unknown> =>
    all(cluster.sentinelHandles, 'SENTINEL', 'SET', cluster.name, setting, value);

  it('the memory is full', async () => {
    await all(cluster.nodes, 'CONFIG', 'SET', 'maxmemory', '100kb');
    await expect(master.command('SET', 'key', 'value')).rejects.toThrow('OOM');
    const written = await fix('refuses-writes', (finding) =>
      follow(finding, 'CONFIG SET maxmemory', cluster.nodes, '1gb'),
    );
    expect(written).toBe('OK');
  });

  it('a snapshot failed', async () => {
    const file = await snapshotFile(master);
    await all(cluster.nodes, 'CONFIG', 'SET', 'save', '3600 1');
    // Such a master also fails PING, so the sentinels would soon replace it.
    await set('down-after-milliseconds', 29_000);
    await rm(file, { force: true });
    await mkdir(file);
    await eventually(() => master.command('BGSAVE'));
    await until(async () =>
      ((await master.command('INFO', 'persistence')) as string).includes('bgsave_status:err'),
    );
    await expect(master.command('SET', 'key', 'value')).rejects.toThrow('MISCONF');
    const written = await fix('refuses-writes', async (finding) => {
      await rm(file, { recursive: true });
      await follow(finding, 'BGSAVE', [master]);
    });
    await set('down-after-milliseconds', 1000);
    expect(written).toBe('OK');
  });

  it('a sentinel reports another master', async () => {
    const [replica] = await cluster.replicas();
    const wrong = cluster.sentinelHandles.slice(2);
    const { name } = cluster;
    await all(wrong, 'SENTINEL', 'REMOVE', name);
    await all(wrong, 'SENTINEL', 'MONITOR', name, replica?.host ?? '', replica?.port ?? 0, 2);
    const written = await fix('master-address', (finding) =>
      follow(finding, `SENTINEL MONITOR ${name} ${master.host} ${master.port} 2`, wrong),
    );
    expect(written).toBe('OK');
  });

  it('the master has become a replica', async () => {
    const [replica] = await cluster.replicas();
    await master.command('REPLICAOF', replica?.host ?? '', replica?.port ?? 0);
    const written = await fix('stale-master', (finding) => follow(finding, 'REPLICAOF NO ONE', [master]));
    expect(written).toBe('OK');
  });

  it('a majority of the sentinels is down', async () => {
    const stopped = cluster.sentinelHandles.slice(1).map(({ address }) => address);
    for (const address of stopped) await cluster.stopSentinel(address);
    const written = await fix('quorum', async ({ todo }) => {
      expect(todo).toContain('Restart the sentinels that are down');
      for (const address of stopped) await cluster.startSentinel(address);
    });
    expect(written).toBe('OK');
  });

  it('the doctor has a wrong password, or lacks permissions', async () => {
    const as = (password: string): Promise<Diagnosis[]> =>
      findings(cluster, { node: { username: 'doctor', password } });
    const grant = (...aclRules: readonly string[]): Promise<unknown> =>
      all(cluster.nodes, 'ACL', 'SETUSER', 'doctor', 'on', '>secret', 'resetkeys', ...aclRules);
    await grant('-@all', '+role', '+info', '+acl');
    const refused = ofRule('own-rights', await as('mistaken'));
    expect(refused.map(({ severity }) => severity)).toEqual(['problem', 'problem', 'problem']);
    expect(refused[0]?.todo).toContain('Check --node-username and the password');
    expect(refused[0]?.what).toMatch(
      /^Node \S+ rejected the connection: wrong username or password \(WRONGPASS\)\.$/,
    );
    expect(JSON.stringify(refused)).not.toContain('mistaken');

    const [finding, ...rest] = await as('secret');
    expect(rest).toEqual([]);
    expect(finding).toMatchObject({ rule: 'own-rights', severity: 'note' });
    await grant(...(finding?.todo.match(/\+[a-z|]+/g) ?? []));
    expect(await as('secret')).toEqual([]);
    await all(cluster.nodes, 'ACL', 'DELUSER', 'doctor');
  });

  const asApp = ({ host, port }: ClusterNode): Promise<RedisClient> =>
    connectRedis({ host, port, username: 'app', password: 'secret' });

  it("only the master has a client's ACL user", async () => {
    await master.command('ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '&*', '+@all', '-flushall');
    using client = await asApp(master);
    const written = await fix('client-users', async ({ todo }) => {
      expect(todo).toContain('Run ACL SETUSER app reset with those rules');
      const lines = (await client.command('ACL', 'LIST')) as string[];
      const aclRules =
        lines
          .find((line) => line.startsWith('user app '))
          ?.split(' ')
          .slice(2) ?? [];
      await all(await cluster.replicas(), 'ACL', 'SETUSER', 'app', 'reset', ...aclRules);
    });
    expect(written).toBe('OK');
  });

  it('a switchover was killed', async () => {
    await all(await cluster.replicas(), 'CONFIG', 'SET', 'replica-priority', deprioritize(100));
    const written = await fix('unfinished-switchover', async ({ todo }) => {
      expect(todo).toContain('run "switchmaster repair"');
      expect(await cli(['repair', '--yes', ...flagsOf(cluster)])).toMatchObject({ exitCode: 0 });
    });
    expect(written).toBe('OK');
  });

  it('the replicas were detached', async () => {
    const replicas = await cluster.replicas();
    await all(replicas, 'REPLICAOF', 'NO', 'ONE');
    await expect(master.command('SET', 'key', 'value')).rejects.toThrow('NOREPLICAS');
    const [refusing] = ofRule('refuses-writes', await findings(cluster));
    if (refusing) await follow(refusing, 'CONFIG SET min-replicas-to-write 0', [master]);
    expect(await master.command('SET', 'key', 'value')).toBe('OK');
    await master.command('CONFIG', 'SET', 'min-replicas-to-write', 1);
    await cluster.resetSentinels();
    const written = await fix('no-replica', async ({ todo }) => {
      expect(todo).toContain('Add a replica with "replicaof <master>"');
      await all(replicas, 'REPLICAOF', master.host, master.port);
    });
    expect(written).toBe('OK');
  });

  /** Resets the remaining sentinels, as the finding of this rule advises. */
  const forget = async (rule: string, replicaCount: number): Promise<void> => {
    const { name } = cluster;
    const staying = cluster.sentinelHandles.slice(0, 3);
    const found = (): Promise<Diagnosis[]> => findings({ name, sentinels: staying });
    // By default, sentinels announce themselves every 2 s.
    await setInfoPeriod(staying, 'PUBLISH-PERIOD', 100, 'INFO-PERIOD', 100);
    const finding = await eventually(async () => {
      const now = await found();
      // A leader that is reset during its failover reports the old master forever.
      expect(ofRule('failover-under-way', now)).toEqual([]);
      const [first] = ofRule(rule, now);
      if (!first) throw new Error(`${rule} has no finding yet`);
      return first;
    });
    for (const [i, sentinel] of staying.entries()) {
      // Between the first and the last reset, the sentinels know different peers.
      if (rule === 'leftover-sentinel' && i === 1) {
        const [unequal] = ofRule('sentinel-peers', await found());
        expect(unequal?.todo).toContain(`SENTINEL RESET ${name}`);
      }
      expect(finding.todo).toContain(`SENTINEL RESET ${name} at`);
      await sentinel.command('SENTINEL', 'RESET', name);
      // Instead of waiting 30 s, waits until it has rediscovered the sentinels and replicas.
      await eventually(async () => {
        const others = (await sentinel.command('SENTINEL', 'SENTINELS', name)) as unknown[];
        const replicas = (await sentinel.command('SENTINEL', 'REPLICAS', name)) as string[][];
        const linked = replicas.filter((row) => row.includes('ok'));
        expect({ others: others.length, linked: linked.length }).toEqual({ others: 2, linked: replicaCount });
      });
    }
    await eventually(async () => expect(ofRule(rule, await found())).toEqual([]), { timeoutMs: 30_000 });
  };

  it('a replica announces an unreachable address', async () => {
    const [replica] = await cluster.replicas();
    const { port = 0 } = replica ?? {};
    const announce = async (announced: number): Promise<void> => {
      await replica?.command('CONFIG', 'SET', 'replica-announce-port', announced);
      await replica?.command('CLIENT', 'KILL', 'TYPE', 'master');
    };
    await announce(1);
    await eventually(async () => {
      const [finding] = ofRule('unreachable-address', await findings(cluster));
      expect(finding?.todo).toMatch(/replica-announce-port on the replica.* CLIENT KILL TYPE master/);
    });
    await announce(port);
    await forget('node-down', 2);
    expect(await master.command('SET', 'key', 'value')).toBe('OK');
  });

  /** Restarts a sentinel with another `sentinel myid`, or without one. */
  const restartWithId = async (sentinel: ClusterSentinel, id?: string): Promise<void> => {
    await cluster.stopSentinel(sentinel.address);
    const names = (await readdir(cluster.folder)).filter((name) => name.endsWith('.conf'));
    for (const file of names.map((name) => join(cluster.folder, name))) {
      const text = await readFile(file, 'utf8');
      if (!text.includes(`bind ${sentinel.host}\n`)) continue;
      await writeFile(file, text.replace(/^sentinel myid .*$/m, id ? `sentinel myid ${id}` : ''));
    }
    await cluster.restart(sentinel.address);
  };

  it('a sentinel.conf was copied, and that sentinel is decommissioned later', async () => {
    const removed = await cluster.addSentinel();
    await restartWithId(removed, cluster.sentinelHandles[0]?.id);
    const [finding] = ofRule('sentinel-peers', await findings(cluster));
    expect(finding).toMatchObject({ severity: 'problem' });
    expect(finding?.todo).toContain(`Stop ${removed.address}, delete the line "sentinel myid"`);
    await restartWithId(removed);
    await eventually(async () => expect(ofRule('sentinel-peers', await findings(cluster))).toEqual([]), {
      timeoutMs: 30_000,
    });
    await cluster.stopSentinel(removed.address);
    await forget('leftover-sentinel', 2);
    expect(await master.command('SET', 'key', 'value')).toBe('OK');
  });

  it('the master crashes after all these fixes', async () => {
    using load = await Load.start(cluster, 'ioredis');
    await cluster.kill(master);
    const promoted = await cluster.masterAfter(master);
    await load.writer.more(200);
    expect(await load.finish(promoted)).toMatchObject({ hung: 0 });
    using client = await asApp(promoted);
    expect(await client.command('SET', 'key', 'value')).toBe('OK');
  });

  it.runIf(isFullRun)('the old master stays down, and the new one crashes too', async () => {
    const next = await cluster.master();
    await forget('node-down', 1);
    const left = cluster.nodes.filter(({ address }) => address !== master.address);
    const [finding] = ofRule('min-replicas', await findings(cluster));
    if (finding) await follow(finding, 'CONFIG SET min-replicas-to-write 0', left);
    await cluster.kill(next);
    const last = await cluster.masterAfter(next);
    expect(await last.command('SET', 'key', 'value')).toBe('OK');
  });
});

it.runIf(isRedis7OrLater)(
  'masterauth is missing, the sentinels lack permissions, and one has a wrong password',
  async (context) => {
    requireLoopbacks(context);
    // On a busy machine, a reconnecting replica may hang in its sync until the master times it out.
    const timeouts = { 'repl-timeout': '5', 'repl-ping-replica-period': '1' };
    const nodeConfig = { appendonly: 'yes', 'min-replicas-to-write': '1', ...timeouts };
    await using cluster = await startCluster({ addressing: 'hosts', nodeConfig, nodePassword });
    const master = await cluster.master();
    const found = (): Promise<Diagnosis[]> => findings(cluster, { node: { password: nodePassword } });
    const first = async (rule: string): Promise<Diagnosis> =>
      await eventually(async () => {
        const [finding] = ofRule(rule, await found());
        if (!finding) throw new Error(`no finding of ${rule}`);
        return finding;
      });
    const { exitCode, stdout } = await cli(['repair', '--yes', ...flagsOf(cluster)]);
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(/cannot be queried: NOAUTH .* Check --node-username and the password/);
    await all(cluster.nodes, 'CONFIG', 'SET', 'masterauth', '');
    await follow(await first('master-auth'), 'CONFIG SET masterauth', cluster.nodes, nodePassword);
    const [replica] = await cluster.replicas();
    const cut = replica ? [replica] : [];
    await all(cut, 'CONFIG', 'SET', 'masterauth', 'wrong');
    await all(cut, 'CLIENT', 'KILL', 'TYPE', 'master');
    expect((await first('replica-link')).todo).toContain('masterauth or masteruser is wrong');
    await all(cut, 'CONFIG', 'SET', 'masterauth', nodePassword);
    await all(cluster.nodes, 'ACL', 'SETUSER', 'default', '-slaveof', '-psync');
    // Without PSYNC, replicas fall back to SYNC, after which they never acknowledge.
    await master.command('CLIENT', 'KILL', 'TYPE', 'replica');
    const unconfirmed = await eventually(async () => {
      const finding = await first('unconfirmed-replica');
      expect(finding.about).toHaveLength(2);
      return finding;
    });
    for (const aclRule of ['+slaveof', '+psync']) {
      await follow(await first('server-rights'), `ACL SETUSER default ${aclRule}`, cluster.nodes);
    }
    expect(unconfirmed.todo).toContain('restart that replica');
    for (const address of unconfirmed.about) await cluster.restart(address);
    await eventually(async () => expect(titles(await found())).toEqual([]), { timeoutMs: 30_000 });

    const misconfigured = cluster.sentinelHandles.slice(2);
    await all(misconfigured, 'SENTINEL', 'SET', cluster.name, 'auth-pass', 'wrong');
    const alarm = await eventually(async () => {
      const finding = await first('false-alarm');
      // Another sentinel may still mark a restarted node as down.
      expect(finding.about).toEqual([misconfigured[0]?.address]);
      return finding;
    });
    expect(alarm.todo).toContain(`SENTINEL SET ${cluster.name} auth-pass <password>`);
    await all(misconfigured, 'SENTINEL', 'SET', cluster.name, 'auth-pass', nodePassword);
    await eventually(async () => expect(titles(await found())).toEqual([]), { timeoutMs: 30_000 });

    await cluster.failover(cluster.name, { via: misconfigured[0]?.address });
    const promoted = await cluster.masterAfter(master);
    // It has no replica at first, and min-replicas-to-write requires one.
    await eventually(async () => expect(await promoted.command('SET', 'key', 'value')).toBe('OK'));
    // The old master is a replica of the new one.
    await cluster.settled(cluster.name, { timeoutMs: 30_000 });
  },
);

it('with one replica and the advised min-replicas-to-write 0, writes work after a crash', async () => {
  const nodeConfig = { appendonly: 'yes', 'min-replicas-to-write': '1' };
  await using cluster = await startCluster({ replicas: 1, nodeConfig });
  const [finding] = ofRule('min-replicas', await findings(cluster));
  expect(finding?.severity).toBe('warning');
  if (finding) await follow(finding, 'CONFIG SET min-replicas-to-write 0', cluster.nodes);
  expect(ofRule('min-replicas', await findings(cluster))).toMatchObject([{ severity: 'note' }]);
  const master = await cluster.master();
  await cluster.kill(master);
  const promoted = await cluster.masterAfter(master);
  expect(await promoted.command('SET', 'key', 'value')).toBe('OK');
});

it('too few servers, all on one host, and an unknown sentinel in the list', async (context) => {
  requireLoopbacks(context);
  const nodeConfig = { appendonly: 'yes' };
  await using small = await startCluster({ replicas: 0, sentinels: 2, nodeConfig, failoverTimeoutMs });
  const { name, sentinels } = small;
  const unlisted = { host: '127.0.0.1', port: closedPort };
  const [unknown] = ofRule(
    'leftover-sentinel',
    await findings({ name, sentinels: [...sentinels, unlisted] }),
  );
  expect(unknown?.todo).toContain("remove it from the clients' configuration");
  const expected = ['problem no-replica', 'problem sentinel-count', 'warning single-host'];
  expect(titles(await findings(small))).toEqual(expected);

  await using others = new OtherHosts(small);
  const replica = await others.startReplica('127.0.0.2');
  for (const host of ['127.0.0.2', '127.0.0.3', '127.0.0.4']) await others.startSentinel(host);
  await eventually(async () => expect(titles(await findings(small))).toEqual(['note min-replicas']));

  await Promise.all([...small.nodes, ...small.sentinelHandles].map((server) => small.kill(server)));
  await eventually(async () => expect(await replica('SET', 'key', 'value')).toBe('OK'), {
    timeoutMs: 30_000,
  });
});
