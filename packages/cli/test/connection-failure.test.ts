// The CLI classifies a failure by the `code`, `reason` and `cause` of core's error, so these tests use real errors.

import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import type { NodeAddress, ServerOptions } from '@switchmaster/core';
import { createServers } from '@switchmaster/core/internal/cli';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { selfSignedCertificate, startFakeNode } from '@switchmaster/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openMember } from '../src/servers/member.ts';
import { toConnectionFailure } from '../src/snapshot/connection-failure.ts';
import { isProcessDown } from '../src/snapshot/master-state.ts';
import { explainAuthCode } from '../src/terminal/auth-codes.ts';
import { assertNoLeaks, longTimeouts } from './doctor-support.ts';

assertNoLeaks();

async function errorAt({ host, port }: NodeAddress, node: ServerOptions = {}): Promise<Error> {
  const servers = createServers({ nodes: [{ host, port }], node, ...longTimeouts });
  const { connection, error } = await openMember(servers, 'node', { host, port });
  connection?.close();
  if (!error) throw new Error('The connection succeeded.');
  return error;
}

describe('a rejected connection', () => {
  it.each([
    ['WRONGPASS invalid username-password pair', 'wrong username or password (WRONGPASS)'],
    ['NOAUTH Authentication required.', 'a password is required (NOAUTH)'],
    ['ERR AUTH failed', 'wrong password (ERR)'],
  ])('is explained for %s', async (reply, message) => {
    await using node = await startFakeNode();
    node.reply('*', `-${reply}\r\n`);
    const error = await errorAt(node, { password: 'secret' });
    expect(toConnectionFailure(error)).toEqual({ reason: 'refused', message });
    expect(explainAuthCode(error.message)).toContain(message);
  });

  it.each([
    ['protected', 'DENIED Redis is running in protected mode'],
    ['full', 'ERR max number of clients reached'],
  ])('has the reason `%s` for %s', async (reason, reply) => {
    await using node = await startFakeNode();
    node.reply('*', `-${reply}\r\n`);
    expect(toConnectionFailure(await errorAt(node, { password: 'secret' })).reason).toBe(reason);
  });

  it('has the reason `certificate` even if the cause does not mention one', async () => {
    const certificate = selfSignedCertificate();
    await using node = await startFakeNode({ tls: certificate });
    const tls = { ca: certificate.ca, checkServerIdentity: () => new Error('not accepted') };
    expect(toConnectionFailure(await errorAt(node, { tls })).reason).toBe('certificate');
  });

  it('has the detail `expired` for an expired certificate', async () => {
    const certificate = selfSignedCertificate({ expired: true });
    await using node = await startFakeNode({ tls: certificate });
    expect(toConnectionFailure(await errorAt(node, { tls: { ca: certificate.ca } })).detail).toBe('expired');
  });

  it('is not taken for an expired certificate because of a host name', async () => {
    const certificate = selfSignedCertificate();
    await using node = await startFakeNode({ tls: certificate });
    const failure = toConnectionFailure(
      await errorAt(node, { tls: { ca: certificate.ca, servername: 'expired.test' } }),
    );
    expect([failure.reason, failure.detail]).toEqual(['certificate', undefined]);
  });
});

describe('a process', () => {
  const isDownAt = async (address: NodeAddress, options?: ServerOptions): Promise<boolean> =>
    isProcessDown({ failure: toConnectionFailure(await errorAt(address, options)) });

  it('is down if its port refuses connections', async () => {
    expect(await isDownAt({ host: '127.0.0.1', port: closedPort })).toBe(true);
  });

  it.each(['end', 'resetAndDestroy'] as const)(
    'is down if a proxy calls %s() on the connection',
    async (close) => {
      await using server = createServer((socket) =>
        socket.on('error', () => {}).once('data', () => socket[close]()),
      );
      await once(server.listen(0, '127.0.0.1'), 'listening');
      expect(await isDownAt({ host: '127.0.0.1', port: (server.address() as AddressInfo).port })).toBe(true);
    },
  );

  it('is down if the socket closes before it connects', async () => {
    await using node = await startFakeNode();
    const destroy = (message: unknown): void =>
      queueMicrotask(() => (message as { socket: Socket }).socket.destroy());
    subscribe('net.client.socket', destroy);
    onTestFinished(() => void unsubscribe('net.client.socket', destroy));
    expect(await isDownAt(node)).toBe(true);
  });

  it('may be running if its name does not resolve', async () => {
    const refused = Object.assign(new Error('queryA ECONNREFUSED'), {
      code: 'ECONNREFUSED',
      syscall: 'queryA',
    });
    const lookup: ServerOptions['lookup'] = (_host, _options, done) => done(refused, []);
    const error = await errorAt({ host: 'node.test', port: 6379 }, { lookup });
    expect(error).toHaveProperty('reason', 'dns');
    expect(isProcessDown({ failure: toConnectionFailure(error) })).toBe(false);
  });

  it('is down if all addresses of its name refuse connections', async () => {
    const addresses = [
      { address: '127.0.0.1', family: 4 },
      { address: '::1', family: 6 },
    ];
    const lookup: ServerOptions['lookup'] = (_host, _options, done) => done(null, addresses);
    expect(await isDownAt({ host: 'node.test', port: closedPort }, { lookup })).toBe(true);
  });
});
