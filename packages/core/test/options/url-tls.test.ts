import { connect, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { eventually, selfSignedCertificate, type Address } from '@switchmaster/testing';
import { afterEach, expect, it, vi } from 'vitest';
import { nodeConnectionOptions } from '../../src/connection/node-options.ts';
import { withClientDefaults } from '../../src/options/client.ts';
import {
  createResolver,
  createSentinelSet,
  formatAddress,
  type Credentials,
  type Resolver,
  type ServerOptions,
} from '../../src/index.ts';
import { sameAddress } from '../../src/address.ts';
import { parseResolverOptions } from '../../src/options/deployment.ts';
import { resolverFromParsed } from '../../src/resolver/resolver.ts';
import type { ParsedSetOptions } from '../../src/sentinels/types.ts';
import {
  assertNoLeaks,
  at,
  expiredSignal,
  fastIntervals,
  fastResolver,
  Recorder,
  startFakes,
  startServer,
  within,
} from '../support/index.ts';

assertNoLeaks();
afterEach(() => void vi.restoreAllMocks());

const certificate = selfSignedCertificate();
const password = 'password-of-the-url';

function relay(from: Socket, { host, port }: Address): void {
  const to = connect(port, host).on('error', () => {});
  from.on('close', () => to.destroy());
  from.pipe(to.on('close', () => from.destroy())).pipe(from);
}

interface Setup extends AsyncDisposable {
  readonly resolver: Resolver;
  /** What the node's port does with a new connection. */
  mode: 'tls' | 'plain' | ((socket: Socket) => void);
  /** All bytes that the node's port has received. */
  wire: string;
}

/** A sentinel with TLS, and a node behind a port that records its input. */
async function start(mode: Setup['mode'], node?: ServerOptions, sharing?: 'set'): Promise<Setup> {
  const fakes = await startFakes({ sentinels: 1, replicas: 0, node: { password } });
  const withTls = { host: '127.0.0.1', tls: certificate };
  const sentinel = await startServer((socket) => relay(socket, at(fakes.addresses, 0)), withTls);
  const secure = await startServer((socket) => relay(socket, fakes.master), withTls);
  const port = await startServer(
    (socket) => {
      socket.on('data', (bytes) => (setup.wire += bytes.toString('latin1')));
      if (typeof setup.mode === 'function') setup.mode(socket);
      else relay(socket, setup.mode === 'tls' ? secure : fakes.master);
    },
    { host: '127.0.0.1' },
  );
  const options = {
    sentinels: `rediss+sentinel://:${password}@${formatAddress(sentinel)}/mymaster`,
    sentinel: { tls: { ca: certificate.ca } },
  };
  const set = sharing && createSentinelSet(options);
  const resolver = (set ? createResolver : fastResolver)({
    ...(set ? { name: 'mymaster', sentinels: set } : options),
    node,
    // A node without TLS never answers a handshake.
    ...(mode === 'plain' && node === undefined && { connectTimeoutMs: 300 }),
    mapAddress: (address) => (sameAddress(address, fakes.master) ? port : address),
  });
  const setup: Setup = {
    ...{ resolver, mode, wire: '' },
    async [Symbol.asyncDispose]() {
      await resolver.close();
      await set?.close();
      for (const one of [port, secure, sentinel, fakes]) await one[Symbol.asyncDispose]();
    },
  };
  return setup;
}

async function usesTls({ resolver }: Setup): Promise<boolean> {
  return (await resolver.connect(within(20_000))).destroy() instanceof TLSSocket;
}

const failure = ({ resolver }: Setup, message: string): Promise<unknown> =>
  eventually(() => expect(resolver.master(expiredSignal())).rejects.toThrow(message));

it('a rediss+sentinel URL uses TLS for the nodes, with the CA of the sentinels', async () => {
  await using setup = await start('tls');
  expect(await usesTls(setup)).toBe(true);
  expect((await nodeConnectionOptions(setup.resolver)).tls).toEqual({ ca: certificate.ca });
  expect(setup.wire).not.toContain(password);
});

it('the rediss+sentinel URL of a shared sentinel set uses TLS for the nodes', async () => {
  vi.spyOn(process, 'emitWarning').mockReturnValue();
  await using setup = await start('tls', { password }, 'set');
  expect(await usesTls(setup)).toBe(true);
  expect(setup.wire).not.toContain(password);
  await using plain = await start('plain', { password, tls: false }, 'set');
  expect(await usesTls(plain)).toBe(false);
});

it('`node.tls: false` allows a node without TLS', async () => {
  await using setup = await start('plain', { tls: false });
  expect(await usesTls(setup)).toBe(false);
  expect((await nodeConnectionOptions(setup.resolver)).tls).toBeUndefined();
});

it('a node that has used TLS is not used without it', async () => {
  await using setup = await start('tls');
  expect(await usesTls(setup)).toBe(true);
  setup.mode = (socket) => socket.once('data', () => socket.end('+PONG\r\n'));
  await expect(setup.resolver.connect({ attempt: {} })).rejects.toThrow('does not use TLS on this port');
  expect(setup.wire).not.toContain(password);
});

it.each<[string, Setup['mode']]>([
  ['ignores the handshake', 'plain'],
  ['replies in plain text', (socket) => socket.on('data', () => socket.write('+PONG\r\n'))],
])('a node that %s gets no password, and the error names `node.tls`', async (_, mode) => {
  await using setup = await start(mode);
  await failure(setup, 'set `node.tls` to false');
  expect(setup.wire).not.toContain(password);
});

it("a client's `tls: false` does not turn off the TLS of the URL", () => {
  const deployment = withClientDefaults('rediss+sentinel://s1/mymaster', { tls: false });
  expect(parseResolverOptions(deployment).node.tls).toEqual({});
});

it("a client's `tls` is refused beside `node.tls: false`", () => {
  const deployment = { url: 'redis+sentinel://s1/mymaster', node: { tls: false } };
  expect(() => withClientDefaults(deployment, { tls: true })).toThrow('`node.tls` is false');
});

it.each<[string, object, string | undefined]>([
  ['', { node: { tls: true } }, undefined],
  ['?sentinelPassword=other', { node: { tls: true } }, 'other'],
  ['', { node: { tls: true }, sentinel: { password: 'other' } }, 'other'],
  ['', { node: { tls: true }, sentinel: { tls: true } }, password],
  ['', {}, password],
])("with the URL's password, '%s' and %j, the sentinels get %s", (query, options, expected) => {
  const url = `redis+sentinel://:${password}@s1/mymaster${query}`;
  const { source, node } = parseResolverOptions({ url, ...options });
  expect(node.credentials).toMatchObject({ password });
  expect(((source as ParsedSetOptions).server.credentials as Credentials).password).toBe(expected);
});

it('a sentinel without TLS that needs the password of nodes with TLS names `sentinel.password`', async () => {
  await using fakes = await startFakes({ sentinels: 1, replicas: 0, sentinel: { password } });
  const url = `redis+sentinel://:${password}@${formatAddress(at(fakes.addresses, 0))}/mymaster`;
  await using resolver = fastResolver({ sentinels: url, node: { tls: true } });
  await eventually(() =>
    expect(resolver.master(expiredSignal())).rejects.toThrow(/NOAUTH.*`sentinel.password`/),
  );
});

it('a silent candidate gets no time for handshakes if the nodes use plain text', async () => {
  await using fakes = await startFakes({ host: '127.0.0.1', sentinels: 1 });
  const leader = at(fakes.sentinels, 0);
  await using secure = await startServer((socket) => relay(socket, leader), {
    host: '127.0.0.1',
    tls: certificate,
  });
  const url = `rediss+sentinel://${formatAddress(secure)}/mymaster`;
  const options = parseResolverOptions({
    ...fastIntervals,
    url,
    sentinel: { tls: { ca: certificate.ca } },
    node: { tls: false },
    // The hold ends only after a last poll of the candidate has timed out.
    commandTimeoutMs: 1000,
  });
  const limits = { holdTimeoutMs: 100, stallTimeoutMs: 200, tlsStallTimeoutMs: 600_000 };
  await using resolver = resolverFromParsed({ ...options, settings: { ...options.settings, ...limits } });
  const { calls } = new Recorder(resolver);
  await resolver.master(within(20_000));
  fakes.replica.hang();
  fakes.select(leader, fakes.replica);
  fakes.promote(leader, fakes.replica);
  await eventually(() => expect(calls).toEqual(['hold failover', expect.stringContaining('release')]));
});
