import { selfSignedCertificate, startFakeNode, type FakeNode } from '@switchmaster/testing';
import { expect, onTestFinished } from 'vitest';
import { parseServerOptions } from '../../../src/options/server.ts';
import { RespConnection } from '../../../src/wire/resp-connection.ts';
import { endpointAt } from '../../../src/wire/dial.ts';
import { SlowConnections, type RetriedEndpoint } from '../../../src/wire/slow/slow-connections.ts';
import { StallingRelay } from './stalling-relay.ts';
import { addressOnly } from '../../support/index.ts';

/* Single attempts to use a TLS node through a relay, for the tests of `wire/slow/`. */

export const certificate: ReturnType<typeof selfSignedCertificate> = selfSignedCertificate();
export const short = 50;
/** For steps that must succeed, also on a busy machine. */
const long = 20_000;

/** For `RetriedEndpoint.retrying`. */
export const newClient = (): AbortSignal => new AbortController().signal;

export type Open = (changes?: Partial<RetriedEndpoint>, signal?: AbortSignal) => Promise<RespConnection>;

/** Returns a function that makes one attempt of the same owner. */
export function ownerOf(
  { address }: StallingRelay,
  limitMs?: number,
): { open: Open; closing: AbortController } {
  const closing = new AbortController();
  onTestFinished(() => closing.abort());
  const timeouts = { connectTimeoutMs: long, commandTimeoutMs: long, credentialsTimeoutMs: long };
  const server = parseServerOptions('node', undefined, { tls: { ca: certificate.ca } });
  const endpoint = endpointAt(address, 'node', server, { ...timeouts, mapAddress: addressOnly });
  const slowConnections = new SlowConnections(closing.signal, limitMs);
  const open: Open = (changes, signal = closing.signal) =>
    RespConnection.open({ ...endpoint, slowConnections, ...changes }, signal);
  return { open, closing };
}

export async function start({
  isStalled = false,
  limitMs = 30_000,
}: { readonly isStalled?: boolean; readonly limitMs?: number } = {}): Promise<
  ReturnType<typeof ownerOf> & { node: FakeNode; relay: StallingRelay }
> {
  const node = await startFakeNode({ tls: certificate });
  onTestFinished(() => node.close());
  const relay = await StallingRelay.start(node, { isStalled });
  return { node, relay, ...ownerOf(relay, limitMs) };
}

export async function handshakeTimesOut(open: Open, changes = {}, signal?: AbortSignal): Promise<void> {
  await expect(open({ connectTimeoutMs: short, ...changes }, signal)).rejects.toMatchObject({
    code: 'MASTER_UNREACHABLE',
    message: expect.stringContaining('no TLS handshake within 50 ms') as string,
  });
}

export async function roleTimesOut(open: Open, changes: Partial<RetriedEndpoint> = {}): Promise<void> {
  const connection = await open({ commandTimeoutMs: short, ...changes });
  await expect(connection.request('ROLE')).rejects.toMatchObject({ code: 'TIMED_OUT' });
  expect(connection.isClosed).toBe(true);
  connection.destroy();
}

export async function works(open: Open, changes: Partial<RetriedEndpoint> = {}): Promise<RespConnection> {
  const connection = await open(changes);
  expect(await connection.request('PING')).toBe('PONG');
  return connection;
}
