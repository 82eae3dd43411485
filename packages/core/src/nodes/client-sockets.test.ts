import { Socket } from 'node:net';
import { describe, expect, test, vi } from 'vitest';
import type { NodeAddress } from '../address.ts';
import { markAddress } from '../wire/socket-address.ts';
import { ClientSockets } from './client-sockets.ts';

const [A, B] = [1, 2].map((n) => ({ host: `10.0.0.${n}`, port: 6379 })) as [
  { host: string; port: number },
  { host: string; port: number },
];

/** A fake socket that is marked with a node address. */
function socketTo(address: NodeAddress): Socket & { receive(bytes: number): void } {
  let bytesRead = 0;
  const created = Object.assign(new Socket(), { receive: (bytes: number) => void (bytesRead += bytes) });
  Object.defineProperty(created, 'bytesRead', { get: () => bytesRead });
  markAddress(created, address);
  return created.on('error', () => {});
}

describe('client sockets to a node with a dead connection', () => {
  test('are destroyed if they receive no data', async () => {
    const sockets = new ClientSockets();
    const [silent, busy, elsewhere] = [socketTo(A), socketTo(A), socketTo(B)];
    sockets.add(silent);
    sockets.add(busy);
    sockets.add(elsewhere);
    sockets.destroyIdle(A, 10);
    expect(silent.destroyed).toBe(false);
    busy.receive(5);
    await vi.waitFor(() => expect(silent.destroyed).toBe(true));
    expect([busy, elsewhere].map(({ destroyed }) => destroyed)).toEqual([false, false]);
  });

  test('are destroyed even while another node is being checked', async () => {
    const sockets = new ClientSockets();
    const [one, other] = [socketTo(A), socketTo(B)];
    sockets.add(one);
    sockets.add(other);
    sockets.destroyIdle(A, 10);
    sockets.destroyIdle(B, 10);
    await vi.waitFor(() => expect([one.destroyed, other.destroyed]).toEqual([true, true]));
  });

  test('stay open once the resolver is closed', async () => {
    const [closed, open] = [new ClientSockets(), new ClientSockets()];
    const [one, later] = [socketTo(A), socketTo(A)];
    closed.add(one);
    open.add(later);
    closed.destroyIdle(A, 10);
    open.destroyIdle(A, 10);
    closed.close();
    await vi.waitFor(() => expect(later.destroyed).toBe(true));
    expect(one.destroyed).toBe(false);
  });
});
