import { Socket } from 'node:net';
import { describe, expect, test, vi } from 'vitest';
import type { NodeAddress } from '../address.ts';
import { markAddress } from '../wire/socket-address.ts';
import { ClientSockets } from './client-sockets.ts';

const [A, B] = [1, 2].map((n) => ({ host: `10.0.0.${n}`, port: 6379 })) as [
  { host: string; port: number },
  { host: string; port: number },
];

/** A socket that claims to lead to this node, and records what it is told. */
function socketTo(address: NodeAddress): Socket & { hear(bytes: number): void } {
  let heard = 0;
  const made = Object.assign(new Socket(), { hear: (bytes: number) => void (heard += bytes) });
  Object.defineProperty(made, 'bytesRead', { get: () => heard });
  markAddress(made, address);
  return made.on('error', () => {});
}

describe('the lines to a node one of which proved dead', () => {
  test('are cut, if they hear nothing meanwhile', async () => {
    const sockets = new ClientSockets();
    const [silent, busy, elsewhere] = [socketTo(A), socketTo(A), socketTo(B)];
    sockets.add(silent);
    sockets.add(busy);
    sockets.add(elsewhere);
    sockets.destroyIdle(A, 10);
    expect(silent.destroyed).toBe(false);
    busy.hear(5);
    await vi.waitFor(() => expect(silent.destroyed).toBe(true));
    expect([busy, elsewhere].map(({ destroyed }) => destroyed)).toEqual([false, false]);
  });

  test('are cut, also where another node has dead lines at the same time', async () => {
    const sockets = new ClientSockets();
    const [one, other] = [socketTo(A), socketTo(B)];
    sockets.add(one);
    sockets.add(other);
    sockets.destroyIdle(A, 10);
    sockets.destroyIdle(B, 10);
    await vi.waitFor(() => expect([one.destroyed, other.destroyed]).toEqual([true, true]));
  });

  test('are left alone once the resolver is closed', async () => {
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
