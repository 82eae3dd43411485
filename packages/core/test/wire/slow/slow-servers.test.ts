import type { Socket } from 'node:net';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { eventually, selfSignedCertificate, until, type Address } from '@switchmaster/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { RoleConnection } from '../../../src/connection/role-connection.ts';
import {
  addressOf,
  createResolver,
  type Deployment,
  type Resolver,
  type ResolverOptions,
} from '../../../src/index.ts';
import { NodeMonitor, type PollResult } from '../../../src/nodes/node-monitor.ts';
import { parseServerOptions } from '../../../src/options/server.ts';
import { endpointAt } from '../../../src/wire/dial.ts';
import { StallingRelay } from './stalling-relay.ts';
import {
  addressOnly,
  assertNoLeaks,
  at,
  fastIntervals,
  Recorder,
  sendCommand,
  startFakes,
  within,
  type Fakes,
  type FakesOptions,
} from '../../support/index.ts';

/* Everything that reconnects by itself continues a slow TLS handshake. `slow-connections.test.ts` has the rules. */

assertNoLeaks();

const certificate = selfSignedCertificate();
const tls = { ca: certificate.ca };
const connectTimeoutMs = 100;
const ping = '*1\r\n$4\r\nPING';

async function startTlsFakes(options: FakesOptions = {}): Promise<Fakes> {
  const fakes = await startFakes({ host: '127.0.0.1', sentinels: 1, node: { tls: certificate }, ...options });
  onTestFinished(() => fakes[Symbol.asyncDispose]());
  return fakes;
}

function startResolver(options: Partial<ResolverOptions> | { readonly nodes: Address[] }): Resolver {
  const resolver = createResolver({
    ...fastIntervals,
    node: { tls },
    connectTimeoutMs,
    ...options,
  } as Deployment);
  onTestFinished(() => resolver.close());
  return resolver;
}

/** A resolver that reaches `server` through a relay. */
async function through(
  fakes: Fakes,
  server: Address,
  { isStalled, ...options }: Partial<ResolverOptions> & { readonly isStalled?: boolean } = {},
): Promise<{ relay: StallingRelay; resolver: Resolver }> {
  const relay = await StallingRelay.start(server, { isStalled });
  const mapAddress = (address: Address): Address => (address.port === server.port ? relay.address : address);
  return {
    relay,
    resolver: startResolver({ name: 'mymaster', sentinels: fakes.addresses, mapAddress, ...options }),
  };
}

/** Leaves time for the repeated handshakes that must not occur. No event marks their absence. */
async function afterSeveralTimeouts(): Promise<void> {
  await setTimeout(6 * connectTimeoutMs);
}

/** A resolver whose monitor is connected to the master, which then accepts no more connections. */
async function withStalledMaster(fakes: Fakes): ReturnType<typeof through> {
  const { relay, resolver } = await through(fakes, fakes.master, { isStalled: false });
  await resolver.master(within(20_000));
  Object.assign(relay, { isStalled: true, handshakes: 0 });
  return { relay, resolver };
}

describe("a client's connection", () => {
  it('reports each timeout, and needs one handshake', async () => {
    const { relay, resolver } = await withStalledMaster(await startTlsFakes());
    const errors: Error[] = [];
    const connecting = resolver.connect({ ...within(20_000), onRetry: (error) => errors.push(error) });
    await until(() => errors.length >= 3);
    relay.resume();
    const socket = await connecting;
    expect(await sendCommand(socket, ping)).toBe('+PONG');
    socket.destroy();
    expect(at(errors, 2).message).toContain('no TLS handshake within 100 ms');
    expect(relay.handshakes).toBe(1);
  });

  it("needs one handshake although the client's own timeout rejects its attempts", async () => {
    const { relay, resolver } = await withStalledMaster(await startTlsFakes());
    for (let count = 0; count < 3; count++)
      await expect(resolver.connect({ attempt: { timeoutMs: 150 } })).rejects.toThrow('timed out');
    relay.resume();
    (await resolver.connect(within(20_000))).destroy();
    expect(relay.handshakes).toBe(1);
  });

  it('ends its handshake when the client closes', async () => {
    const { relay, resolver } = await withStalledMaster(await startTlsFakes());
    const client = new AbortController();
    const connecting = resolver.connect({ signal: client.signal, onRetry: () => client.abort() });
    await expect(connecting).rejects.toMatchObject({ name: 'AbortError' });
    await until(() => relay.handshakes === 1 && relay.open === 1);
  });

  it('ends its handshake when the master changes', async () => {
    const fakes = await startTlsFakes();
    const { relay, resolver } = await withStalledMaster(fakes);
    await expect(resolver.connect({ attempt: { timeoutMs: 150 } })).rejects.toThrow('timed out');
    await until(() => relay.open === 2);
    fakes.replica.promote();
    fakes.announce(fakes.replica);
    // The monitor's connection remains.
    await eventually(() => expect(relay.open).toBe(1));
  });

  it('is kept if a hold has begun during its slow handshake', async () => {
    const fakes = await startTlsFakes();
    const { relay, resolver } = await withStalledMaster(fakes);
    const { calls } = new Recorder(resolver);
    let retries = 0;
    const connecting = resolver.connect({ ...within(20_000), onRetry: () => retries++ });
    await until(() => retries > 0);
    // The attempt then waits for its first reply, so that the hold does not find it between two attempts.
    fakes.master.hang('ping');
    const before = new Set(fakes.master.received.map(({ connection }) => connection));
    relay.resume();
    await until(() => fakes.master.received.some(({ connection }) => !before.has(connection)));
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await until(() => calls.length > 0);
    fakes.master.resume();
    await afterSeveralTimeouts();
    fakes.abort(at(fakes.sentinels, 0));
    (await connecting).destroy();
    expect(relay.handshakes).toBe(1);
  });

  it('ends its handshake if the master has changed before the first timeout', async () => {
    const fakes = await startTlsFakes();
    const { relay, resolver } = await through(fakes, fakes.master, {
      isStalled: false,
      connectTimeoutMs: 1000,
    });
    await resolver.master(within(20_000));
    relay.isStalled = true;
    const connecting = resolver.connect(within(20_000));
    await until(() => relay.open === 2);
    fakes.replica.promote();
    fakes.announce(fakes.replica);
    (await connecting).destroy();
    await eventually(() => expect(relay.open).toBe(1));
  });

  it('does not wait for the next timeout when the master changes', async () => {
    const fakes = await startTlsFakes();
    const { relay, resolver } = await through(fakes, fakes.master, {
      isStalled: false,
      connectTimeoutMs: 1000,
    });
    await resolver.master(within(20_000));
    relay.isStalled = true;
    let retries = 0;
    const connecting = resolver.connect({ ...within(20_000), onRetry: () => retries++ });
    await until(() => retries === 1 && resolver.topology.verified);
    let retriesAtSwitch: Promise<number> | undefined;
    resolver.on('switch', () => void (retriesAtSwitch = setImmediate().then(() => retries)));
    await afterSeveralTimeouts();
    fakes.replica.promote();
    fakes.announce(fakes.replica);
    (await connecting).destroy();
    expect(await retriesAtSwitch).toBe(retries);
  });

  it('needs one handshake for its anonymous connection, and one for the role check', async () => {
    const fakes = await startTlsFakes({ node: { tls: certificate, password: 'secret' } });
    const node = { tls, password: 'secret' };
    const { relay, resolver } = await through(fakes, fakes.master, { isStalled: false, node });
    await resolver.master(within(20_000));
    Object.assign(relay, { isStalled: true, handshakes: 0 });
    const connecting = resolver.connect({ ...within(20_000), anonymous: true });
    for (const count of [1, 2]) {
      await until(() => relay.handshakes === count);
      await afterSeveralTimeouts();
      relay.resume();
      relay.isStalled = count === 1;
    }
    const socket = await connecting;
    expect(await sendCommand(socket, ping)).toContain('NOAUTH');
    socket.destroy();
    expect(relay.handshakes).toBe(2);
  });

  it('is not anonymous on a socket that has logged in', async () => {
    const fakes = await startTlsFakes({ node: { tls: certificate, password: 'secret' } });
    const { resolver } = await through(fakes, fakes.master, {
      isStalled: false,
      node: { tls, password: 'secret' },
    });
    await resolver.master(within(20_000));
    const client = new AbortController();
    const logins = (): number => fakes.master.received.filter(({ args }) => args[0] === 'AUTH').length;
    fakes.master.hang('auth');
    const attempts = [1, 2].map(() => resolver.connect({ signal: client.signal }));
    await until(() => logins() === 3);
    client.abort(new DOMException('The timeout expired.', 'TimeoutError'));
    await Promise.allSettled(attempts);
    fakes.master.resume();
    const socket = await resolver.connect({ ...within(20_000), anonymous: true });
    expect(await sendCommand(socket, ping)).toContain('NOAUTH');
    socket.destroy();
  });

  it('continues the handshake of a spare connection', async () => {
    const fakes = await startTlsFakes();
    const { relay, resolver } = await through(fakes, fakes.replica, { switchOn: 'promotion' });
    const first = await resolver.connect(within(20_000));
    const leader = at(fakes.sentinels, 0);
    fakes.select(leader, fakes.replica);
    fakes.promote(leader, fakes.replica);
    // One for the monitor, and one spare.
    await until(() => relay.handshakes === 2);
    await afterSeveralTimeouts();
    fakes.announce(fakes.replica);
    relay.resume();
    const second = await resolver.connect(within(20_000));
    for (const socket of [first, second]) socket.destroy();
    expect([addressOf(second), relay.handshakes]).toEqual([addressOnly(fakes.replica), 2]);
  });
});

describe('a client gets the reply to its own first command', () => {
  const giveUp = (client: AbortController): void =>
    client.abort(new DOMException('The timeout expired.', 'TimeoutError'));

  /** Completes a handshake that no attempt is waiting for. The `PING` that follows it stays in flight for a while. */
  async function resumeWithSlowPing(relay: StallingRelay, { master }: Fakes): Promise<void> {
    const known = new Set(master.received.map(({ connection }) => connection));
    master.delay('ping', 500);
    relay.resume();
    await until(() =>
      master.received.some(({ connection, text }) => text === 'PING' && !known.has(connection)),
    );
    master.delay('ping', 0);
  }

  async function firstReply(socket: Socket, { master }: Fakes): Promise<string> {
    master.reply('echo', '+own\r\n');
    return await sendCommand(socket, '*1\r\n$4\r\nECHO').finally(() => socket.destroy());
  }

  it('on an anonymous connection', async () => {
    const fakes = await startTlsFakes({ node: { tls: certificate, password: 'secret' } });
    const node = { tls, password: 'secret' };
    const { relay, resolver } = await through(fakes, fakes.master, { isStalled: false, node });
    await resolver.master(within(20_000));
    Object.assign(relay, { isStalled: true, handshakes: 0 });
    const client = new AbortController();
    const connecting = resolver.connect({ anonymous: true, signal: client.signal });
    await until(() => relay.handshakes === 1);
    relay.resume();
    relay.isStalled = true;
    await until(() => relay.handshakes === 2);
    giveUp(client);
    await expect(connecting).rejects.toThrow('timed out');
    await resumeWithSlowPing(relay, fakes);
    const socket = await resolver.connect({ ...within(20_000), anonymous: true });
    expect(await firstReply(socket, fakes)).toBe('+own');
  });

  it('if the node denies every command of the role check', async () => {
    const fakes = await startTlsFakes();
    for (const command of ['role', 'info', 'hello', 'ping'])
      fakes.master.reply(command, '-NOPERM denied\r\n');
    const { relay, resolver } = await through(fakes, fakes.master, { isStalled: false });
    resolver.on('restricted', () => {});
    (await resolver.connect(within(20_000))).destroy();
    Object.assign(relay, { isStalled: true, handshakes: 0 });
    const client = new AbortController();
    const connecting = resolver.connect({ signal: client.signal });
    await until(() => relay.handshakes === 1);
    giveUp(client);
    await expect(connecting).rejects.toThrow('timed out');
    await resumeWithSlowPing(relay, fakes);
    expect(await firstReply(await resolver.connect(within(20_000)), fakes)).toBe('+own');
  });
});

it('a reader uses the master while its replica is slow, and moves with the same handshake', async () => {
  const fakes = await startTlsFakes();
  const { relay, resolver } = await through(fakes, fakes.replica);
  let target: Address | undefined;
  const reader = new RoleConnection(resolver, { role: 'replica' }, { reconnect: (to) => (target = to) });
  const first = await reader.open();
  expect(reader.address).toEqual(addressOnly(fakes.master));
  // One for the reader, and one for the monitor.
  await until(() => relay.handshakes === 2);
  relay.resume();
  await until(() => target !== undefined);
  reader.close();
  const second = await resolver.connect({ role: 'replica', ...within(20_000) });
  for (const socket of [first, second]) socket.destroy();
  expect([addressOf(second), relay.handshakes]).toEqual([addressOnly(fakes.replica), 2]);
});

describe('the monitor of a node', () => {
  function startMonitor({ address }: StallingRelay, commandTimeoutMs: number): PollResult['role'][] {
    const timeouts = { connectTimeoutMs: 20_000, commandTimeoutMs, credentialsTimeoutMs: 20_000 };
    const server = parseServerOptions('node', undefined, { tls });
    const endpoint = endpointAt(address, 'node', server, { ...timeouts, mapAddress: addressOnly });
    const roles: PollResult['role'][] = [];
    const polling = { rate: 'idle', info: 'none', idleMs: 20 } as const;
    const monitor = new NodeMonitor(
      () => endpoint,
      polling,
      ({ role }) => roles.push(role),
      () => {},
    );
    onTestFinished(() => monitor.close());
    return roles;
  }

  const failures = (roles: PollResult['role'][]): number =>
    roles.filter(({ kind }) => kind === 'unreachable').length;

  it('reports a slow handshake, and continues it', async () => {
    const fakes = await startTlsFakes();
    const { relay, resolver } = await through(fakes, fakes.master);
    const { events } = new Recorder(resolver);
    await until(() => events.error.length > 0);
    await afterSeveralTimeouts();
    relay.resume();
    await resolver.master(within(20_000));
    expect(at(events.error, 0).message).toContain('no TLS handshake within 100 ms');
    expect(relay.handshakes).toBe(1);
  });

  it('does not check whether a connection is dead that has never had a reply', async () => {
    const { master } = await startTlsFakes();
    master.hang('role');
    const relay = await StallingRelay.start(master, { isStalled: false });
    const roles = startMonitor(relay, 100);
    await until(() => failures(roles) >= 3);
    expect(relay.handshakes).toBe(1);
  });

  it('continues on the connection of its check for a dead one', async () => {
    const { master } = await startTlsFakes();
    const relay = await StallingRelay.start(master, { isStalled: false });
    const roles = startMonitor(relay, 600);
    await until(() => roles.at(-1)?.kind === 'master');
    Object.assign(relay, { isStalled: true, handshakes: 0 });
    master.hang('role');
    await until(() => roles.at(-1)?.kind === 'unreachable' && relay.open === 1);
    master.resume();
    relay.resume();
    await until(() => roles.at(-1)?.kind === 'master');
    expect(relay.handshakes).toBeLessThan(2);
  });
});

describe('the link to a sentinel', () => {
  const sentinel = { tls };

  it.each([
    [3, 1],
    [2, 2],
  ] as const)('continues a slow handshake, with RESP%i', async (protocol, connections) => {
    const fakes = await startTlsFakes({ sentinel: { tls: certificate, protocol } });
    const { relay, resolver } = await through(fakes, at(fakes.addresses, 0), { sentinel });
    await until(() => resolver.topology.sentinels[0]?.state === 'lost');
    await afterSeveralTimeouts();
    relay.resume();
    await resolver.master(within(20_000));
    expect(relay.handshakes).toBe(connections);
  });

  it('keeps its first connection while the second is slow, with RESP2', async () => {
    const fakes = await startTlsFakes({ sentinel: { tls: certificate, protocol: 2 } });
    const { relay, resolver } = await through(fakes, at(fakes.addresses, 0), { sentinel });
    await until(() => resolver.topology.sentinels[0]?.state === 'lost' && relay.handshakes === 1);
    await afterSeveralTimeouts();
    relay.resume();
    relay.isStalled = true;
    await until(() => relay.handshakes === 2);
    await afterSeveralTimeouts();
    relay.resume();
    await resolver.master(within(20_000));
    expect(relay.handshakes).toBe(2);
  });

  it('leaves a hung sentinel behind a load balancer', async () => {
    const fakes = await startTlsFakes({ sentinel: { tls: certificate } });
    const relay = await StallingRelay.start(at(fakes.addresses, 0));
    // The probe and the time after it must fit into one attempt.
    const resolver = startResolver({
      name: 'mymaster',
      sentinels: [relay.address],
      sentinel,
      connectTimeoutMs: 500,
    });
    await until(() => relay.handshakes === 1);
    relay.isStalled = false;
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
  });

  it('assumes no load balancer at an address that the other sentinels list', async () => {
    const fakes = await startTlsFakes({ sentinels: 2, sentinel: { tls: certificate } });
    const { relay, resolver } = await through(fakes, at(fakes.addresses, 1), {
      sentinel,
      isStalled: false,
      connectTimeoutMs: 500,
    });
    await resolver.master(within(20_000));
    await until(() => resolver.topology.sentinels.every(({ state }) => state === 'connected'));
    Object.assign(relay, { isStalled: true, onProbe: 'close', handshakes: 0, probes: 0 });
    at(fakes.sentinels, 1).dropConnections();
    await until(() => relay.probes > 0);
    await afterSeveralTimeouts();
    expect(relay.handshakes).toBe(1);
  });
});

describe('without Sentinel', () => {
  it('the polls continue a slow handshake until the resolver closes', async () => {
    const { master } = await startTlsFakes();
    const relay = await StallingRelay.start(master);
    const resolver = startResolver({ nodes: [relay.address], refreshIntervalMs: 20 });
    await until(() => relay.probes >= 3);
    expect(relay.handshakes).toBe(1);
    await resolver.close();
    await until(() => relay.open === 0);
  });

  it('the polls reuse their connection to a master that has been slow', async () => {
    const { master } = await startTlsFakes();
    const relay = await StallingRelay.start(master, { isStalled: false });
    master.delay('role', 2 * connectTimeoutMs);
    const resolver = startResolver({ nodes: [relay.address], refreshIntervalMs: 20 });
    await resolver.master(within(20_000));
    master.delay('role', 0);
    const { handshakes } = relay;
    const polls = (): number => master.received.filter(({ text }) => text === 'PING').length;
    const before = polls();
    await until(() => polls() > before + 3);
    expect(relay.handshakes).toBe(handshakes);
  });

  it('a queue of handshakes drains behind a router that answers every probe', async () => {
    const { master } = await startTlsFakes();
    const relay = await StallingRelay.start(master, { isStalled: false });
    Object.assign(relay, { onProbe: 'close', handshakeMs: 250 });
    // Different timeouts keep the resolvers from sharing their connections.
    const resolvers = [300, 301, 302, 303, 304, 305].map((timeoutMs) =>
      startResolver({ nodes: [relay.address], connectTimeoutMs: timeoutMs, refreshIntervalMs: 600_000 }),
    );
    await Promise.all(resolvers.map((resolver) => resolver.master(within(25_000))));
    // Each needs one for its poll and one for its monitor. On a busy machine, a late probe can cause a replacement.
    expect(relay.handshakes).toBeLessThanOrEqual(4 * resolvers.length);
  });

  it('a hung master is left when its address leads to the next one', async () => {
    const { master } = await startTlsFakes();
    const relay = await StallingRelay.start(master);
    const resolver = startResolver({ nodes: [relay.address], connectTimeoutMs: 500 });
    await until(() => relay.handshakes === 1);
    relay.isStalled = false;
    expect(await resolver.master(within(20_000))).toEqual(relay.address);
  });
});

it("the guard's probes continue a slow handshake", async () => {
  const fakes = await startTlsFakes();
  const guard = { dryRun: true };
  const { relay, resolver } = await through(fakes, fakes.master, { isStalled: false, guard });
  const { events } = new Recorder(resolver);
  await resolver.master(within(20_000));
  Object.assign(relay, { isStalled: true, handshakes: 0 });
  fakes.master.dropConnections();
  await until(() => events.guard.length > 0);
  await afterSeveralTimeouts();
  // One for the monitor, and one for the guard.
  expect(relay.handshakes).toBe(2);
});

it('the guard reuses its connection while a slow master fails one role check after another', async () => {
  const fakes = await startTlsFakes();
  const options = { isStalled: false, guard: { dryRun: true } };
  const { resolver } = await through(fakes, fakes.master, options);
  await resolver.master(within(20_000));
  fakes.master.delay('ping', 2 * connectTimeoutMs);
  fakes.master.reply('role', '-BUSY Redis is busy running a script.\r\n');
  // Only the guard sends `INFO` without a section.
  const checks = (): number[] =>
    fakes.master.received.filter(({ text }) => text === 'INFO').map(({ connection }) => connection);
  await until(() => checks().length >= 3);
  expect(new Set(checks()).size).toBe(1);
});
