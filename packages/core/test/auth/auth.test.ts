import { inspect } from 'node:util';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { Program } from '@switchmaster/test-support/program';
import { allowWarning } from '@switchmaster/test-support/warnings';
import {
  connectRedis,
  eventually,
  startCluster,
  startFakeNode,
  startFakeSentinel,
  type Cluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  addressOf,
  formatAddress,
  type NodeAddress,
  type Resolver,
  type ResolverOptions,
} from '../../src/index.ts';
import { userLine } from '../support/permissions.ts';
import {
  addressOnly,
  at,
  assertNoLeaks,
  loopback,
  expiredSignal,
  fastResolver,
  within,
} from '../support/index.ts';

assertNoLeaks();

const unusedPassword = await bundleProgram('packages/core/test/programs/unused-password.ts');

async function connectedAddress(resolver: Resolver): Promise<NodeAddress | undefined> {
  const socket = await resolver.connect(within(20_000));
  socket.destroy();
  return addressOf(socket);
}

const sentinel = { username: 'watcher', password: 'sentinel-secret' };
const node = { username: 'app', password: 'node-secret' };

describe('ACL users', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({
      ...{ replicas: 1, sentinels: 3 },
      sentinelUsers: ['user default off', userLine('sentinel', sentinel.username, sentinel.password)],
      nodeUsers: ['user default off', userLine('node', node.username, node.password)],
    });
  });
  afterAll(() => cluster.stop());

  const options = (): ResolverOptions => ({ name: 'mymaster', sentinels: cluster.sentinels, sentinel, node });

  it('can find the master and get a socket', async () => {
    await using resolver = fastResolver(options());
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(await cluster.master()));
    const socket = await resolver.connect(within(20_000));
    const answer = new Promise((resolve) => socket.once('data', (bytes: Buffer) => resolve(String(bytes))));
    socket.write('*1\r\n$4\r\nROLE\r\n');
    expect(await answer).toMatch(/^\*3\r\n\$6\r\nmaster\r\n/);
    socket.destroy();
  });

  it.each<[string, typeof node, Partial<ResolverOptions>]>([
    ['the node credentials', node, { sentinel }],
    ['the sentinel credentials', sentinel, { node }],
  ])('a URL can contain %s', async (_, { username, password }, others) => {
    const hosts = cluster.sentinels.map(formatAddress).join();
    await using resolver = fastResolver({
      sentinels: `redis+sentinel://${username}:${password}@${hosts}`,
      ...others,
    });
    expect(await connectedAddress(resolver)).toEqual(addressOnly(await cluster.master()));
  });

  const wrong = { password: 'wrong' };
  it.each<[string, Partial<ResolverOptions>, RegExp]>([
    [
      'no password for sentinels',
      { sentinel: {} },
      /^Sentinel \S+ rejected the connection: NOAUTH. Check `sentinel.username` and `sentinel.password`/,
    ],
    [
      'a wrong sentinel password',
      { sentinel: { ...sentinel, ...wrong } },
      /^Sentinel \S+ rejected the connection: WRONGPASS. Check `sentinel/,
    ],
    [
      'a wrong sentinel username',
      { sentinel: { ...sentinel, username: 'nobody' } },
      /^Sentinel \S+ rejected the connection: WRONGPASS\. /,
    ],
    [
      'a sentinel password without its username',
      { sentinel: { password: sentinel.password } },
      /^Sentinel \S+ rejected the connection: WRONGPASS\. /,
    ],
    [
      'no password for nodes',
      { node: {} },
      /^Node \S+ rejected the connection: NOAUTH. Check `node.username` and `node.password`/,
    ],
    [
      'a wrong node password',
      { node: { ...node, ...wrong } },
      /^Node \S+ rejected the connection: WRONGPASS. Check `node/,
    ],
    [
      'a wrong node username',
      { node: { ...node, username: 'nobody' } },
      /^Node \S+ rejected the connection: WRONGPASS\. /,
    ],
    [
      'a node password without its username',
      { node: { password: node.password } },
      /^Node \S+ rejected the connection: WRONGPASS\. /,
    ],
  ])('%s is reported immediately', async (_, credentials, message) => {
    await using resolver = fastResolver({ ...options(), ...credentials });
    const { signal } = within(20_000);
    const error: unknown = await resolver.master({ signal }).catch((reason: unknown) => reason);
    expect(error).toMatchObject({ code: 'AUTH_REFUSED', message: expect.stringMatching(message) as string });
    expect(signal.aborted).toBe(false);
    await expect(resolver.connect({ signal })).rejects.toMatchObject({ code: 'AUTH_REFUSED' });
  });
});

describe('passwords of the default user', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({
      ...{ replicas: 0, sentinels: 1 },
      sentinelPassword: 'sentinel-secret',
      nodePassword: 'node-secret',
    });
  });
  afterAll(() => cluster.stop());

  it.each<[string, Partial<ResolverOptions>]>([
    ['alone', { sentinel: { password: 'sentinel-secret' }, node: { password: 'node-secret' } }],
    [
      'with the username default',
      {
        sentinel: { username: 'default', password: 'sentinel-secret' },
        node: { username: 'default', password: 'node-secret' },
      },
    ],
  ])('are accepted %s', async (_, credentials) => {
    await using resolver = fastResolver({ sentinels: cluster.sentinels, ...credentials });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(await cluster.master()));
  });

  it.each(['sentinel-secret@', ':sentinel-secret@', 'default:sentinel-secret@'])(
    'are read from a URL: %s',
    async (auth) => {
      const { host, port } = at(cluster.sentinels, 0);
      await using resolver = fastResolver({
        name: undefined,
        sentinels: `redis+sentinel://${auth}${host}:${port}/mymaster`,
        node: { password: 'node-secret' },
      });
      expect(await resolver.master(within(20_000))).toEqual(addressOnly(await cluster.master()));
    },
  );

  it('that are wrong are reported immediately', async () => {
    const right = { sentinel: { password: 'sentinel-secret' }, node: { password: 'node-secret' } };
    for (const kind of ['sentinel', 'node'] as const) {
      await using resolver = fastResolver({
        ...{ sentinels: cluster.sentinels, ...right },
        [kind]: { password: 'wrong' },
      });
      const { signal } = within(20_000);
      await expect(resolver.master({ signal })).rejects.toMatchObject({
        code: 'AUTH_REFUSED',
        message: expect.stringMatching(
          new RegExp(`^${kind === 'node' ? 'Node' : 'Sentinel'} \\S+ rejected the connection: WRONGPASS`),
        ) as string,
      });
      // A timeout rejects with the same error.
      expect(signal.aborted).toBe(false);
    }
  });
});

describe('passwords for servers that require none', () => {
  // Each warning is printed once per process, so this test needs a process of its own.
  it('are ignored with one warning for sentinels and one for nodes', async () => {
    await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
    const master = await cluster.master();
    // A sentinel that supports `HELLO` accepts any password silently if it requires none.
    await using old = await startFakeSentinel({ host: loopback, protocol: 2, master: addressOnly(master) });
    old.reply('auth', '-ERR Client sent AUTH, but no password is set\r\n');
    const sentinelAddress = formatAddress(old);
    const program = new Program(unusedPassword, [sentinelAddress]);
    expect(await program.end()).toBe(0);
    expect(program.stdout.trim().split('\n')).toEqual(
      [`Sentinel ${sentinelAddress}`, `Node ${master.address}`].map(
        (server) => `${server} does not require a password, so the configured one is not used.`,
      ),
    );
  });

  it.each([
    ['5', '-ERR Client sent AUTH, but no password is set\r\n'],
    ['4', "-ERR unknown command 'AUTH'\r\n"],
  ])('work with a Redis %s sentinel next to others that require one', async (_, rejection) => {
    allowWarning(/does not require a password/);
    await using master = await startFakeNode({ host: loopback });
    const common = { host: loopback, protocol: 2, master: addressOnly(master) } as const;
    await using open = await startFakeSentinel(common);
    await using closed = await startFakeSentinel({ ...common, password: 'secret' });
    open.reply('auth', rejection);
    await using resolver = fastResolver({ sentinels: [open, closed], sentinel: { password: 'secret' } });
    await eventually(() =>
      expect(resolver.topology.sentinels.map((one) => one.master)).toEqual([
        addressOnly(master),
        addressOnly(master),
      ]),
    );
  });

  it.each<[string, ResolverOptions['node']]>([
    ['password', { password: '' }],
    ['username and password', { username: '', password: '' }],
    ['password of `default`', { username: 'default', password: '' }],
    ['result of `credentials()`', { credentials: () => ({ username: '', password: '' }) }],
  ])('are not sent if they are empty: %s', async (_, empty) => {
    await using master = await startFakeNode({ host: loopback });
    await using fake = await startFakeSentinel({ host: loopback, protocol: 2, master: addressOnly(master) });
    await using resolver = fastResolver({ sentinels: [fake], sentinel: empty, node: empty });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(master));
    expect([...master.received, ...fake.received].filter(({ args }) => args[0] === 'AUTH')).toEqual([]);
  });
});

describe('sentinels that do not support HELLO', () => {
  it.each([
    ['a password', { password: 'sentinel-secret' }],
    ['a user', { username: 'watcher', password: 'sentinel-secret' }],
  ])('receive %s on both connections', async (_, credentials) => {
    await using master = await startFakeNode({ host: loopback });
    await using fake = await startFakeSentinel({
      host: loopback,
      protocol: 2,
      ...credentials,
      master: addressOnly(master),
    });
    await using resolver = fastResolver({ sentinels: [fake], sentinel: credentials });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(master));
    await eventually(() =>
      expect(
        fake.received.filter(({ args }) => args[0] === 'AUTH').map(({ connection }) => connection),
      ).toEqual([1, 2]),
    );
  });

  it.each([
    ['none', {}, 'NOAUTH'],
    ['a wrong password', { password: 'wrong' }, 'WRONGPASS'],
  ])('report an error when they reject %s', async (_, credentials, code) => {
    await using fake = await startFakeSentinel({ host: loopback, protocol: 2, password: 'sentinel-secret' });
    await using resolver = fastResolver({ sentinels: [fake], sentinel: credentials });
    await expect(resolver.master(within(20_000))).rejects.toMatchObject({
      code: 'AUTH_REFUSED',
      message: `Sentinel ${formatAddress(fake)} rejected the connection: ${code}. Check \`sentinel.username\` and \`sentinel.password\`.`,
    });
  });
});

it.each([
  ['hello', '-ERR max number of clients reached\r\n', 'ERR max number of clients reached'],
  ['hello', "-BUSY with 'default sentinel-secret'\r\n", "BUSY with 'default ***'"],
])(
  'a transient handshake error (%s: %s) is not AUTH_REFUSED, and is reported without the password',
  async (command, reply, text) => {
    await using fake = await startFakeSentinel({ host: loopback, password: 'sentinel-secret' });
    fake.reply(command, reply);
    await using resolver = fastResolver({ sentinels: [fake], sentinel: { password: 'sentinel-secret' } });
    await eventually(() =>
      expect(resolver.master(expiredSignal())).rejects.toMatchObject({
        code: 'SENTINELS_UNREACHABLE',
        message: expect.stringContaining(`rejected the connection: ${text}. The call timed out.`) as string,
      }),
    );
    const error = await resolver.master(expiredSignal()).catch((reason: unknown) => reason);
    expect(inspect([error, resolver.diagnose()], { depth: null })).not.toContain('sentinel-secret');
  },
);

describe('a URL with a username and a password', () => {
  const user = { username: 'app', password: 'secret' };
  it.each([
    ['nodes', user, {}, 3],
    ['nodes, with RESP2 sentinels', user, {}, 2],
  ] as const)(
    'can apply only to %s if the other servers need no credentials',
    async (_, ofNodes, ofSentinels, protocol) => {
      await using master = await startFakeNode({ host: loopback, ...ofNodes });
      await using fake = await startFakeSentinel({ host: loopback, master, protocol, ...ofSentinels });
      const sentinels = `redis+sentinel://app:secret@${formatAddress(fake)}/mymaster`;
      await using resolver = fastResolver({ sentinels });
      expect(await connectedAddress(resolver)).toEqual(addressOnly(master));
    },
  );

  it.each([3, 2] as const)('may have only the password of RESP%i sentinels', async (protocol) => {
    await using master = await startFakeNode({ host: loopback });
    await using fake = await startFakeSentinel({ host: loopback, master, protocol, password: 'secret' });
    const sentinels = `redis+sentinel://:secret@${formatAddress(fake)}/mymaster`;
    await using resolver = fastResolver({ sentinels });
    expect(await connectedAddress(resolver)).toEqual(addressOnly(master));
  });

  it('may name a user that only the sentinels know, but no user that nobody knows', async () => {
    allowWarning(/does not require a password/);
    await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
    const master = await cluster.master();
    using admin = await connectRedis(at(cluster.sentinels, 0));
    await admin.command('ACL', 'SETUSER', 'watcher', 'on', '>secret', '&*', '+@all');
    const urlOf = (name: string): string =>
      `redis+sentinel://${name}:secret@${cluster.sentinels.map(formatAddress).join()}/mymaster`;
    await using resolver = fastResolver({ sentinels: urlOf('watcher') });
    expect(await connectedAddress(resolver)).toEqual(addressOnly(master));
    await using mistyped = fastResolver({ sentinels: urlOf('wacher') });
    await expect(mistyped.connect(within(20_000))).rejects.toMatchObject({ code: 'AUTH_REFUSED' });
    await master.command('ACL', 'SETUSER', 'watcher', 'on', '>other', '+@all');
    await expect(resolver.connect({ ...within(20_000), attempt: {} })).rejects.toMatchObject({
      code: 'AUTH_REFUSED',
    });
  });

  it('fails if the node rejects them, even though its default user needs no password', async () => {
    await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
    const master = await cluster.master();
    await master.command('ACL', 'SETUSER', 'app', 'on', '>right', '~app:*', '+@all');
    const hosts = cluster.sentinels.map(formatAddress).join();
    await using resolver = fastResolver({ sentinels: `redis+sentinel://app:wrong@${hosts}/mymaster` });
    await expect(resolver.connect(within(20_000))).rejects.toMatchObject({
      code: 'AUTH_REFUSED',
      message: expect.stringMatching(/WRONGPASS.*in the URL/) as string,
    });
  });
});

it.each([undefined, 'wrong'])(
  'a node with a password is recognized in place of a sentinel (password: %s)',
  async (password) => {
    await using cluster = await startCluster({ replicas: 0, sentinels: 1, nodePassword: 'secret' });
    const address = addressOnly(await cluster.master());
    // Valkey 9 replies `NOAUTH` to an unknown command too, so a node looks like a sentinel until the password is right.
    using anonymous = await connectRedis(address);
    const hidesUnknownCommands = await anonymous.command('NO-SUCH-COMMAND').then(
      () => false,
      (error: unknown) => String(error).includes('NOAUTH'),
    );
    await using resolver = fastResolver({ sentinels: [address], sentinel: { password } });
    const problem = hidesUnknownCommands ? 'Check `sentinel.username`' : 'is a Redis node, not a sentinel';
    await expect(resolver.master(within(20_000))).rejects.toThrow(problem);
  },
);
