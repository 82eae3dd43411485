import {
  eventually,
  startCluster,
  startFakeNode,
  startFakeSentinel,
  type Cluster,
  type Reply,
} from '@switchmaster/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { addressOf, createResolver, formatAddress, type ResolverOptions } from '../../src/index.ts';
import { aclRulesOf, userLine } from '../support/permissions.ts';
import {
  addressOnly,
  sendCommand,
  at,
  followFailover,
  assertNoLeaks,
  loopback,
  fastResolver,
  Recorder,
  within,
} from '../support/index.ts';

assertNoLeaks();

const toList = (reply: Reply | undefined): readonly Reply[] =>
  Array.isArray(reply) ? (reply as Reply[]) : [];

const sentinel = { username: 'app', password: 'secret' };

/** The permissions that any Sentinel client needs. */
const needed = {
  sentinel: ['on', '>secret', '+sentinel|get-master-addr-by-name'],
  node: ['on', '>secret'],
} as const;

/** These have an equivalent fallback command. Before Redis 7.0, a new user can also read all channels by default. */
const replaceable = { sentinel: ['+ping', 'resetchannels'], node: ['+role'] } as const;

/** The permissions that only improve the resolver's guarantees. Only streams send `WAIT`. */
const optional = (kind: 'sentinel' | 'node'): readonly string[] =>
  aclRulesOf(kind).filter((rule) =>
    [...needed[kind], ...replaceable[kind], '+wait'].every((one) => one !== rule),
  );

describe('the documented least-privilege users', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({
      // A slow master on a busy machine must not cause a failover.
      ...{ replicas: 1, sentinels: 3, downAfterMs: 60_000 },
      sentinelUsers: ['user default off', userLine('sentinel', 'app', 'secret')],
      nodeUsers: ['user default off', userLine('node', 'app', 'secret')],
    });
  });
  afterAll(() => cluster.stop());

  const options = (): ResolverOptions => ({
    sentinels: cluster.sentinels,
    ...{ sentinel, node: sentinel },
    // Long timeouts, so that none expires on a busy machine.
    ...{ connectTimeoutMs: 5000, commandTimeoutMs: 5000 },
  });
  const members = (kind: 'sentinel' | 'node') =>
    kind === 'sentinel' ? cluster.sentinelHandles : cluster.nodes;
  const setUser = (kind: 'sentinel' | 'node', ...rules: readonly string[]): Promise<Reply[]> =>
    Promise.all(members(kind).map((one) => one.command('ACL', 'SETUSER', 'app', ...rules)));

  beforeEach(async () => {
    // After a failover, a sentinel may still report the old master, whose demotion would also close connections.
    await cluster.settled();
    for (const kind of ['sentinel', 'node'] as const) {
      await setUser(kind, 'reset', ...aclRulesOf(kind));
      await Promise.all(members(kind).map((one) => one.command('ACL', 'LOG', 'RESET')));
    }
  });

  it('find the master, get a socket, and follow a failover, without an entry in ACL LOG', async () => {
    await using resolver = createResolver({ name: cluster.name, ...options() });
    const { events } = new Recorder(resolver);
    const master = await followFailover(cluster, resolver);
    const socket = await resolver.connect(within(20_000));
    expect(addressOf(socket)).toEqual(addressOnly(master));
    expect(await sendCommand(socket, 'ROLE')).toContain('master');
    socket.destroy();
    expect(events.error.filter(({ code }) => code === 'AUTH_REFUSED')).toEqual([]);
    for (const member of [...cluster.sentinelHandles, ...cluster.nodes])
      expect(await member.command('ACL', 'LOG')).toEqual([]);
  });

  /** The expected error for a user without this rule. After NOPERM, it names the rule. */
  const expectedError = (kind: 'sentinel' | 'node', rule: string): RegExp => {
    if (!rule.startsWith('+'))
      return new RegExp(
        `^${kind === 'node' ? 'Node' : 'Sentinel'} \\S+ rejected the connection: WRONGPASS. Check `,
      );
    return new RegExp(
      `^${kind === 'node' ? 'Node' : 'Sentinel'} \\S+ denied .*: NOPERM\\. Grant \`${rule.replace(/[+|]/g, '\\$&')}\``,
    );
  };

  it.each(
    (['sentinel', 'node'] as const).flatMap((kind) => needed[kind].map((rule) => [kind, rule] as const)),
  )('on a %s, a missing `%s` is reported, and works as soon as it is granted', async (kind, rule) => {
    const rules = aclRulesOf(kind);
    await setUser(kind, 'reset', ...rules.filter((one) => one !== rule));
    try {
      await using resolver = fastResolver(options());
      await expect(resolver.master(within(20_000))).rejects.toMatchObject({
        code: 'AUTH_REFUSED',
        message: expect.stringMatching(expectedError(kind, rule)) as string,
      });
      await setUser(kind, 'reset', ...rules);
      await eventually(() => expect(resolver.topology.verified).toBe(true));
    } finally {
      await setUser(kind, 'reset', ...rules);
    }
  });

  it.each(
    (['sentinel', 'node'] as const).flatMap((kind) => optional(kind).map((rule) => [kind, rule] as const)),
  )('on a %s, `%s` is optional, and its absence is reported once', async (kind, rule) => {
    const rules = aclRulesOf(kind);
    await setUser(kind, 'reset', ...rules.filter((one) => one !== rule));
    try {
      await using resolver = fastResolver(options());
      const { events } = new Recorder(resolver);
      expect(await resolver.master(within(20_000))).toEqual(addressOnly(await cluster.master()));
      await eventually(() => expect(events.restricted).toHaveLength(1));
      const [reported] = events.restricted;
      expect(reported).toMatchObject({ name: 'mymaster', server: kind });
      expect(reported?.right?.split(' ')).toContain(rule);
      expect(reported?.message).toContain(`Grant \`${reported?.right}\` to the ACL user.`);
      expect(events.error).toEqual([]);
    } finally {
      await setUser(kind, 'reset', ...rules);
    }
  });

  it('a user without dangerous commands can also follow a failover', async () => {
    await setUser('node', 'reset', 'on', '>secret', '~*', '&*', '+@all', '-@dangerous');
    await setUser('sentinel', 'reset', 'on', '>secret', '+sentinel|get-master-addr-by-name');
    await using resolver = createResolver({ name: cluster.name, ...options() });
    const { events } = new Recorder(resolver);
    const master = await followFailover(cluster, resolver);
    const socket = await resolver.connect(within(20_000));
    expect(addressOf(socket)).toEqual(addressOnly(master));
    socket.destroy();
    // PING is sent only after a connection has been idle.
    await eventually(() =>
      expect(events.restricted.map(({ server, command }) => `${server} ${command}`).toSorted()).toEqual([
        ...['node INFO', 'node ROLE', 'sentinel INFO', 'sentinel PING', 'sentinel SENTINEL MASTER'],
        ...['sentinel SENTINEL MYID', 'sentinel SENTINEL REPLICAS', 'sentinel SENTINEL SENTINELS'],
        'sentinel SUBSCRIBE',
      ]),
    );
    // The server logs each denial, so the command is not retried soon.
    const [log] = await Promise.all(cluster.sentinelHandles.map((one) => one.command('ACL', 'LOG')));
    expect(log).not.toEqual([]);
    for (const entry of toList(log).map(toList)) {
      const field = (name: string): Reply | undefined => entry[entry.indexOf(name) + 1];
      // Before Redis 7.0, the four denied subcommands of SENTINEL share one entry.
      const commands = field('object') === 'sentinel' ? 4 : 1;
      expect(field('count')).toBeLessThanOrEqual(3 * commands);
    }
  });
});

it('an unusable reply is reported once, even if it recurs with different text', async () => {
  await using master = await startFakeNode({ host: loopback });
  await using fake = await startFakeSentinel({ host: loopback, master: addressOnly(master) });
  await using resolver = fastResolver({ sentinels: [fake] });
  const { events } = new Recorder(resolver);
  await resolver.master(within(20_000));
  let queried = 0;
  fake.reply('sentinel get-master-addr-by-name', () => `-ERR no luck ${++queried}\r\n`);
  await eventually(() => expect(queried).toBeGreaterThan(4));
  expect(events.error.map(({ code, message }) => [code, message])).toEqual([
    [
      'PROTOCOL_ERROR',
      `Sentinel ${formatAddress(fake)} sent an invalid reply for master 'mymaster': ERR no luck 1.`,
    ],
  ]);
  expect(at(events.sentinel, -1).state).toBe('connected');
});
