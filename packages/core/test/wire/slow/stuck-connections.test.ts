import { once } from 'node:events';
import type { LookupFunction } from 'node:net';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { eventually, until, type Address } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { createResolver, type Deployment } from '../../../src/index.ts';
import {
  certificate,
  handshakeTimesOut,
  newClient,
  roleTimesOut,
  short,
  start,
  works,
  type Open,
} from './slow-attempts.ts';
import { StallingRelay } from './stalling-relay.ts';
import { addressOnly, assertNoLeaks, startFakes, within } from '../../support/index.ts';

/* A connection that is kept for a slow server must be replaced if its own path is at fault. */

assertNoLeaks();

const host = '127.0.0.1';
const tls = { ca: certificate.ca };
const balanced = { mayBeBalanced: () => true };
const named = { ...balanced, retrying: newClient() };

describe('the limit counts from the first timeout', () => {
  it('although late replies keep arriving', async () => {
    const { open, relay, node } = await start({ isStalled: true, limitMs: 600 });
    node.delay('role', 3 * short);
    await handshakeTimesOut(open);
    await handshakeTimesOut(open);
    relay.resume();
    for (let count = 0; count < 30 && relay.handshakes === 1; count++) await roleTimesOut(open);
    expect(relay.handshakes).toBe(2);
  });

  it('until a reply arrives in time', async () => {
    const { open, node } = await start();
    node.hang('role');
    await roleTimesOut(open);
    node.resume();
    expect((await works(open)).hasStoppedReplying).toBe(false);
  });
});

describe('the check for a dead connection', () => {
  it.each([
    ['without Sentinel', { isStandalone: true, onProbe: 'forward', changesUser: false }],
    ['if a proxy ignores the probe', { isStandalone: true, onProbe: 'ignore', changesUser: false }],
    ['if the user keeps changing', { isStandalone: false, onProbe: 'forward', changesUser: true }],
  ] as const)("closes the clients' sockets after slow replies, %s", async (_, row) => {
    await using fakes = await startFakes({ host, sentinels: 1, replicas: 0, node: { tls: certificate } });
    const { master } = fakes;
    master.reply('auth', '+OK\r\n');
    const relay = Object.assign(await StallingRelay.start(master, { isStalled: false }), {
      onProbe: row.onProbe,
    });
    const mapAddress = (to: Address): Address => (to.port === master.port ? relay.address : to);
    let users = 0;
    const credentials = () => ({ username: `user${row.changesUser ? users++ : 0}`, password: 'secret' });
    await using resolver = createResolver({
      ...(row.isStandalone
        ? { nodes: [addressOnly(master)] }
        : { name: 'mymaster', sentinels: fakes.addresses }),
      ...{ node: { tls, credentials }, mapAddress, roleIntervalMs: 20, refreshIntervalMs: 600_000 },
      // A reply counts as slow after the connect timeout.
      ...{ connectTimeoutMs: 400, commandTimeoutMs: 1200 },
    } as Deployment);
    const closed = once(await resolver.connect(within(20_000)), 'error', within(20_000));
    const polls = (): number => master.received.filter(({ text }) => text === 'ROLE').length;
    master.delay('role', 450);
    const before = polls();
    await until(() => polls() >= before + 3);
    master.delay('role', 0);
    relay.dropExisting();
    expect(String(await closed)).toContain('Closed a dead connection');
  });

  it('gets a last attempt on a socket that has reached the limit', async () => {
    const { open, relay, node } = await start({ limitMs: 20 * short });
    const monitor = { checksLastAttempt: true };
    node.hang('role');
    await roleTimesOut(open, monitor);
    await roleTimesOut(open, { ...monitor, commandTimeoutMs: 20 * short });
    expect([(await open(monitor)).outlastsTimeout, relay.handshakes]).toEqual([false, 1]);
  });
});

describe('a stuck handshake', () => {
  it('is replaced when an address that was silent responds', async () => {
    const { open, relay } = await start({ isStalled: true });
    for (let count = 0; count < 20 && relay.probes === 0; count++) await handshakeTimesOut(open);
    expect(relay.probes).toBeGreaterThan(0);
    relay.isStalled = false;
    await works(open);
    expect(relay.handshakes).toBe(2);
  });

  it('is replaced if its address leads to another machine before the first probe', async () => {
    const { open, node } = await start({ isStalled: true });
    await handshakeTimesOut(open);
    const { peer } = await works(open, { mapAddress: () => addressOnly(node) });
    expect(peer).toBe(`${node.host} ${node.port}`);
  });

  async function connectsWithin(attempts: number, open: Open, changes = {}): Promise<boolean> {
    for (let count = 0; count < attempts; count++)
      if (await open({ connectTimeoutMs: 300, ...changes }).catch(() => undefined)) return true;
    return false;
  }

  it('is repeated without probes after the limit, because only the probes may reach the healthy server', async () => {
    const { open, relay } = await start({ isStalled: true, limitMs: 900 });
    relay.turns = ['hung', 'healthy'];
    expect(await connectsWithin(25, open)).toBe(true);
  });

  it('is repeated without probes if a name alternates between two machines', async () => {
    const { open, relay, node } = await start({ isStalled: true });
    let turn = 0;
    // Error messages map the address too, so only the connections count as turns.
    const lookup: LookupFunction = (_name, _options, done) => {
      turn += 1;
      done(null, host, 4);
    };
    const mapAddress = (): Address => ({
      host: 'localhost',
      port: turn % 2 ? node.port : relay.address.port,
    });
    expect(await connectsWithin(25, open, { mapAddress, lookup })).toBe(true);
  });

  it('is repeated without probes although a replica has completed a handshake meanwhile', async () => {
    const { open, relay } = await start();
    // The first healthy server stands for the master, whose turn the probe takes.
    relay.turns = ['hung', 'healthy', 'healthy'];
    await connectsWithin(25, open, balanced);
    const { probes } = relay;
    relay.turns = ['hung'];
    await connectsWithin(3, open, balanced);
    expect(relay.probes).toBe(probes);
  });

  /** Lets a handshake time out, and gives the next attempt up after a router has answered its probe. */
  async function probeRouter(open: Open, relay: StallingRelay, changes = {}, waitMs = 400): Promise<void> {
    const caller = new AbortController();
    relay.onProbe = 'close';
    await handshakeTimesOut(open, changes, caller.signal);
    const attempt = open(changes, caller.signal);
    await until(() => relay.probes > 0);
    // No event marks the arrival of the response, or the absence of a second handshake.
    for (let count = 0; count < 10; count++) await setImmediate();
    await setTimeout(waitMs);
    caller.abort(new DOMException('The timeout expired.', 'TimeoutError'));
    await expect(attempt).rejects.toThrow('cancelled');
  }

  it('is not assumed if the first probe gets a response, which may come from a router', async () => {
    const { open, relay } = await start({ isStalled: true });
    await probeRouter(open, relay);
    for (let count = 0; count < 10; count++) await handshakeTimesOut(open);
    expect(relay.handshakes).toBe(1);
  });

  it("is not probed again if its attempt ends just after a router's response", async () => {
    const { open, relay } = await start({ isStalled: true });
    await probeRouter(open, relay, {}, 0);
    for (let count = 0; count < 3; count++) await handshakeTimesOut(open);
    expect(relay.probes).toBe(1);
  });

  it('is replaced more and more rarely if that happens behind a load balancer', async () => {
    const { open, relay } = await start({ isStalled: true });
    await probeRouter(open, relay, named);
    expect(relay.handshakes).toBe(1);
    const startedAt = performance.now();
    while (relay.handshakes < 5) await handshakeTimesOut(open, named);
    // Three handshakes have had about 8, 16 and 32 timeouts or more.
    expect(performance.now() - startedAt).toBeGreaterThan(50 * short);
  });

  it("serves no other client after a router's response, because the address may have moved", async () => {
    const { open, relay } = await start({ isStalled: true });
    await probeRouter(open, relay, named);
    relay.isStalled = false;
    await works(open, { ...balanced, retrying: newClient() });
    expect(relay.handshakes).toBe(2);
  });

  it('is probed again once the address has worked for a timeout', async () => {
    const { open, relay } = await start({ isStalled: true });
    await probeRouter(open, relay, named);
    relay.resume();
    (await works(open, named)).destroy();
    await setTimeout(2 * short);
    relay.isStalled = true;
    for (let count = 0; count < 20 && relay.probes === 1; count++) await handshakeTimesOut(open, balanced);
    expect(relay.probes).toBeGreaterThan(1);
  });
});

it("a quick handshake with a sentinel's proxy gives the first reply no extra time", async () => {
  const { open } = await start();
  expect((await open({ kind: 'sentinel' })).outlastsTimeout).toBe(false);
});

describe('a socket that no attempt can continue on is closed', () => {
  it('if the provider has returned another user', async () => {
    const { open, relay, node } = await start({ limitMs: 600_000 });
    node.hang('role');
    for (const username of ['first', 'second', 'third'])
      await roleTimesOut(open, { credentials: { username, password: 'secret' } });
    await eventually(() => expect([relay.handshakes, relay.open]).toEqual([3, 1]));
  });

  it.each(['before', 'after'])(
    'behind a load balancer, if its caller gives up %s the timeout',
    async (when) => {
      const { open, relay, node } = await start({ isStalled: true, limitMs: 600_000 });
      const caller = new AbortController();
      node.hang();
      await handshakeTimesOut(open, balanced, caller.signal);
      relay.resume();
      const connection = await open(
        { ...balanced, commandTimeoutMs: when === 'after' ? short : 20_000 },
        caller.signal,
      );
      const request = connection.request('ROLE').catch(() => {});
      if (when === 'after') await request;
      caller.abort(new DOMException('The timeout expired.', 'TimeoutError'));
      await eventually(() => expect(relay.open).toBe(0));
    },
  );

  it('behind a load balancer, if its handshake completes after the call has used another node', async () => {
    await using fakes = await startFakes({ host, sentinels: 0, node: { tls: certificate } });
    const { master, replica } = fakes;
    const relay = await StallingRelay.start(replica, { isStalled: false });
    await using resolver = createResolver({
      ...{ nodes: [addressOnly(master), relay.address], node: { tls } },
      ...{
        connectTimeoutMs: 500,
        commandTimeoutMs: 20_000,
        discoveryTimeoutMs: 20_000,
        refreshIntervalMs: 600_000,
      },
    });
    await until(() => resolver.replicas().length === 1 && resolver.topology.verified && relay.open === 0);
    relay.isStalled = true;
    (await resolver.connect({ role: 'replica', ...within(20_000) })).destroy();
    relay.resume();
    await eventually(() => expect(relay.open).toBe(0));
  });
});
