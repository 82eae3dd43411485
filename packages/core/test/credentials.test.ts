import { eventually, startCluster, type Cluster, type Reply } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  createResolver,
  createSentinelSet,
  type Credentials,
  type CredentialsProvider,
  type ResolverOptions,
} from '../src/index.ts';
import { aclRulesOf, userLine } from './permissions.ts';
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
} from './support.ts';

assertNoLeaks();

/** Hands out credentials, and counts how often it was asked. */
class Vault {
  asked = 0;
  current: Credentials;

  constructor(current: Credentials) {
    this.current = current;
  }

  readonly ask: CredentialsProvider = async () => {
    this.asked += 1;
    return await Promise.resolve(this.current);
  };
}

describe('credentials that change, on real servers', () => {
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

  it('are asked for anew at every connection, for sentinels and nodes each', async () => {
    onSentinels.asked = 0;
    onNodes.asked = 0;
    await using resolver = fastResolver(options());
    await resolver.master(within(20_000));
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
    );
    // Connections that began at the same moment shared an answer.
    expect([1, 2, 3]).toContain(onSentinels.asked);
    expect(onNodes.asked).toBe(1);
    (await resolver.connect(within(20_000))).destroy();
    expect(onNodes.asked).toBe(2);
    const before = onSentinels.asked;
    await everywhere('sentinel', 'CLIENT', 'KILL', 'USER', 'watcher');
    await eventually(() => expect(onSentinels.asked).toBeGreaterThan(before));
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
    );
  });

  it('may be those of another user, whose predecessor is deleted', async () => {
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

  it('that are refused say where they came from, and the next ones may be right', async () => {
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

  it('are asked for by a set that is shared, too', async () => {
    onSentinels.asked = 0;
    await using set = createSentinelSet({
      sentinels: cluster.sentinels,
      sentinel: { credentials: onSentinels.ask },
    });
    await using resolver = quickResolverOf(set);
    await resolver.master(within(20_000));
    expect(onSentinels.asked).toBeGreaterThan(0);
  });

  it('rotate while traffic goes on: nothing is lost, and nobody is refused', async () => {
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
    // The servers accept the new password, the client uses it, and then it is the only one.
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

  /** If a resolver has a set, the set's options say how to connect to sentinels. */
  function quickResolverOf(sentinels: ReturnType<typeof createSentinelSet>): ReturnType<typeof fastResolver> {
    const own = { refreshIntervalMs: undefined, pingIntervalMs: undefined, backoff: undefined };
    return fastResolver({ ...options(), ...own, sentinel: undefined, sentinels });
  }
});

describe('a provider', () => {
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
    ['rejects with no error', () => Promise.reject('a text'), 'threw: a string'],
    ['hangs', () => new Promise(() => {}), 'did not return within 100 ms'],
    ['gives nothing', () => undefined, 'returned undefined; expected { username, password }'],
    ['gives a text', () => 'right', 'returned a string; expected { username, password }'],
    ['gives no password', () => ({ username: 'app' }), 'returned undefined as `password`; expected a string'],
    [
      'gives a password in bytes',
      () => ({ password: Buffer.from('right') }),
      'returned an object as `password`',
    ],
    ['gives an odd user', () => ({ username: 5, password: 'right' }), 'returned a number as `username`'],
  ];

  describe.each(['sentinel', 'node'] as const)('of a %s', (kind) => {
    it.each(bad)('that %s is told, and asked again until it is right', async (_, provider, says) => {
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
          message: expect.stringContaining(`\`${kind}.credentials()\` ${says}`) as string,
        }),
      );
      answer = () => credentials;
      expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
      (await resolver.connect(within(20_000))).destroy();
    });
  });

  it('that fails for a while costs nothing that is connected', async () => {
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
    // The first error reports the lost connection. There is no news until it is back.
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

  it('that hangs is left alone when the resolver is closed', async () => {
    await using fakes = await startFakes({ sentinel: credentials });
    let asked = 0;
    const resolver = fastResolver({
      sentinels: fakes.addresses,
      sentinel: {
        credentials: () => {
          asked += 1;
          return new Promise(() => {});
        },
      },
    });
    const waiting = resolver.master().catch((error: unknown) => error);
    await eventually(() => expect(asked).toBe(1));
    await resolver.close();
    expect(await waiting).toMatchObject({ code: 'CLOSED' });
    expect(fakes.sentinels.map(({ accepted }) => accepted)).toEqual([0, 0, 0]);
  });

  it('takes the place of the credentials in a URL', async () => {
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
