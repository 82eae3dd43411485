import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';
import { addressBrand, authenticatedBrand } from '../cross-copy.ts';

export function markAddress(socket: Socket, address: NodeAddress): Socket {
  return Object.assign(socket, { [addressBrand]: address });
}

/** Returns the announced address of the node behind a socket from {@link Resolver.connect}. */
export function addressOf(socket: Socket): NodeAddress | undefined {
  return (socket as Socket & { readonly [addressBrand]?: NodeAddress })[addressBrand];
}

export function markAuthenticated(socket: Socket, hasSentPassword: boolean): Socket {
  return Object.assign(socket, { [authenticatedBrand]: hasSentPassword });
}

/** Whether the resolver has sent its password on a socket. `undefined` for a resolver that does not tell. */
export function isAuthenticated(socket: Socket): boolean | undefined {
  return (socket as Socket & { readonly [authenticatedBrand]?: boolean })[authenticatedBrand];
}
