import dns from 'node:dns';
import { setMaxListeners } from 'node:events';
import { createResolver, formatAddress, type NodeAddress } from '@switchmaster/core';
import { createServers } from '@switchmaster/core/internal/cli';
import { loopback, requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { eventually, type FakeSentinel, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { requestFailover } from '../src/commands/drill/failover.ts';
import { openTarget } from '../src/commands/drill/target.ts';
import { GuardLog } from '../src/commands/guard/log.ts';
import { SettingsPoller } from '../src/commands/guard/poller.ts';
import { Subscriptions } from '../src/commands/watch/subscriptions.ts';
import type { ConnectionOptions } from '../src/servers/connection-options.ts';
import { openDeployment } from '../src/servers/deployment.ts';
import { KnownBalancers } from '../src/servers/sentinels/balancers.ts';
import { countedSentinels } from '../src/snapshot/snapshot.ts';
import { createOutput } from '../src/terminal/output.ts';
import { aContext } from './program.ts';
import { type Balancer, startBalancer } from './balancer.ts';
import { assertNoLeaks, longTimeoutFlag, longTimeouts, optionsFor, takeSnapshot } from './doctor-support.ts';
import { cli } from './switchover-support.ts';

assertNoLeaks();

const { signal } = new AbortController();
setMaxListeners(0, signal);

let sentinels: [FakeSentinel, FakeSentinel, FakeSentinel];
let balancer: Balancer;
let started: AsyncDisposable[];

beforeEach(async () => {
  const master = await startFakeNode();
  const replica = await startFakeNode({ role: 'replica', master });
  const start = (): Promise<FakeSentinel> =>
    startFakeSentinel({ host: loopback, master, replicas: [replica], quorum: 2 });
  sentinels = [await start(), await start(), await start()];
  for (const one of sentinels) one.others = sentinels.filter((other) => other !== one);
  balancer = await startBalancer(sentinels);
  started = [balancer, ...sentinels, replica, master];
});
afterEach(async () => {
  for (const one of started) await one[Symbol.asyncDispose]();
});

const through = (...addresses: NodeAddress[]): ConnectionOptions =>
  optionsFor({ name: 'mymaster', sentinels: addresses }, longTimeouts);
const flags = (): string[] => [
  '--sentinel',
  formatAddress(balancer),
  '--name',
  'mymaster',
  '--json',
  longTimeoutFlag,
];

/** Makes the others report another address for the first sentinel. By default, nothing listens there. */
function announceFirstAt({ host, port }: NodeAddress = { host: loopback, port: 1 }): void {
  const [{ id }, second, third] = sentinels;
  second.others = [{ id, host, port }, third];
  third.others = [{ id, host, port }, second];
}

/** Resolves `sentinel.test` to these IP addresses, or fails if there are none. Returns the number of its lookups. */
function resolveTo(...ips: string[]): () => number {
  const lookup = (
    host: string,
    _: unknown,
    done: (error: Error | null, found: dns.LookupAddress[]) => void,
  ): void => {
    const found = (host === 'sentinel.test' ? ips : [host]).map((address) => ({ address, family: 4 }));
    done(found.length > 0 ? null : new Error('ENOTFOUND'), found);
  };
  const spy = vi.spyOn(dns, 'lookup').mockImplementation(lookup as never);
  onTestFinished(() => spy.mockRestore());
  return () => spy.mock.calls.filter(([host]) => host === 'sentinel.test').length;
}
/** Two sentinels of another deployment with the same master name. The first replies late, so the resolver rejects it. */
async function startForeign(): Promise<[FakeSentinel, FakeSentinel]> {
  const master = await startFakeNode();
  const peer = await startFakeSentinel({ master });
  const listed = await startFakeSentinel({ master, others: [peer] });
  started.push(listed, peer, master);
  listed.hang();
  const isQueried = ({ received }: FakeSentinel): boolean =>
    received.some(({ args }) => args[1] === 'SENTINELS');
  void eventually(() => sentinels.every(isQueried)).then(() => listed.resume());
  return [listed, peer];
}

function routeToFailedSentinel(): void {
  sentinels[2].reply('*', 'not RESP\r\n');
  balancer.route(2);
}

const named = (): NodeAddress => ({ host: 'sentinel.test', port: sentinels[0].port });

describe('the address of a sentinel', () => {
  async function addressesOfFirst(options: ConnectionOptions): Promise<string[]> {
    using deployment = await openDeployment(options, signal);
    const listed = deployment.sentinels.filter(({ id }) => id === sentinels[0].id);
    return listed.map(({ address }) => formatAddress(address));
  }

  it('is the announced one behind a load balancer', async () => {
    expect(await addressesOfFirst(through(balancer))).toEqual([formatAddress(sentinels[0])]);
  });

  it('is the announced one if a load balancer is listed with all sentinels', async () => {
    expect(await addressesOfFirst(through(balancer, ...sentinels))).toEqual([formatAddress(sentinels[0])]);
  });

  it('is the announced one behind a name that resolves to several sentinels', async (context) => {
    requireLoopbacks(context);
    const [first] = sentinels;
    await using other = await startFakeSentinel({
      host: loopback.replace(/1$/, '2'),
      port: first.port,
      master: first.master,
    });
    first.others = [...first.others, other];
    resolveTo(first.host, other.host);
    expect(await addressesOfFirst(through(named()))).toEqual([formatAddress(first)]);
  });

  it("does not depend on another master's sentinels", async (context) => {
    requireLoopbacks(context);
    const [first] = sentinels;
    const { port, master } = first;
    await using other = await startFakeSentinel({ host: loopback.replace(/1$/, '2'), port, master });
    resolveTo(first.host, other.host);
    const shared = new KnownBalancers();
    const isBypassed = async (): Promise<boolean> => {
      const balancers = new KnownBalancers(shared);
      (await openDeployment(through(named()), signal, { balancers }))[Symbol.dispose]();
      return balancers.sentinels.length > 0;
    };
    expect(await isBypassed()).toBe(false);
    first.others = [...first.others, other];
    expect(await isBypassed()).toBe(true);
  });

  it('stays the configured one if that always leads to the same sentinel', async () => {
    balancer.route(0);
    expect(await addressesOfFirst(through(balancer))).toEqual([formatAddress(balancer)]);
  });

  it('stays the configured one if the announced one leads to another sentinel', async () => {
    announceFirstAt(sentinels[1]);
    expect(await addressesOfFirst(through(balancer))).toEqual([formatAddress(balancer)]);
  });

  it('is not probed if the sentinels are listed one by one', async () => {
    balancer.route(0);
    expect(await addressesOfFirst(through(balancer, ...sentinels.slice(1)))).toEqual([
      formatAddress(balancer),
    ]);
    expect(sentinels[0].accepted).toBe(1);
  });

  it('is probed once by a command that opens several deployments', async () => {
    balancer.route(0);
    const balancers = new KnownBalancers();
    (await openDeployment(through(balancer), signal, { balancers }))[Symbol.dispose]();
    const before = sentinels[0].accepted;
    (await openDeployment(through(balancer), signal, { balancers }))[Symbol.dispose]();
    // One connection to the configured address, and one to the announced one.
    expect(sentinels[0].accepted).toBe(before + 2);
  });

  it.each(['watch --once', 'watch'])('is probed once for all masters by %s', async (command) => {
    const names = ['mymaster', 'second', 'third', 'fourth'];
    for (const one of sentinels)
      for (const name of names.slice(1)) one.monitor(name, { master: one.master, others: one.others });
    const firstRequests: string[] = [];
    balancer.routeBy((request) => {
      firstRequests.push(request);
      return 0;
    });
    const interrupt = new AbortController();
    const onOutput = (text: string): void => {
      const headlines = text.split('\n').filter((line) => line.includes('"headline"'));
      if (names.every((name) => headlines.some((line) => line.includes(`"${name}"`)))) interrupt.abort();
    };
    const args = [...command.split(' '), '--sentinel', formatAddress(balancer), '--json', longTimeoutFlag];
    await cli(args, { signal: interrupt.signal, onOutput });
    // Only a probe starts with `SENTINEL MYID` and no other command.
    expect(firstRequests.filter((request) => request.endsWith('MYID\r\n'))).toHaveLength(10);
  });

  it('is dialed once if it is announced but unusable', async () => {
    await using full = await startFakeSentinel();
    full.reply('ping', '-ERR max number of clients reached\r\n');
    announceFirstAt(full);
    const snapshot = await takeSnapshot(through(balancer));
    expect(snapshot.sentinels[0]?.announcedFailure?.reason).toBe('full');
    expect(full.accepted).toBe(1);
  });
});

describe('a new connection to a sentinel', () => {
  /** The ID of the sentinel that a connection reaches after `change`. */
  async function reconnectAfter(change: () => void): Promise<unknown> {
    using deployment = await openDeployment(through(balancer), signal);
    change();
    using connection = await deployment.servers.connect('sentinel', balancer);
    return await connection.request('SENTINEL', 'MYID');
  }

  it('uses the announced address if that has reached the same process', async () => {
    balancer.route(0);
    expect(await reconnectAfter(routeToFailedSentinel)).toBe(sentinels[0].id);
  });

  it.each([
    ['is unreachable', () => announceFirstAt()],
    ['leads to another sentinel', () => announceFirstAt(sentinels[1])],
  ])('retries the load balancer if the announced address %s', async (_, announce) => {
    announce();
    balancer.route(0);
    expect(await reconnectAfter(() => balancer.route(1, 2, 1, 0))).toBe(sentinels[0].id);
  });

  it('fails if no address leads to that sentinel', async () => {
    announceFirstAt();
    await expect(reconnectAfter(() => balancer.route(1))).rejects.toThrow('now leads to another sentinel');
    await eventually(() => expect(sentinels[1].connections).toBe(0));
  });

  it('accepts a new ID at a direct address', async () => {
    balancer.route(0);
    expect(await reconnectAfter(() => sentinels[0].reply('sentinel myid', '+new\r\n'))).toBe('new');
  });

  it('does not accept a new ID behind a load balancer', async () => {
    announceFirstAt();
    const restartSecond = (): void => {
      sentinels[1].reply('sentinel myid', '+new\r\n');
      balancer.route(1);
    };
    await expect(reconnectAfter(restartSecond)).rejects.toThrow('now leads to another sentinel');
  });

  it.each([
    ['at the announced address', (): NodeAddress => sentinels[0], undefined],
    ['if SENTINEL MYID is denied', (): NodeAddress => balancer, '-NOPERM no permissions\r\n'],
    ['if SENTINEL MYID is unknown', (): NodeAddress => balancer, '-ERR Unknown sentinel subcommand\r\n'],
  ])('is not checked %s', async (_, address, reply) => {
    balancer.route(0);
    sentinels[0].reply('sentinel myid', reply);
    using deployment = await openDeployment(through(address()), signal);
    const before = sentinels[0].received.length;
    (await deployment.servers.connect('sentinel', address())).close();
    expect(sentinels[0].received.slice(before).map(({ text }) => text)).not.toContain('SENTINEL MYID');
  });
});

describe('pause --wait, if the load balancer routes to a failed sentinel in the end,', () => {
  function interruptAfter(change: () => void): ReturnType<typeof cli> {
    for (const one of sentinels) one.reply('sentinel set', '+OK\r\n');
    const interrupt = new AbortController();
    const onOutput = (): void => {
      routeToFailedSentinel();
      change();
      interrupt.abort();
    };
    return cli(['pause', '--wait', ...flags()], { signal: interrupt.signal, onOutput });
  }

  it('resumes at the addresses that it has found before', async () => {
    expect((await interruptAfter(() => {})).stdout).toContain('"verdict":"resumed"');
  });

  it('says that the pause lasts if one of those has another sentinel', async () => {
    const { stderr } = await interruptAfter(() => sentinels[0].reply('sentinel myid', '+other\r\n'));
    expect(stderr).toContain('Still paused');
  });
});

describe('the guard', () => {
  /** Pauses `paused`, and returns the log of a guard until the pause has expired. */
  async function expire(
    options: ConnectionOptions,
    paused: readonly FakeSentinel[],
    lost = 0,
  ): Promise<string> {
    for (const one of paused) {
      one.group('mymaster').fields = { 'down-after-milliseconds': 600_500 };
      one.reply('sentinel set', '+OK\r\n');
    }
    await using resolver = createResolver(options);
    resolver.on('error', () => {});
    await resolver.master();
    const { context, written } = aContext();
    using poller = new SettingsPoller(
      createServers(options),
      resolver,
      new GuardLog(resolver, createOutput(context, {})),
      false,
    );
    for (const now of [0, 600_000]) {
      await eventually(() =>
        expect(resolver.topology.sentinels.filter(({ state }) => state === 'lost')).toHaveLength(lost),
      );
      await poller.poll(now);
    }
    return written.stdout;
  }

  it('says if it has not ended a pause on every sentinel', async () => {
    for (const one of sentinels) one.reply('sentinel sentinels', '-NOPERM no permissions\r\n');
    balancer.route(0);
    expect(await expire(through(balancer), sentinels)).toContain('at 1 of 3 sentinels');
  });

  it('does not end the pause of another deployment', async () => {
    const foreign = await startForeign();
    expect(await expire(through(...sentinels, foreign[0]), foreign, 1)).not.toContain('expired');
  });
});

describe('a stopped sentinel', () => {
  it('is listed once, under the host name that resolves to its announced address', async () => {
    await sentinels[0].refuse();
    resolveTo(loopback);
    const snapshot = await takeSnapshot(through(named(), ...sentinels.slice(1)));
    expect(snapshot.sentinels).toMatchObject([
      { address: named(), id: sentinels[0].id, announcedFailure: undefined },
      {},
      {},
    ]);
  });

  it('counts once if its name no longer resolves, which is tried once', async () => {
    await sentinels[0].refuse();
    const lookups = resolveTo();
    expect(countedSentinels(await takeSnapshot(through(named(), ...sentinels.slice(1))))).toHaveLength(3);
    expect(lookups()).toBe(1);
  });

  it('counts as a further sentinel if all that the others know are running', async () => {
    resolveTo();
    expect(countedSentinels(await takeSnapshot(through(named(), ...sentinels)))).toHaveLength(4);
  });
});

describe('the doctor behind a load balancer', () => {
  async function advice(): Promise<unknown> {
    sentinels[0].group('mymaster').quorum = 1;
    const { stdout } = await cli(['doctor', '--rule', 'sentinel-settings', ...flags()]);
    return (JSON.parse(stdout) as { findings: unknown[] }).findings;
  }

  it("prints commands for the sentinel's own address", async () => {
    expect(await advice()).toMatchObject([{ commands: [{ at: formatAddress(sentinels[0]) }] }]);
  });

  it('prints no command that could reach another sentinel', async () => {
    announceFirstAt();
    expect(await advice()).toMatchObject([
      { commands: [], todo: expect.stringContaining('leads to several sentinels') as string },
    ]);
  });
});

describe('a drill behind a load balancer', () => {
  /** The resolver reaches the first sentinel, and later connections take `route`. Returns the dialed addresses. */
  async function request(...route: number[]): Promise<string[]> {
    const options = through(balancer);
    await using target = await openTarget(options, createServers(options), {
      connectionName: 'drill',
      pauseMs: 1,
    });
    await eventually(() => target.resolver.topology.sentinels.every(({ state }) => state !== 'connecting'));
    balancer.route(...route);
    const connect = vi.spyOn(target.servers, 'connect');
    await requestFailover({ target, timeoutMs: 0, signal, log() {} });
    return connect.mock.calls.map(([, address]) => formatAddress(address));
  }

  it('notices a failover of the sentinel that its resolver has reached', async () => {
    sentinels[0].group('mymaster').fields = { flags: 'master,failover_in_progress' };
    await expect(request(2)).rejects.toThrow('already running a failover');
  });

  it('does not dial a sentinel that its resolver has lost', async () => {
    await sentinels[2].refuse();
    expect(await request(0)).not.toContain(formatAddress(sentinels[2]));
  });

  it('requests the failover from a sentinel that it has checked', async () => {
    announceFirstAt();
    await request(1, 0);
    expect(sentinels.map(({ received }) => received.some(({ args }) => args[1] === 'FAILOVER'))).toEqual([
      false,
      true,
      false,
    ]);
  });
});

it('pause --wait still polls the load balancer after all announced addresses are gone', async () => {
  const announced = await Promise.all(sentinels.map((one) => startBalancer([one])));
  for (const one of sentinels) {
    one.others = announced
      .map(({ host, port }, i) => ({ host, port, id: sentinels[i]?.id }))
      .filter(({ id }) => id !== one.id);
    // The fakes do not store the pause, so the first reply to a poll ends the wait.
    one.reply('sentinel set', '+OK\r\n');
  }
  let stopping: Promise<unknown> | undefined;
  const onOutput = (): void => {
    stopping ??= Promise.all(announced.map((one) => one[Symbol.asyncDispose]()));
    for (const one of sentinels) one.others = sentinels.filter((other) => other !== one);
  };
  const { stdout } = await cli(['pause', '--wait', ...flags()], { onOutput });
  await stopping;
  expect(stdout).toContain('"verdict":"resumed"');
});

it('watch prints the events of sentinels that share an ID', async () => {
  const closing = new AbortController();
  onTestFinished(() => closing.abort());
  const emit = vi.fn<(event: unknown) => void>();
  for (const one of sentinels) {
    one.reply('sentinel myid', '+copied\r\n');
    one.reply('info', `+run_id:${one.id}\r\n`);
  }
  new Subscriptions(createServers(through(balancer)), emit, closing.signal).setResolved(sentinels);
  await eventually(() => sentinels.every((one) => one.publish('+sdown', 'before') === 1));
  for (const one of [...sentinels, ...sentinels]) {
    one.publish('+sdown', one.id);
    await eventually(() => expect(emit).toHaveBeenCalledWith(expect.objectContaining({ payload: one.id })));
    emit.mockClear();
  }
});

it('watch names a sentinel with two subscriptions as its health check does', async () => {
  const [first] = sentinels;
  const closing = new AbortController();
  onTestFinished(() => closing.abort());
  const emit = vi.fn<(event: unknown) => void>();
  const subscriptions = new Subscriptions(createServers(through(balancer)), emit, closing.signal);
  const awaitSubscribers = (count: number): Promise<unknown> =>
    eventually(() => expect(first.publish('+sdown', 'before')).toBe(count));
  subscriptions.setChecked([{ address: first, announced: first, id: first.id }]);
  await awaitSubscribers(1);
  subscriptions.setResolved([balancer]);
  await awaitSubscribers(2);
  for (const payload of ['first', 'second', 'third']) {
    first.publish('+sdown', payload);
    await eventually(() =>
      expect(emit.mock.lastCall).toMatchObject([{ payload, sentinel: { port: first.port } }]),
    );
  }
});

it.each([
  ['takes turns', () => balancer.rotate(0, 1, 2)],
  ['changes its target', () => balancer.route(0, 2)],
  ['sends one connection elsewhere', () => balancer.route(0, 1, 0)],
])('watch prints the events of each sentinel once behind a load balancer that %s', async (_, route) => {
  route();
  const interrupt = new AbortController();
  let output = '';
  const watching = cli(['watch', ...flags()], {
    signal: interrupt.signal,
    onOutput: (text) => (output = text),
  });
  const publish = (tag: string): void =>
    sentinels.forEach((one, i) => one.publishReplica('+sdown', { host: `${tag}-${i}`, port: 1 }));
  // The resolver does not subscribe to this channel.
  const subscribers = (): number => sentinels.reduce((sum, one) => sum + one.publish('+set', ''), 0);
  const printed = (tag: string): number[] =>
    sentinels.map((_one, i) => output.split('\n').filter((line) => line.includes(`${tag}-${i}`)).length);
  const publishUntilPrinted = (tag: string): Promise<unknown> =>
    eventually(() => {
      publish(tag);
      expect(printed(tag)).not.toContain(0);
    });
  try {
    // The health check adds the fourth subscription, to the sentinel that the resolver has reached.
    await eventually(() => expect(output).toContain('"headline"'));
    await eventually(() => expect(subscribers()).toBe(4));
    await publishUntilPrinted('before');
    publish('counted');
    await publishUntilPrinted('after');
    expect(printed('counted')).toEqual([1, 1, 1]);
  } finally {
    interrupt.abort();
    await watching;
  }
});
