import { connect, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { eventually, selfSignedCertificate, type Address } from '@switchmaster/testing';
import { afterEach, expect, it, vi } from 'vitest';
import { nodeConnectionOptions } from '../src/adapter/index.ts';
import {
  createResolver,
  createSentinelSet,
  createServers,
  formatAddress,
  sameAddress,
  type Resolver,
  type ServerOptions,
} from '../src/index.ts';
import { parseResolverOptions } from '../src/options/deployment.ts';
import { resolverFromParsed } from '../src/resolver/resolver.ts';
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
} from './support.ts';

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

it('a node without TLS works, with one warning unless `node.tls` is false', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  await using expected = await start('plain', { tls: false });
  expect(await usesTls(expected)).toBe(false);
  expect(warn).not.toHaveBeenCalled();
  await using setup = await start('plain');
  expect([await usesTls(setup), await usesTls(setup)]).toEqual([false, false]);
  expect((await nodeConnectionOptions(setup.resolver)).tls).toBeUndefined();
  expect(warn.mock.calls).toEqual([[expect.stringContaining('does not use TLS'), expect.anything()]]);
});

it('a port that changes to TLS gets no password in plain text', async () => {
  await using setup = await start('plain', { tls: false });
  expect(await usesTls(setup)).toBe(false);
  Object.assign(setup, { mode: 'tls', wire: '' });
  expect(await usesTls(setup)).toBe(true);
  expect(setup.wire).not.toContain(password);
});

it('a node that has used TLS is not used without it', async () => {
  await using setup = await start('tls');
  expect(await usesTls(setup)).toBe(true);
  setup.mode = (socket) => socket.once('data', () => socket.end('+PONG\r\n'));
  await expect(setup.resolver.connect({ attempt: {} })).rejects.toThrow('does not use TLS on this port');
  expect(setup.wire).not.toContain(password);
});

it.each<[string, string, ServerOptions?]>([
  ['-ERR Bad TLS header', 'does not use TLS on this port'],
  ['-ERR max number of clients reached', 'max number of clients'],
  ['+PONG', 'does not use TLS on this port', { tls: true }],
])('a port that replies %s gets no password (%s, %o)', async (reply, message, node) => {
  await using setup = await start((socket) => socket.on('data', () => socket.write(`${reply}\r\n`)), node);
  await failure(setup, message);
  expect(setup.wire).not.toContain(password);
});

it.each([undefined, false])(
  'once any node has used TLS, no other falls back (`node.tls`: %o)',
  async (tls) => {
    vi.spyOn(process, 'emitWarning').mockReturnValue();
    let wire = '';
    const reply = (socket: Socket): void =>
      void socket.on('data', (bytes) => {
        wire += bytes.toString('latin1');
        socket.write('+OK\r\n');
      });
    await using known = await startServer(reply, { host: '127.0.0.1' });
    await using unknown = await startServer(reply, { host: '127.0.0.1' });
    await using secure = await startServer(reply, { host: '127.0.0.1', tls: certificate });
    const servers = createServers({
      url: `rediss+sentinel://:${password}@${formatAddress(secure)}/mymaster`,
      sentinel: { tls: { ca: certificate.ca } },
      node: { tls },
      connectTimeoutMs: 20_000,
      commandTimeoutMs: 20_000,
    });
    for (const node of [known, secure]) (await servers.connect('node', node)).close();
    wire = '';
    for (const node of [known, unknown])
      await expect(servers.connect('node', node)).rejects.toThrow('enable TLS on every node');
    expect(wire).not.toContain(password);
  },
);

it.each([undefined, false])(
  'a silent candidate gets no time for handshakes if the nodes use plain text (`node.tls`: %o)',
  async (tls) => {
    vi.spyOn(process, 'emitWarning').mockReturnValue();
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
      node: { tls },
    });
    const limits = { holdTimeoutMs: 100, stallTimeoutMs: 200, tlsStallTimeoutMs: 600_000 };
    await using resolver = resolverFromParsed({ ...options, settings: { ...options.settings, ...limits } });
    const { calls } = new Recorder(resolver);
    await resolver.master(within(20_000));
    fakes.replica.hang();
    fakes.select(leader, fakes.replica);
    fakes.promote(leader, fakes.replica);
    await eventually(() => expect(calls).toEqual(['hold failover', expect.stringContaining('release')]));
  },
);
