import { eventually, startCluster, type Cluster, type Reply } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  createResolver,
  createSentinelSet,
  type Credentials,
  type CredentialsProvider,
  type ResolverOptions,
} from '../../src/index.ts';
import { aclRulesOf, userLine } from '../support/permissions.ts';
import {
  addressOnly,
  sendCommand,
  at,
  followFailover,
  assertNoLeaks,
  expiredSignal,
  fastResolver,
  Recorder,
  startFakes,
  within,
} from '../support/index.ts';

assertNoLeaks();

/** A credentials provider that counts its calls. */
class Vault {
  queried = 0;
  current: Credentials;

  constructor(current: Credentials) {
    this.current = current;
  }

  readonly ask: CredentialsProvider = async () => {
    this.queried += 1;
    return await Promise.resolve(this.current);
  };
}

describe('rotating credentials on real servers', () => {
  let cluster: Cluster;
  let onSentinels: Vault;
  let onNodes: Vault;

  beforeAll(async () => {
    cluster = await startCluster({
      sentinelUsers: ['user default off', userLine('sentinel', 'watcher', 'first')],
      nodeUsers: ['user default off', `${userLine('node', 'app', 'first')} ~* +set +get`],
    });
    onSentinels = new Vault({ username: 'watcher', password: 'first' });
    onNodes = new Vault({ username: 'app', password: 'first' });
  });
  afterAll(() => cluster.stop());

  const options = (): ResolverOptions => ({
    sentinels: cluster.sentinels,
    sentinel: { credentials: onSentinels.ask },
    node: { credentials: onNodes.ask },
  });
  const everywhere = (kind: 'sentinel' | 'node', ...command: string[]): Promise<Reply[]> =>
    Promise.all(
      (kind === 'sentinel' ? cluster.sentinelHandles : cluster.nodes).map((one) => one.command(...command)),
    );
  const dropAll = async (): Promise<void> => {
    await everywhere('sentinel', 'CLIENT', 'KILL', 'USER', 'watcher');
    await everywhere('node', 'CLIENT', 'KILL', 'USER', 'app');
  };

  it('are fetched for every connection, separately for sentinels and nodes', async () => {
    onSentinels.queried = 0;
    onNodes.queried = 0;
    await using resolver = fastResolver(options());
    await resolver.master(within(20_000));
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
    );
    // Concurrent connections share one call.
    expect([1, 2, 3]).toContain(onSentinels.queried);
    // If a sentinel was slow to connect, the resolver has also monitored the replicas.
    const forMonitors = onNodes.queried;
    expect([1, 2, 3]).toContain(forMonitors);
    (await resolver.connect(within(20_000))).destroy();
    expect(onNodes.queried).toBe(forMonitors + 1);
    const before = onSentinels.queried;
    await everywhere('sentinel', 'CLIENT', 'KILL', 'USER', 'watcher');
    await eventually(() => expect(onSentinels.queried).toBeGreaterThan(before));
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
    );
  });

  it('can switch to another user when the previous one is disabled', async () => {
    await using resolver = fastResolver(options());
    await resolver.master(within(20_000));
    await everywhere('sentinel', 'ACL', 'SETUSER', 'watcher-2', ...aclRulesOf('sentinel'));
    await everywhere('node', 'ACL', 'SETUSER', 'app-2', ...aclRulesOf('node'));
    const before = [onSentinels.current, onNodes.current] as const;
    onSentinels.current = { username: 'watcher-2', password: 'secret' };
    onNodes.current = { username: 'app-2', password: 'secret' };
    try {
      const { events } = new Recorder(resolver);
      await everywhere('sentinel', 'ACL', 'SETUSER', 'watcher', 'off');
      await everywhere('node', 'ACL', 'SETUSER', 'app', 'off');
      await dropAll();
      await eventually(() =>
        expect(events.sentinel.filter(({ state }) => state === 'connected')).toHaveLength(3),
      );
      const socket = await resolver.connect(within(20_000));
      expect(await sendCommand(socket, 'ROLE')).toContain('master');
      socket.destroy();
      expect(events.error.filter(({ code }) => code === 'AUTH_REFUSED')).toEqual([]);
    } finally {
      await everywhere('sentinel', 'ACL', 'SETUSER', 'watcher', 'on');
      await everywhere('node', 'ACL', 'SETUSER', 'app', 'on');
      [onSentinels.current, onNodes.current] = before;
    }
  });

  it('that are rejected produce an error that names the provider, and are fetched again', async () => {
    const vault = new Vault({ username: 'watcher', password: 'out-of-date' });
    await using resolver = fastResolver({ ...options(), sentinel: { credentials: vault.ask } });
    await expect(resolver.master(within(20_000))).rejects.toMatchObject({
      code: 'AUTH_REFUSED',
      message: expect.stringMatching(
        /^Sentinel \S+ rejected the connection: WRONGPASS. Check the credentials that `sentinel.credentials\(\)` returns\.$/,
      ) as string,
    });
    vault.current = onSentinels.current;
    await eventually(() => expect(resolver.topology.verified).toBe(true));
  });

  it('also work for a shared sentinel set', async () => {
    onSentinels.queried = 0;
    await using set = createSentinelSet({
      sentinels: cluster.sentinels,
      sentinel: { credentials: onSentinels.ask },
    });
    await using resolver = resolverForSet(set);
    await resolver.master(within(20_000));
    expect(onSentinels.queried).toBeGreaterThan(0);
  });

  it('can rotate under traffic without lost writes or auth errors', async () => {
    await using resolver = createResolver({ name: cluster.name, ...options() });
    const { events } = new Recorder(resolver);
    await resolver.master(within(20_000));
    const written: string[] = [];
    const stop = new AbortController();
    const traffic = (async () => {
      for (let number = 0; !stop.signal.aborted; number += 1) {
        const socket = await resolver.connect(within(20_000));
        expect(await sendCommand(socket, `SET key-${number} ${number}`)).toBe('+OK');
        socket.destroy();
        written.push(`key-${number}`);
      }
    })();
    const more = async (): Promise<void> => {
      const goal = written.length + 20;
      await eventually(() => expect(written.length).toBeGreaterThan(goal));
    };
    await more();
    // Add the new password on the servers, switch the client to it, then remove the old one.
    await everywhere('sentinel', 'ACL', 'SETUSER', 'watcher', '>second');
    await everywhere('node', 'ACL', 'SETUSER', 'app', '>second');
    onSentinels.current = { username: 'watcher', password: 'second' };
    onNodes.current = { username: 'app', password: 'second' };
    await more();
    await everywhere('sentinel', 'ACL', 'SETUSER', 'watcher', '<first');
    await everywhere('node', 'ACL', 'SETUSER', 'app', '<first');
    await everywhere('sentinel', 'CLIENT', 'KILL', 'USER', 'watcher');
    await more();
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
    );
    const master = await followFailover(cluster, resolver);
    await more();
    stop.abort();
    await traffic;
    const values = await Promise.all(written.map((key) => master.command('GET', key)));
    expect(values).toEqual(written.map((key) => key.slice(4)));
    expect(events.error.filter(({ code }) => code === 'AUTH_REFUSED')).toEqual([]);
  });

  /** With a sentinel set, the sentinel options belong to the set and must be removed here. */
  function resolverForSet(sentinels: ReturnType<typeof createSentinelSet>): ReturnType<typeof fastResolver> {
    const own = { refreshIntervalMs: undefined, pingIntervalMs: undefined, backoff: undefined };
    return fastResolver({ ...options(), ...own, sentinel: undefined, sentinels });
  }
});

describe('a credentials provider', () => {
  const credentials = { username: 'app', password: 'right' };
  const bad: [does: string, provider: () => unknown, says: string][] = [
    [
      'throws',
      () => {
        throw new Error('the vault is sealed');
      },
      'threw: the vault is sealed',
    ],
    ['rejects', () => Promise.reject(new Error('the vault is away')), 'threw: the vault is away'],
    // oxlint-disable-next-line typescript/prefer-promise-reject-errors
    ['rejects with a non-error', () => Promise.reject('a text'), 'threw: a string'],
    ['hangs', () => new Promise(() => {}), 'did not return within 100 ms'],
    ['returns nothing', () => undefined, 'returned undefined; expected { username, password }'],
    ['returns a string', () => 'right', 'returned a string; expected { username, password }'],
    [
      'returns no password',
      () => ({ username: 'app' }),
      'returned undefined as `password`; expected a string',
    ],
    [
      'returns a Buffer as the password',
      () => ({ password: Buffer.from('right') }),
      'returned an object as `password`',
    ],
    [
      'returns a number as the username',
      () => ({ username: 5, password: 'right' }),
      'returned a number as `username`',
    ],
  ];

  describe.each(['sentinel', 'node'] as const)('for a %s', (kind) => {
    it.each(bad)(
      'that %s is reported, and called again until it succeeds',
      async (_, provider, expectedMessage) => {
        await using fakes = await startFakes({ [kind]: credentials });
        let answer = provider;
        await using resolver = fastResolver({
          sentinels: fakes.addresses,
          [kind]: { credentials: () => answer() as Credentials },
          credentialsTimeoutMs: 100,
        });
        await eventually(() =>
          expect(resolver.master(expiredSignal())).rejects.toMatchObject({
            code: 'INVALID_OPTION',
            message: expect.stringContaining(`\`${kind}.credentials()\` ${expectedMessage}`) as string,
          }),
        );
        answer = () => credentials;
        expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
        (await resolver.connect(within(20_000))).destroy();
      },
    );
  });

  it('that fails temporarily does not affect open connections', async () => {
    await using fakes = await startFakes({ sentinel: credentials, node: credentials });
    let sealed = false;
    const provider = (): Credentials => {
      if (sealed) throw new Error('the vault is sealed');
      return credentials;
    };
    await using resolver = fastResolver({
      sentinels: fakes.addresses,
      ...{ sentinel: { credentials: provider }, node: { credentials: provider } },
    });
    const { events } = new Recorder(resolver);
    await resolver.master(within(20_000));
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
    );
    sealed = true;
    at(fakes.sentinels, 0).dropConnections();
    // The first error reports the lost connection. No more events follow until it is restored.
    await eventually(() => expect(events.sentinel.at(-1)).toMatchObject({ state: 'lost' }));
    await eventually(() =>
      expect(resolver.connect(within(300))).rejects.toMatchObject({
        code: 'INVALID_OPTION',
        message: expect.stringContaining('`node.credentials()` threw: the vault is sealed') as string,
      }),
    );
    expect(resolver.topology.sentinels.map(({ state }) => state).toSorted()).toEqual([
      'connected',
      'connected',
      'lost',
    ]);
    sealed = false;
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
    );
    (await resolver.connect(within(20_000))).destroy();
  });

  it('that hangs does not block close()', async () => {
    await using fakes = await startFakes({ sentinel: credentials });
    let queried = 0;
    const resolver = fastResolver({
      sentinels: fakes.addresses,
      sentinel: {
        credentials: () => {
          queried += 1;
          return new Promise(() => {});
        },
      },
    });
    const waiting = resolver.master().catch((error: unknown) => error);
    await eventually(() => expect(queried).toBe(1));
    await resolver.close();
    expect(await waiting).toMatchObject({ code: 'CLOSED' });
    expect(fakes.sentinels.map(({ accepted }) => accepted)).toEqual([0, 0, 0]);
  });

  it('overrides the credentials in a URL', async () => {
    await using fakes = await startFakes({
      sentinel: credentials,
      node: { username: 'app', password: 'for-nodes' },
      sentinels: 1,
    });
    const { host, port } = at(fakes.addresses, 0);
    await using resolver = fastResolver({
      sentinels: `redis+sentinel://app:for-nodes@${host}:${port}/mymaster`,
      sentinel: { credentials: () => credentials },
    });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
  });
});
