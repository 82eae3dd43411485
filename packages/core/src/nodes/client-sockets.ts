import type { Socket } from 'node:net';
import { addressKey, formatAddress, sameAddress, type NodeAddress } from '../address.ts';
import { after } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';
import { addressOf } from '../wire/socket-address.ts';

/**
 * The sockets that clients got from the resolver. A firewall, a NAT or a load balancer can drop a connection without
 * telling either end. Writes are lost then, and TCP reports it only after a quarter of an hour.
 */
export class ClientSockets {
  readonly #open = new Set<Socket>();
  /** One listener for all sockets, to save memory. Node.js calls it with the socket as `this`. */
  readonly #forget: (this: Socket) => void;
  /** The planned checks, by address of the node. */
  readonly #idleChecks = new Map<string, () => void>();

  constructor() {
    const open = this.#open;
    this.#forget = function forget() {
      open.delete(this);
    };
  }

  add(socket: Socket): void {
    this.#open.add(socket);
    socket.on('close', this.#forget);
  }

  /**
   * The resolver's own connection to this node is dead, though the node answers. Clients' sockets that receive nothing
   * for another `silentMs` are dead as well: they are destroyed, so that the clients dial again.
   */
  destroyIdle(address: NodeAddress, idleMs: number): void {
    const key = addressKey(address);
    const candidates = [...this.#open].flatMap((socket) => {
      const peer = addressOf(socket);
      return peer && sameAddress(peer, address) ? [{ socket, bytesRead: socket.bytesRead }] : [];
    });
    this.#idleChecks.get(key)?.();
    const cancel = after(idleMs, () => {
      this.#idleChecks.delete(key);
      for (const { socket, bytesRead } of candidates) {
        if (socket.bytesRead === bytesRead) socket.destroy(deadConnectionError(address));
      }
    });
    this.#idleChecks.set(key, cancel);
  }

  /** Another node listens at this address now, and all open sockets lead to the old one. */
  destroyAll(address: NodeAddress): void {
    for (const socket of [...this.#open]) {
      const peer = addressOf(socket);
      if (peer && sameAddress(peer, address)) socket.destroy(addressReusedError(address));
    }
  }

  /** The sockets stay open: they belong to the clients. */
  close(): void {
    for (const cancel of this.#idleChecks.values()) cancel();
    this.#idleChecks.clear();
  }
}

function deadConnectionError(address: NodeAddress): SwitchmasterError {
  const message = `Closed a dead connection to ${formatAddress(address)}: it received no data, although the node replies on new connections.`;
  return new SwitchmasterError('MASTER_UNREACHABLE', message);
}

function addressReusedError(address: NodeAddress): SwitchmasterError {
  const message = `Closed the connection to ${formatAddress(address)}, because that address belongs to a different server now.`;
  return new SwitchmasterError('ROLE_MISMATCH', message);
}
