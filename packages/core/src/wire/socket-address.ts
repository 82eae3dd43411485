import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';
import { addressBrand } from '../cross-copy.ts';

export function markAddress(socket: Socket, address: NodeAddress): Socket {
  return Object.assign(socket, { [addressBrand]: address });
}

/** Returns the announced address of the node behind a socket from {@link Resolver.connect}. */
export function addressOf(socket: Socket): NodeAddress | undefined {
  return (socket as Socket & { readonly [addressBrand]?: NodeAddress })[addressBrand];
}
