import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';

const mark: unique symbol = Symbol.for('switchmaster.address');

export function markAddress(socket: Socket, address: NodeAddress): Socket {
  return Object.assign(socket, { [mark]: address });
}

/** Returns the announced address of the node behind a socket from {@link Resolver.connect}. */
export function addressOf(socket: Socket): NodeAddress | undefined {
  return (socket as Socket & { readonly [mark]?: NodeAddress })[mark];
}
