import { setTimeout } from 'node:timers/promises';
import { eventually, startFakeNode, startFakeSentinel, until } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import type { RespConnection } from '../../../src/wire/resp-connection.ts';
import {
  certificate,
  handshakeTimesOut,
  newClient,
  ownerOf,
  roleTimesOut,
  short,
  start,
  works,
  type Open,
} from './slow-attempts.ts';
import { StallingRelay } from './stalling-relay.ts';
import { assertNoLeaks } from '../../support/index.ts';

assertNoLeaks();

describe('a slow handshake', () => {
  it('fails each attempt after the timeout, and is not repeated', async () => {
    const { open, relay } = await start({ isStalled: true });
    for (let count = 0; count < 4; count++) await handshakeTimesOut(open);
    relay.resume();
    await works(open);
    expect(relay.handshakes).toBe(1);
  });

  it('serves another user, because it has not logged in', async () => {
    const { open, relay } = await start({ isStalled: true });
    await handshakeTimesOut(open, { credentials: { username: 'first', password: 'secret' } });
    relay.resume();
    await works(open, { credentials: { username: 'second', password: 'secret' } });
    expect(relay.handshakes).toBe(1);
  });

  it('does not serve another host name, which an ingress may route elsewhere', async () => {
    const { open, relay } = await start({ isStalled: true });
    await handshakeTimesOut(open, { hostName: 'other.test' });
    relay.resume();
    await works(open);
    await eventually(() => expect(relay.handshakes).toBe(2));
  });

  it('is given up after the limit', async () => {
    const { open, relay } = await start({ isStalled: true, limitMs: 300 });
    for (let count = 0; count < 9; count++) await handshakeTimesOut(open);
    await until(() => relay.handshakes > 1);
    await eventually(() => expect(relay.open).toBe(0));
  });

  it("does not use up its socket's time", async () => {
    const limitMs = 500;
    const { open, relay } = await start({ isStalled: true, limitMs });
    await handshakeTimesOut(open);
    const opening = open();
    await setTimeout(limitMs + short);
    relay.resume();
    expect((await opening).outlastsTimeout).toBe(true);
  });

  it('ends when its attempt is cancelled, also after the timeout', async () => {
    const { open, relay } = await start({ isStalled: true, limitMs: 600_000 });
    const attempt = new AbortController();
    await handshakeTimesOut(open, {}, attempt.signal);
    await until(() => relay.open === 1);
    attempt.abort();
    await eventually(() => expect(relay.open).toBe(0));
  });

  it("outlasts the caller's own timeout, but not its owner", async () => {
    const { open, relay, closing } = await start({ isStalled: true, limitMs: 600_000 });
    for (let count = 0; count < 3; count++)
      await expect(open({}, AbortSignal.timeout(short))).rejects.toThrow('cancelled');
    await until(() => relay.open === 1);
    expect(relay.handshakes).toBe(1);
    closing.abort();
    await eventually(() => expect(relay.open).toBe(0));
  });
});

describe('a slow first reply', () => {
  it('fails each attempt after the timeout, and causes no handshake and no further command', async () => {
    const { open, relay, node } = await start();
    node.hang('role');
    for (let count = 0; count < 4; count++) await roleTimesOut(open);
    node.resume();
    await works(open);
    expect(relay.handshakes).toBe(1);
    expect(node.received.map(({ text }) => text)).toEqual(['ROLE', 'PING']);
  });

  it('is given up after the limit', async () => {
    const { open, relay, node } = await start({ limitMs: 300 });
    node.hang('role');
    for (let count = 0; count < 9; count++) await roleTimesOut(open);
    await until(() => relay.handshakes > 1);
    await eventually(() => expect(relay.open).toBe(0));
  });

  it('does not pass a socket that may have logged in to an attempt without a password', async () => {
    const { open, relay, node } = await start();
    node.hang('role');
    await roleTimesOut(open, { credentials: { password: 'secret' } });
    node.resume();
    await works(open);
    expect(relay.handshakes).toBe(2);
  });

  it("does not pass a socket that may have logged in to another user's attempt", async () => {
    const { open, relay, node } = await start();
    node.hang('role');
    await roleTimesOut(open, { credentials: { username: 'admin', password: 'secret' } });
    node.resume();
    await works(open, { credentials: { password: 'unused' } });
    expect(relay.handshakes).toBe(2);
  });

  it('causes no probe if the address leads to one server', async () => {
    const { open, relay, node } = await start();
    node.hang('role');
    await roleTimesOut(open, { commandTimeoutMs: 400 });
    expect(relay.probes).toBe(0);
  });

  it('closes a connection without TLS', async () => {
    await using node = await startFakeNode();
    const { open } = ownerOf(await StallingRelay.start(node, { isStalled: false }));
    node.hang('role');
    await roleTimesOut(open, { tls: undefined });
    await roleTimesOut(open, { tls: undefined });
    await eventually(() => expect([node.accepted, node.connections]).toEqual([2, 0]));
  });
});

describe('an established connection', () => {
  it('is closed at a timeout, because it may have been dropped', async () => {
    const { open } = await start();
    expect((await works(open)).outlastsTimeout).toBe(false);
  });

  it('is kept at a timeout if the server has been slow twice in a row', async () => {
    const { open, relay, node } = await start({ isStalled: true });
    await handshakeTimesOut(open);
    await handshakeTimesOut(open);
    node.delay('ping', 600);
    relay.resume();
    (await works(open)).release();
    node.hang('role');
    await roleTimesOut(open);
    node.resume();
    await works(open);
    expect(relay.handshakes).toBe(1);
  });
});

describe('a connection that is dropped is closed at the first timeout', () => {
  it('after its handshake has completed between two attempts', async () => {
    const { open, relay, node } = await start({ isStalled: true });
    await handshakeTimesOut(open);
    await handshakeTimesOut(open);
    relay.resume();
    await until(() => node.received.length > 0);
    await eventually(async () => {
      const connection = await open();
      const { outlastsTimeout } = connection;
      connection.release();
      expect(outlastsTimeout).toBe(false);
    });
    expect(relay.handshakes).toBe(1);
  });

  it('after two stalls with a quick reply between them', async () => {
    const { open, node } = await start();
    // A reply counts as slow after the connect timeout.
    const connection = await eventually(() => works(open, { connectTimeoutMs: 500 }));
    for (const delayMs of [0, 600, 0, 600]) {
      node.delay('ping', delayMs);
      await connection.request('PING');
    }
    expect(connection.outlastsTimeout).toBe(false);
  });
});

describe('a released connection', () => {
  it('is closed if the server is quick', async () => {
    const { open, relay } = await start();
    (await works(open)).release();
    await eventually(() => expect(relay.open).toBe(0));
  });

  it('serves the next attempt if the server has been slow', async () => {
    const { open, relay } = await start({ isStalled: true });
    await handshakeTimesOut(open);
    await handshakeTimesOut(open);
    relay.resume();
    (await works(open)).release();
    await works(open);
    expect(relay.handshakes).toBe(1);
  });

  it('is closed if it has subscribed with RESP2, because it accepts no login', async () => {
    await using sentinel = await startFakeSentinel({ tls: certificate, protocol: 2 });
    const relay = await StallingRelay.start(sentinel);
    const { open } = ownerOf(relay, 600_000);
    await handshakeTimesOut(open);
    await handshakeTimesOut(open);
    relay.resume();
    const connection = await open();
    await connection.subscribe(['+switch-master'], () => {});
    connection.release();
    await eventually(() => expect(relay.open).toBe(0));
  });
});

describe('behind a load balancer', () => {
  const balanced = { mayBeBalanced: () => true };

  it('a slow handshake is kept while new connections get no response either', async () => {
    const { open, relay } = await start({ isStalled: true });
    for (let count = 0; count < 4; count++) await handshakeTimesOut(open, balanced);
    await until(() => relay.probes > 0);
    relay.resume();
    await works(open);
    expect(relay.handshakes).toBe(1);
  });

  it('a handshake with a hung server is given up as soon as the address leads to a healthy one', async () => {
    const { open, relay } = await start({ isStalled: true });
    for (let count = 0; count < 20 && relay.probes === 0; count++) await handshakeTimesOut(open, balanced);
    relay.isStalled = false;
    await works(open, balanced);
    await until(() => relay.open === 1);
    expect(relay.handshakes).toBe(2);
  });

  it('the socket of a caller that has given up serves nobody else once it is ready', async () => {
    const { open, relay } = await start({ isStalled: true, limitMs: 600_000 });
    await expect(open(balanced, AbortSignal.timeout(short))).rejects.toThrow('cancelled');
    await until(() => relay.open === 1);
    relay.resume();
    await until(() => relay.open === 0);
    await works(open, balanced);
    expect(relay.handshakes).toBe(2);
  });

  it('the pending handshake of a caller that has given up serves the next one', async () => {
    const { open, relay } = await start({ isStalled: true });
    for (let count = 0; count < 3; count++)
      await expect(open(balanced, AbortSignal.timeout(short))).rejects.toThrow('cancelled');
    await eventually(() => expect([relay.handshakes, relay.open]).toEqual([1, 1]));
  });

  const patient = { ...balanced, commandTimeoutMs: 800 };

  async function afterSlowHandshake(
    open: Open,
    relay: StallingRelay,
    signal?: AbortSignal,
    retrying?: AbortSignal,
  ): Promise<RespConnection> {
    const { handshakes } = relay;
    relay.isStalled = true;
    const opening = open({ ...patient, retrying }, signal);
    await until(() => relay.handshakes > handshakes);
    await setTimeout(patient.commandTimeoutMs / 2 + short);
    relay.resume();
    return await opening;
  }

  it('a late reply is awaited although a new connection would get a response, as from a router', async () => {
    const { open, relay, node } = await start();
    relay.onProbe = 'close';
    node.hang('role');
    const connection = await afterSlowHandshake(open, relay);
    await expect(connection.request('ROLE')).rejects.toMatchObject({ code: 'TIMED_OUT' });
    node.resume();
    await works(open, balanced);
    expect(relay.handshakes).toBe(1);
  });

  it.each([
    ['that client', true, 1],
    ['no other client, because it may lead to a former master', false, 2],
  ])('the socket that a client has given up serves %s', async (_, isSame, handshakes) => {
    const { open, relay, node } = await start();
    const [caller, client] = [new AbortController(), newClient()];
    node.hang('role');
    const request = (await afterSlowHandshake(open, relay, caller.signal, client)).request('ROLE');
    caller.abort(new DOMException('The timeout expired.', 'TimeoutError'));
    await expect(request).rejects.toMatchObject({ code: 'CLOSED' });
    const next = await open({ ...balanced, retrying: isSame ? client : newClient() });
    node.resume();
    expect([await next.request('PING'), relay.handshakes]).toEqual(['PONG', handshakes]);
  });

  it('a handshake that completes between two attempts of a client serves the second', async () => {
    const { open, relay, node } = await start({ isStalled: true });
    const named = { ...balanced, retrying: newClient() };
    await expect(open(named, AbortSignal.timeout(short))).rejects.toThrow('cancelled');
    await until(() => relay.handshakes === 1);
    relay.resume();
    await until(() => node.received.length > 0);
    await works(open, named);
    expect(relay.handshakes).toBe(1);
  });

  it('the connection that a client has given up is closed when that client stops retrying', async () => {
    const { open, relay, node } = await start({ isStalled: true, limitMs: 600_000 });
    const client = new AbortController();
    await expect(open({ ...balanced, retrying: client.signal }, AbortSignal.timeout(short))).rejects.toThrow(
      'cancelled',
    );
    relay.resume();
    await until(() => node.received.length > 0);
    client.abort();
    await eventually(() => expect([relay.handshakes, relay.open]).toEqual([1, 0]));
  });

  it("a client leaves another one's handshake as soon as a probe gets a response", async () => {
    const { open, relay } = await start({ isStalled: true });
    const caller = new AbortController();
    await handshakeTimesOut(open, balanced, caller.signal);
    caller.abort(new DOMException('The timeout expired.', 'TimeoutError'));
    await until(() => relay.handshakes === 1);
    Object.assign(relay, { isStalled: false, onProbe: 'close' });
    await works(open, balanced);
    expect([relay.handshakes, relay.probes]).toEqual([2, 1]);
  });

  it('a connection that is older than the limit is closed at a timeout', async () => {
    const { open, relay } = await start({ limitMs: 300 });
    const connection = await afterSlowHandshake(open, relay);
    await setTimeout(300 + short);
    expect(connection.outlastsTimeout).toBe(false);
  });

  it('a first reply gets extra time after a long silence, until the address replies again', async () => {
    const { open, node } = await start();
    const quick = { ...balanced, commandTimeoutMs: 200 };
    node.hang('role');
    await roleTimesOut(open, quick);
    await setTimeout(10 * quick.commandTimeoutMs);
    expect((await open(quick)).outlastsTimeout).toBe(true);
    node.resume();
    // On a busy machine, a handshake can count as slow, and the server then does so for 2 s.
    await eventually(
      async () => {
        (await works(open, balanced)).destroy();
        expect((await open(quick)).outlastsTimeout).toBe(false);
      },
      { intervalMs: 2100, timeoutMs: 45_000 },
    );
  });

  it('a quick handshake does not prove that the server behind it is alive', async () => {
    const { open } = await start();
    const connections = [await open(balanced), await open()];
    expect(connections.map(({ outlastsTimeout }) => outlastsTimeout)).toEqual([false, true]);
  });
});
