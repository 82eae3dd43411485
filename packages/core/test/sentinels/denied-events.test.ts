import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { expectWarnings } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { createResolver, type Resolver, type ResolverOptions } from '../../src/index.ts';
import { assertNoLeaks, Recorder, within } from '../support/index.ts';

assertNoLeaks();

const subcommands = ['get-master-addr-by-name', 'myid', 'master', 'replicas', 'sentinels'];

/** The user is named after the subcommand. Redis 6 cannot deny one, so the others are allowed instead. */
function userWithout(denied: string): string {
  const allowed = subcommands.filter((one) => one !== denied).map((one) => `+sentinel|${one}`);
  return `user ${denied} on >secret allchannels +@all -sentinel ${allowed.join(' ')}`;
}

let cluster: Cluster;
beforeAll(async () => {
  const sentinelUsers = [
    'user app on >secret resetchannels &+switch-master +@all',
    ...subcommands.map(userWithout),
  ];
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000, sentinelUsers });
});
afterAll(() => cluster.stop());

let names = 0;

/** Each deployment is reported once per process, so each test needs its own master name. */
async function newName(): Promise<string> {
  const name = `master-${++names}`;
  const { host, port } = await cluster.master();
  await cluster.sentinelCommand(0, 'SENTINEL', 'MONITOR', name, host, port, 1);
  return name;
}

function resolverOf(name: string, options: Partial<ResolverOptions> = {}): Resolver {
  const sentinel = { username: 'app', password: 'secret' };
  return createResolver({ name, sentinels: cluster.sentinels, sentinel, ...options });
}

async function untilStarted(...resolvers: Resolver[]): Promise<void> {
  for (const resolver of resolvers) await resolver.master(within(20_000));
}

it('subscribes to +switch-master if only that is allowed, also after a reconnect', async () => {
  await using resolver = resolverOf(await newName());
  const { events } = new Recorder(resolver);
  const expectSubscriber = async (): Promise<void> =>
    expect(await cluster.sentinelCommand(0, 'CLIENT', 'LIST')).toMatch(/ sub=1 .* user=app/);
  await eventually(expectSubscriber);
  await cluster.sentinelCommand(0, 'CLIENT', 'KILL', 'USER', 'app');
  await eventually(expectSubscriber);
  expect(events.restricted).toMatchObject([{ command: 'SUBSCRIBE', right: '&+* &-*' }]);
});

// oxlint-disable-next-line vitest/expect-expect -- expectWarnings() asserts
it('warns once per deployment, however many resolvers it has had', async () => {
  const [first, second] = [await newName(), await newName()];
  expectWarnings(new RegExp(`'${first}' can lose writes.*Grant`), new RegExp(`'${second}'`));
  for (let round = 0; round < 2; round++) {
    await using one = resolverOf(first);
    await using another = resolverOf(first, { commandTimeoutMs: 9000 });
    await untilStarted(one, another);
    await using later = resolverOf(second);
    await untilStarted(later);
  }
});

// oxlint-disable-next-line vitest/expect-expect -- expectWarnings() asserts
it.each([
  ['master', [/can lose writes.*\+sentinel\|master/]],
  ['replicas', [/can lose writes.*\+sentinel\|replicas/]],
  ['sentinels', []],
])('warns only if writes can be lost without +sentinel|%s', async (username, warnings) => {
  expectWarnings(...warnings);
  await using resolver = resolverOf(await newName(), { sentinel: { username, password: 'secret' } });
  await untilStarted(resolver);
});

it('does not warn if any resolver has a listener, also one that starts later for another name', async () => {
  expectWarnings();
  const name = await newName();
  await using plain = resolverOf(name);
  await using listened = resolverOf(name);
  listened.on('restricted', () => {});
  await untilStarted(plain, listened);
  await using later = resolverOf(await newName());
  const { events } = new Recorder(later);
  await untilStarted(later);
  expect(events.restricted).toHaveLength(1);
});

it('does not warn if the diagnostics channel has a subscriber', async () => {
  expectWarnings();
  const events: unknown[] = [];
  const record = (event: unknown): void => void events.push(event);
  subscribe('switchmaster:restricted', record);
  onTestFinished(() => void unsubscribe('switchmaster:restricted', record));
  await using resolver = resolverOf(await newName());
  await untilStarted(resolver);
  expect(events).toHaveLength(1);
});
