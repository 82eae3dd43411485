import { readFile } from 'node:fs/promises';
import {
  eventually,
  startCluster,
  type Cluster,
  type ClusterNode,
  type Observer,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createResolver, type GuardOptions, type Resolver } from '../../src/index.ts';
import { encodeRaisedDownAfter } from '../../src/guard/down-after-override.ts';
import { asMap, type Reply } from '../../src/wire/resp/reply.ts';
import { aclRulesOf } from '../support/permissions.ts';
import { assertNoLeaks, Recorder, within } from '../support/index.ts';

assertNoLeaks();

const page = await readFile(new URL('../../../../docs/reference/security.md', import.meta.url), 'utf8');
const [, guardRules = ''] = /^\| `guard`.*`(\+.+)`/m.exec(page.replaceAll('\\', '')) ?? [];
const userOn = (kind: 'sentinel' | 'node'): string =>
  ['user guard', ...aclRulesOf(kind), ...(kind === 'sentinel' ? [guardRules] : [])].join(' ');
const credentials = { username: 'guard', password: 'secret' };

describe('the guard, with down-after-milliseconds at 30 s', () => {
  let cluster: Cluster;
  let observer: Observer;
  beforeAll(async () => {
    cluster = await startCluster({
      downAfterMs: 30_000,
      sentinelUsers: [userOn('sentinel')],
      nodeUsers: [userOn('node')],
    });
    observer = await cluster.observe();
  });
  afterAll(() => cluster.stop());

  /** Long timeouts, so that none expires on a busy machine. */
  const timeouts = { connectTimeoutMs: 5000, commandTimeoutMs: 5000 };
  async function post(guard: GuardOptions | boolean): Promise<Resolver> {
    const { name, sentinels } = cluster;
    const resolver = createResolver({
      name,
      sentinels,
      sentinel: credentials,
      node: credentials,
      guard,
      ...timeouts,
    });
    await resolver.master(within(20_000));
    await eventually(() => expect(resolver.topology.sentinels.every(({ master }) => master)).toBe(true));
    return resolver;
  }
  const failovers = (): number => observer.events.filter(({ channel }) => channel === '+try-failover').length;
  const lostTo = (master: ClusterNode): number =>
    observer.events.filter(
      ({ channel, payload }) =>
        channel === '+sdown' && payload.startsWith(`master ${cluster.name} ${master.host} ${master.port}`),
    ).length;

  it('does not fail over a master that restarts within the grace period', async () => {
    await using resolver = await post({ graceMs: 60_000 });
    const { events } = new Recorder(resolver);
    const master = await cluster.master();
    await cluster.kill(master);
    await eventually(() => expect(events.guard.map(({ reason }) => reason)).toContain('grace'));
    await cluster.restart(master);
    await eventually(() => expect(events.guard.at(-1)).toMatchObject({ action: 'end', reason: undefined }));
    expect(failovers()).toBe(0);
  });

  it('reports a master that restarted without its data', async () => {
    await using resolver = await post({ dryRun: true });
    const { events } = new Recorder(resolver);
    const master = await cluster.settled();
    await master.command('SET', 'key', 'value');
    await master.command('WAIT', 2, 5000);
    await cluster.kill(master);
    await eventually(() => expect(events.guard.map(({ reason }) => reason)).toContain('dry-run'));
    await cluster.restart(master);
    await eventually(() => expect(events.guard.at(-1)).toMatchObject({ action: 'end', reason: 'empty' }));
  });

  it('fails over a dead master once, however many guards are running', async () => {
    await using one = await post(true);
    await using other = await post({ graceMs: 250 });
    const [{ events }, { events: others }] = [new Recorder(one), new Recorder(other)];
    const old = await cluster.master();
    await cluster.settled();
    await cluster.kill(old);
    const master = await cluster.masterAfter(old);
    for (const resolver of [one, other])
      await eventually(() => expect(resolver.topology.master).toMatchObject({ port: master.port }));
    expect([...events.guard, ...others.guard].map(({ action }) => action)).toContain('order');
    expect([...events.error, ...others.error].filter(({ code }) => code === 'AUTH_REFUSED')).toEqual([]);
    expect(failovers()).toBe(1);
    expect(lostTo(old)).toBe(0);
  });

  it('restores the settings of a guard that was killed during a failover', async () => {
    const { name, sentinels, sentinelHandles } = cluster;
    const downAfter = async (): Promise<unknown[]> => {
      const rows = await Promise.all(sentinelHandles.map((one) => one.command('SENTINEL', 'MASTER', name)));
      return rows.map((row) => asMap(row as Reply).get('down-after-milliseconds'));
    };
    const setAll = (downAfterMs: number): Promise<unknown> =>
      Promise.all(
        sentinelHandles.map((one) =>
          one.command('SENTINEL', 'SET', name, 'down-after-milliseconds', downAfterMs),
        ),
      );
    await cluster.settled();
    await setAll(encodeRaisedDownAfter(900));
    await using resolver = createResolver({ name, sentinels, guard: true, ...timeouts });
    await resolver.master(within(20_000));
    await eventually(async () => expect(await downAfter()).toEqual(Array(3).fill('900')));
    await setAll(30_000);
  });

  it('fails over a hanging master after silentMs', async () => {
    await using resolver = await post({ silentMs: 3000 });
    const { events } = new Recorder(resolver);
    // The sentinels reject a second failover until the first one has finished.
    const old = await cluster.settled();
    await cluster.freeze(old);
    await cluster.masterAfter(old);
    expect(events.guard.map(({ action }) => action)).toContain('order');
    expect(lostTo(old)).toBe(0);
    await cluster.thaw(old);
  });

  it('reports a missing ACL permission at startup', async () => {
    const rules = userOn('sentinel').split(' ').slice(2);
    const others = rules.filter((rule) => rule !== '+sentinel|failover');
    for (const sentinel of cluster.sentinelHandles)
      await sentinel.command('ACL', 'SETUSER', 'guard', 'reset', ...others);
    const { name, sentinels } = cluster;
    await using resolver = createResolver({
      name,
      sentinels,
      sentinel: credentials,
      node: credentials,
      guard: true,
      ...timeouts,
    });
    const { events } = new Recorder(resolver);
    await eventually(() => expect(events.error[0]?.message).toContain('Grant `+sentinel|failover`'));
  });
});

it('reports a failover that promotes no replica because CONFIG is renamed', async () => {
  await using cluster = await startCluster({ downAfterMs: 30_000, failoverTimeoutMs: 1000, replicas: 1 });
  const { name, sentinels } = cluster;
  // The sentinels then send a command that the nodes do not know, which aborts the promotion.
  for (const sentinel of cluster.sentinelHandles)
    await sentinel.command('SENTINEL', 'SET', name, 'rename-command', 'CONFIG', 'RENAMED');
  await using resolver = createResolver({ name, sentinels, guard: true });
  const { events } = new Recorder(resolver);
  await resolver.master(within(20_000));
  await eventually(() => expect(resolver.topology.sentinels.every(({ master }) => master)).toBe(true));
  await cluster.kill(await cluster.master());
  const messages = (): string => events.error.map(({ message }) => message).join('\n');
  await eventually(() => expect(messages()).toContain('did not promote a replica'));
});
