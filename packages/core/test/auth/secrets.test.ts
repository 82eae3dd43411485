import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { inspect } from 'node:util';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { expectWarnings } from '@switchmaster/test-support/warnings';
import { eventually, selfSignedCertificate, startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  createClientFactory,
  createResolver,
  createSentinelSet,
  type Credentials,
  type ResolverOptions,
} from '../../src/index.ts';
import { userLine } from '../support/permissions.ts';
import {
  at,
  assertNoLeaks,
  expiredSignal,
  fastIntervals,
  Recorder,
  startFakes,
  startServer,
  within,
} from '../support/index.ts';

assertNoLeaks();

const secrets = {
  sentinelUser: 'sentinel-user-e5a1',
  sentinelPassword: 'sentinel-password-7c02',
  nodeUser: 'node-user-91bb',
  nodePassword: 'node-password-d4f3',
  passphrase: 'passphrase-58aa',
  // Returned by a `credentials()` function.
  token: 'eyJ-token-0c9d',
  oldToken: 'eyJ-token-b7e2',
};
const sentinel = { username: secrets.sentinelUser, password: secrets.sentinelPassword };
const node = { username: secrets.nodeUser, password: secrets.nodePassword };

/** Formats a value in every common way. */
function printed(value: unknown): string {
  const json =
    JSON.stringify(value, (_, one: unknown) => (typeof one === 'bigint' ? String(one) : one)) ?? '';
  const shown = inspect(value, {
    depth: Infinity,
    showHidden: true,
    maxArrayLength: Infinity,
    maxStringLength: Infinity,
  });
  return `${json}\n${shown}\n${value instanceof Error ? value.stack : String(value)}`;
}

function leaked(values: readonly unknown[]): string[] {
  const text = values.map(printed).join('\n');
  // Searches for each secret in plain, URL-encoded and Base64 form. Its start is enough, because an error
  // quotes only the first bytes of an invalid reply.
  return Object.entries(secrets).flatMap(([name, secret]) =>
    [
      secret.slice(0, 12),
      encodeURIComponent(secret),
      Buffer.from(secret).toString('base64').slice(0, -4),
    ].some((form) => text.includes(form))
      ? [name]
      : [],
  );
}

it('the leak detector finds a planted secret', () => {
  expect(leaked([{ deep: [{ in: new Error(`x ${secrets.nodePassword} y`) }] }])).toEqual(['nodePassword']);
  expect(leaked([new Map([[Symbol('x'), { y: secrets.sentinelUser }]])])).toEqual(['sentinelUser']);
  expect(leaked([`${secrets.nodePassword.slice(0, 15)}...`])).toEqual(['nodePassword']);
});

describe('no secret appears in any event, error or inspected object', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({
      ...{ replicas: 1, sentinels: 1 },
      sentinelUsers: [
        'user default off',
        userLine('sentinel', secrets.sentinelUser, secrets.sentinelPassword),
      ],
      nodeUsers: ['user default off', userLine('node', secrets.nodeUser, secrets.nodePassword)],
    });
  });
  afterAll(() => cluster.stop());

  const cases: Record<string, () => Partial<ResolverOptions>> = {
    'everything is healthy': () => ({ sentinel, node }),
    'sentinels reject the password': () => ({ sentinel: { ...sentinel, username: 'nobody' }, node }),
    'nodes reject the password': () => ({ sentinel, node: { ...node, username: 'nobody' } }),
    'a node is configured as a sentinel': () => ({
      sentinels: cluster.nodes.map(({ host, port }) => ({ host, port })),
      sentinel: node,
      node,
    }),
    'TLS is used on a plain port': () => ({
      sentinel: { ...sentinel, tls: { passphrase: secrets.passphrase } },
      node,
      connectTimeoutMs: 100,
    }),
    'sentinels reject credentials from providers': () => ({
      sentinel: { credentials: () => ({ username: secrets.sentinelUser, password: secrets.token }) },
      node: { credentials: () => Promise.resolve({ password: secrets.token }) },
    }),
    'nodes reject credentials from providers': () => ({
      sentinel: { credentials: () => sentinel },
      node: { credentials: () => ({ username: secrets.nodeUser, password: secrets.oldToken }) },
    }),
    'providers return the wrong type': () => ({
      sentinel: { credentials: () => secrets.token as unknown as Credentials },
      node: { credentials: () => [secrets.token] as unknown as Credentials },
    }),
    'providers return incomplete credentials': () => ({
      sentinel: { credentials: () => ({ username: secrets.token }) },
      node: { credentials: () => ({ username: secrets.oldToken, password: 5 as unknown as string }) },
    }),
    'no server is reachable': () => ({ sentinels: [closedAddress], sentinel, node }),
  };

  it.each(Object.keys(cases))('when %s', async (situation) => {
    const reported: unknown[] = [];
    const onMessage = (message: unknown): void => void reported.push(message);
    subscribe('switchmaster:sentinel', onMessage);
    subscribe('switchmaster:switch', onMessage);
    const options = {
      name: 'mymaster',
      ...fastIntervals,
      sentinels: cluster.sentinels,
      ...cases[situation]?.(),
    };
    await using resolver = createResolver(options);
    const { events } = new Recorder(resolver);
    const clients = createClientFactory(resolver, { create: (address) => address, close: () => {} });
    const results = [
      await resolver.master(within(300)).catch((error: unknown) => error),
      await resolver.connect(within(300)).then(
        (socket) => socket.destroy(),
        (error: unknown) => error,
      ),
      await clients.get(within(300)).catch((error: unknown) => error),
    ].filter((result) => result instanceof Error || (result as { host?: unknown }).host !== undefined);
    await eventually(() => expect(reported).not.toEqual([]));
    unsubscribe('switchmaster:sentinel', onMessage);
    unsubscribe('switchmaster:switch', onMessage);
    const seen = [resolver, resolver.topology, clients, events, reported, ...results];
    expect(leaked(seen)).toEqual([]);
    await clients.close();
  });

  it('when a set is shared or created from a URL', async () => {
    expectWarnings(/ignores the master name/, /does not use the URL's username and password/);
    const { sentinelUser, sentinelPassword } = secrets;
    const hosts = cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join();
    const url = `redis+sentinel://${sentinelUser}:${sentinelPassword}@${hosts}/mymaster`;
    await using set = createSentinelSet({ sentinels: url });
    await using shared = createResolver({ name: 'mymaster', sentinels: set, node });
    await using own = createResolver({ sentinels: url, node });
    await Promise.all([shared.master(within(20_000)), own.master(within(20_000))]);
    expect(leaked([set, set.sentinels, shared, own, shared.topology])).toEqual([]);
  });

  it('when options are rejected', () => {
    const attempt = (options: object): unknown => {
      try {
        return createResolver(options as ResolverOptions);
      } catch (error) {
        return error;
      }
    };
    const errors = [
      attempt({ name: 'mymaster', sentinels: [], sentinel, node }),
      attempt({ name: 'mymaster', sentinels: ['s1'], sentinel: secrets.sentinelPassword }),
      attempt({
        name: 'mymaster',
        sentinels: `http://${secrets.sentinelUser}:${secrets.sentinelPassword}@s1`,
      }),
      attempt({
        name: 'mymaster',
        sentinels: ['s1'],
        node: { ...node, tls: { key: 'x', passphrase: secrets.passphrase } },
      }),
    ];
    expect(errors.every((error) => error instanceof Error)).toBe(true);
    expect(leaked(errors)).toEqual([]);
  });

  it('when rejected options have a secret in an unexpected field', () => {
    const { sentinelUser: user, sentinelPassword: password, token, passphrase } = secrets;
    const wrong: unknown[] = [
      { sentinels: [`http://${user}:${password}@s1:26379`] },
      { url: `${user}:${password}@s1:26379` },
      { sentinels: [{ host: `redis://${user}:${password}@s1`, port: 26379 }] },
      { sentinels: `redis+sentinel://${user}:${password}` },
      { sentinels: `redis+sentinel://${user}:${password}@s1:port/mymaster` },
      { sentinels: `https://${user}:${password}@s1/mymaster` },
      { sentinels: { url: password } },
      { sentinels: ['s1'], sentinel: { username: user, password: [password] } },
      { sentinels: ['s1'], sentinel: { password: { value: password } } },
      { sentinels: ['s1'], sentinel: { password: () => token } },
      { sentinels: ['s1'], sentinel: { credentials: token } },
      { sentinels: ['s1'], sentinel: { credentials: () => ({ password: token }), password } },
      { sentinels: ['s1'], node: { tls: { key: 'x', passphrase: [passphrase] } } },
      { sentinels: ['s1'], node: { tls: { key: 'x', passphrase } } },
    ];
    const errors = wrong.map((options) => {
      try {
        return createResolver({ name: 'mymaster', ...(options as ResolverOptions) });
      } catch (error) {
        return error;
      }
    });
    expect(errors.map((error) => (error as { code?: string }).code)).toEqual(
      Array(wrong.length).fill('INVALID_OPTION'),
    );
    expect(leaked(errors)).toEqual([]);
  });

  it.each<[what: string, answer: (password: string) => string]>([
    ['as an error', (password) => `-ERR you said ${password}\r\n`],
    ['as an error code', (password) => `-${password} is wrong, auth failed\r\n`],
    ['as an ordinary reply', (password) => `*1\r\n-${password} ${password}\r\n`],
    ['as invalid RESP', (password) => `${password}\r\n`],
    ['truncated, as invalid RESP', (password) => `x${password.slice(0, 15)}`],
    ['as an integer', (password) => `:${password}\r\n`],
  ])('when a server echoes the password (%s) in reply to any command', async (_, answer) => {
    for (const command of ['sentinel myid', 'sentinel master', 'sentinel sentinels', 'subscribe', 'role']) {
      await using fakes = await startFakes({
        ...{ sentinels: 1, sentinel: { password: secrets.sentinelPassword } },
        node: { password: secrets.nodePassword },
      });
      at(fakes.sentinels, 0).reply(command, answer(secrets.sentinelPassword));
      fakes.master.reply(command, answer(secrets.nodePassword));
      await using resolver = createResolver({
        ...{ name: 'mymaster', ...fastIntervals, sentinels: fakes.addresses },
        sentinel: { password: secrets.sentinelPassword },
        node: { credentials: () => ({ password: secrets.nodePassword }) },
      });
      const { events } = new Recorder(resolver);
      const { received } = command === 'role' ? fakes.master : at(fakes.sentinels, 0);
      await eventually(() =>
        expect(received.map(({ text }) => text.toLowerCase()).join()).toContain(command),
      );
      const error: unknown = await resolver.master(within(150)).catch((reason: unknown) => reason);
      const seen = [error, events, resolver.topology, resolver];
      expect({ command, leaked: leaked(seen) }).toEqual({ command, leaked: [] });
    }
  });

  it.each(['HELLO', 'AUTH'])('when a server echoes its input (%s)', async (command) => {
    let echoed = '';
    await using echo = await startServer((socket) =>
      socket.on('data', (bytes: Buffer) => {
        const said = String(bytes).replace(/\r\n/g, ' ');
        const known = command !== 'HELLO' && said.includes('HELLO');
        if (!known) echoed += said;
        socket.write(known ? "-ERR unknown command 'HELLO'\r\n" : `-ERR what is ${said}?\r\n`);
      }),
    );
    await using resolver = createResolver({
      name: 'mymaster',
      ...fastIntervals,
      sentinels: [echo],
      sentinel,
      node,
    });
    const { events } = new Recorder(resolver);
    await eventually(() => expect(echoed).toContain(secrets.sentinelPassword));
    const error: unknown = await resolver.master(within(200)).catch((reason: unknown) => reason);
    await eventually(() => expect(events.error.length).toBeGreaterThan(0));
    expect(leaked([error, events, resolver.topology])).toEqual([]);
  });

  it('when certificates and keys are configured', async () => {
    const { key, cert, ca } = selfSignedCertificate();
    const reported: unknown[] = [];
    const onMessage = (message: unknown): void => void reported.push(message);
    subscribe('switchmaster:sentinel', onMessage);
    await using resolver = createResolver({
      name: 'mymaster',
      sentinels: [closedAddress],
      sentinel: { tls: { key, cert, ca } },
    });
    await eventually(() => expect(reported).not.toEqual([]));
    unsubscribe('switchmaster:sentinel', onMessage);
    const error: unknown = await resolver.master(expiredSignal()).catch((reason: unknown) => reason);
    const seen = [resolver, error, resolver.topology, reported].map(printed).join();
    const [, ofKey = ''] = key.split('\n');
    expect(ofKey.length).toBeGreaterThan(20);
    for (const part of ['PRIVATE KEY', ofKey]) expect(seen).not.toContain(part);
  });
});
