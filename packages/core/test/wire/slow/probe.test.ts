import type { LookupFunction } from 'node:net';
import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { expect, it } from 'vitest';
import { parseServerOptions } from '../../../src/options/server.ts';
import { endpointAt, type Endpoint } from '../../../src/wire/dial.ts';
import { probe, type ProbeResult } from '../../../src/wire/slow/probe.ts';
import { addressOnly, assertNoLeaks, deadAddress, loopback, startServer } from '../../support/index.ts';

assertNoLeaks();

function probeOf(
  changes: Partial<Endpoint>,
  signal = new AbortController().signal,
  earlierPeer?: string,
): Promise<ProbeResult> {
  const timeouts = { connectTimeoutMs: 20_000, commandTimeoutMs: 20_000, credentialsTimeoutMs: 20_000 };
  const server = parseServerOptions('node', undefined, { tls: true });
  const base = endpointAt({ host: 'node.test', port: 1 }, 'node', server, {
    ...timeouts,
    mapAddress: addressOnly,
  });
  return probe({ ...base, ...changes }, signal, earlierPeer);
}

const failsWith =
  (code: string): LookupFunction =>
  (_name, _options, callback) =>
    callback(Object.assign(new Error(code), { code }), []);

it.each<[string, Partial<Endpoint>]>([
  ['an unknown host name', { lookup: failsWith('ENOTFOUND') }],
  ['a DNS server that refuses the query', { lookup: failsWith('ECONNREFUSED') }],
  ['a `mapAddress` that throws', { mapAddress: () => expect.unreachable() }],
  [
    'a `localAddress` that cannot be bound',
    { address: { host: loopback, port: 1 }, tls: { localAddress: '192.0.2.1' } as object },
  ],
])('a local error is no response: %s', async (_, changes) => {
  expect(await probeOf(changes)).toBe('silent');
});

it('a refused connection is a response', async () => {
  expect(await probeOf({ address: await deadAddress() })).toBe('responded');
});

it.for<[string, number[], ProbeResult]>([
  ['the same address', [1], 'responded'],
  ['another address', [2], 'moved'],
  ['several other addresses', [2, 3], 'moved'],
  ['several addresses, including the same', [2, 1], 'responded'],
])('a refusal shows whether a name has moved: %s', async ([, records, expected], context) => {
  requireLoopbacks(context);
  const { port } = await deadAddress();
  const addresses = records.map((last) => ({ address: loopback.replace(/\d+$/, String(last)), family: 4 }));
  const lookup: LookupFunction = (_name, _options, callback) => callback(null, addresses);
  const address = { host: 'node.test', port };
  expect(await probeOf({ address, lookup }, undefined, `${loopback} ${port}`)).toBe(expected);
});

it('a connection that is still open at the end of the wait is no response', async () => {
  const wait = new AbortController();
  await using server = await startServer((socket) => socket.once('data', () => wait.abort()));
  expect(await probeOf({ address: addressOnly(server) }, wait.signal)).toBe('silent');
});

it('uses the TCP options inside `tls`', async (context) => {
  requireLoopbacks(context);
  const localAddress = loopback.replace(/\d+$/, '2');
  const sources: unknown[] = [];
  await using server = await startServer((socket) => {
    sources.push(socket.remoteAddress);
    socket.once('data', () => socket.destroy());
  });
  expect(await probeOf({ address: addressOnly(server), tls: { localAddress } as object })).toBe('responded');
  expect(sources).toEqual([localAddress]);
});
