import { inspect } from 'node:util';
import { setTimeout as sleep } from 'node:timers/promises';
import { allowWarning } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, startFakeNode, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { clientCredentials, ResolverLease, type ClientCredentialsInput } from '../../src/adapter/index.ts';
import { providerCredentials } from '../../src/auth/client-credentials.ts';
import { withClientDefaults } from '../../src/options/client.ts';
import {
  createResolver,
  formatAddress,
  optionsFromEnv,
  type CredentialsProvider,
  type Resolver,
  type ResolverOptions,
} from '../../src/index.ts';
import { assertNoLeaks, fastResolver, followFailover, startFakes, within } from '../support/index.ts';

assertNoLeaks();

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1 });
});
afterAll(() => cluster.stop());
beforeEach(() => setAppUser('reset', 'on', '>first-secret', '~*', '&*', '+@all'));

async function setAppUser(...rules: string[]): Promise<void> {
  await Promise.all(cluster.nodes.map((node) => node.command('ACL', 'SETUSER', 'app', ...rules)));
}

async function killAppConnections(): Promise<void> {
  await Promise.all(cluster.nodes.map((node) => node.command('CLIENT', 'KILL', 'USER', 'app')));
}

async function countAppConnections(): Promise<number> {
  const list = (await (await cluster.master()).command('CLIENT', 'LIST')) as string;
  return list.split('\n').filter((line) => line.includes(' user=app ')).length;
}

async function whoAmI(resolver: Resolver, attempt?: { timeoutMs?: number }): Promise<string> {
  const socket = await resolver.connect({ ...within(20_000), attempt });
  const reply = new Promise<Buffer>((resolve) => socket.once('data', resolve));
  socket.write('ACL WHOAMI\r\n');
  const [, user = ''] = String(await reply).split('\r\n');
  socket.destroy();
  return user;
}

const deployment = (): ResolverOptions => ({ name: cluster.name, sentinels: cluster.sentinels });
const resolverWith = (credentials: CredentialsProvider, options?: Partial<ResolverOptions>): Resolver =>
  createResolver({ ...deployment(), node: { credentials }, ...options });
const appClient = (): { username: string; password: string } => ({
  username: 'app',
  password: 'first-secret',
});

describe('clientCredentials()', () => {
  it('uses a rotated password for new connections and for the next failover', async () => {
    const client = appClient();
    await using resolver = resolverWith(clientCredentials(() => client));
    expect(await whoAmI(resolver)).toBe('app');
    await setAppUser('>second-secret');
    client.password = 'second-secret';
    await setAppUser('<first-secret');
    await killAppConnections();
    expect(await whoAmI(resolver)).toBe('app');
    await followFailover(cluster, resolver);
    expect(await whoAmI(resolver)).toBe('app');
  });

  it.each(['stays open', 'is closed'])(
    'shares a monitor, which keeps working if the first client does not rotate and %s',
    async (fate) => {
      const [stale, rotating] = [appClient(), appClient()];
      await using first = resolverWith(clientCredentials(() => stale));
      await using second = resolverWith(clientCredentials(() => rotating));
      await Promise.all([first.master(within(20_000)), second.master(within(20_000))]);
      expect(await countAppConnections()).toBe(1);
      if (fate === 'is closed') await first.close();
      rotating.password = 'second-secret';
      await setAppUser('>second-secret', '<first-secret');
      await killAppConnections();
      await eventually(async () => expect(await countAppConnections()).toBe(1));
      expect(await whoAmI(second)).toBe('app');
      // A client never gets a socket that was authenticated with another client's password.
      await expect(whoAmI(first, {})).rejects.toMatchObject({
        code: fate === 'is closed' ? 'CLOSED' : 'AUTH_REFUSED',
      });
    },
  );

  it('uses a rotated sentinel password', async () => {
    await using fakes = await startFakes({ sentinels: 1, sentinel: { password: 'second-secret' } });
    const client = { password: 'first-secret' };
    const names = { username: 'sentinelUsername', password: 'sentinelPassword' };
    const credentials = clientCredentials(() => client, names);
    await using resolver = fastResolver({ sentinels: fakes.addresses, sentinel: { credentials } });
    await expect(resolver.master(within(20_000))).rejects.toThrow('`sentinelPassword` of the client');
    client.password = 'second-secret';
    await eventually(() => expect(resolver.diagnose()).toBeUndefined());
  });

  it.each<[ClientCredentialsInput | undefined, string]>([
    [undefined, 'app'],
    [{ username: null, password: '' }, 'app'],
    [{ username: 'default', password: 'any' }, 'default'],
  ])('falls back to the URL only if the client has no credentials: %o', async (client, user) => {
    allowWarning(/does not require a password/);
    const url = `redis+sentinel://app:first-secret@${cluster.sentinels.map(formatAddress).join()}/${cluster.name}`;
    const lease = new ResolverLease(url, { node: { credentials: clientCredentials(() => client) } });
    await using resolver = lease.acquire({});
    expect(await whoAmI(resolver)).toBe(user);
  });
});

describe('providerCredentials()', () => {
  it('calls the provider as a method', async () => {
    const provider = {
      token: 'first-secret',
      credentials() {
        return Promise.resolve({ username: 'app', password: this.token });
      },
    };
    await using resolver = resolverWith(providerCredentials(provider, 'credentialsProvider'));
    expect(await whoAmI(resolver)).toBe('app');
  });

  it('accepts a result without a password', async () => {
    await using resolver = resolverWith(
      providerCredentials({ credentials: () => ({}) }, 'credentialsProvider'),
    );
    expect(await whoAmI(resolver)).toBe('default');
  });

  it('waits for a provider that is slower than the credentials and connect timeouts', async () => {
    const credentials = providerCredentials(
      { credentials: () => sleep(2500, appClient()) },
      'credentialsProvider',
    );
    await using resolver = resolverWith(credentials, { credentialsTimeoutMs: 50 });
    expect(await whoAmI(resolver, { timeoutMs: 2000 })).toBe('app');
  });

  it('reports a failing provider under its own option name, as a transient error', async () => {
    const provider = { credentials: () => Promise.reject(new Error('the vault is sealed')) };
    await using resolver = resolverWith(providerCredentials(provider, 'credentialsProvider'));
    await expect(whoAmI(resolver, {})).rejects.toMatchObject({
      message: '`credentialsProvider.credentials()` threw: the vault is sealed',
      permanent: false,
    });
  });
});

describe('a rejected password', () => {
  const wrong = { username: 'app', password: 'wrong-secret' };
  const hosts = (): string => cluster.sentinels.map(formatAddress).join();

  it.each<[string, () => Resolver]>([
    ['`node.username` and `node.password`', () => createResolver({ ...deployment(), node: wrong })],
    ['`username` and `password` of the client', () => resolverWith(clientCredentials(() => wrong))],
    [
      'the credentials that `credentialsProvider.credentials()` returns',
      () => resolverWith(providerCredentials({ credentials: () => wrong }, 'credentialsProvider')),
    ],
    [
      'the username and password in the URL',
      () => createResolver(`redis+sentinel://app:wrong-secret@${hosts()}/${cluster.name}`),
    ],
    [
      'REDIS_USERNAME and REDIS_PASSWORD',
      () => {
        const env = { REDIS_SENTINELS: hosts(), REDIS_USERNAME: 'app', REDIS_PASSWORD: 'wrong-secret' };
        return createResolver(withClientDefaults({ ...optionsFromEnv(env), name: cluster.name }, {}));
      },
    ],
  ])('points to %s, and is not shown', async (origin, create) => {
    await using resolver = create();
    const error = await resolver.master(within(20_000)).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({
      code: 'AUTH_REFUSED',
      permanent: true,
      message: expect.stringContaining(`WRONGPASS. Check ${origin}.`) as string,
    });
    expect(resolver.diagnose()).toMatchObject({ code: 'AUTH_REFUSED' });
    expect(inspect([error, resolver], { depth: 10, showHidden: true })).not.toContain('wrong-secret');
  });
});

it('the error for a missing password names the options that can hold it', async () => {
  await using node = await startFakeNode({ password: 'secret' });
  const credentials = clientCredentials(() => ({}));
  await using resolver = createResolver({ nodes: [formatAddress(node)], node: { credentials } });
  await expect(resolver.master(within(20_000))).rejects.toThrow(
    'NOAUTH. Check `username` and `password` of the client: no password is set.',
  );
});

describe('withClientDefaults()', () => {
  it.each([
    [undefined, { password: 'client', tls: true }],
    [{ tls: { servername: 'a' } }, { password: 'client', tls: { servername: 'a' } }],
    [{ password: 'own' }, { password: 'own', tls: true }],
  ])('fills the gaps of node: %o', (node, expected) => {
    const merged = withClientDefaults({ sentinels: 's1', node }, { password: 'client', tls: true });
    expect(merged).toEqual({ sentinels: 's1', node: expected });
  });

  it("refuses a client's TLS if `node.tls` is false", () => {
    expect(() => withClientDefaults({ sentinels: 's1', node: { tls: false } }, { tls: true })).toThrow(
      '`node.tls` is false',
    );
  });
});
