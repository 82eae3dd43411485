import type { Socket } from 'node:net';
import { addressKey, formatAddress, sameAddress, type NodeAddress } from '../address.ts';
import { after } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';
import { addressOf } from '../wire/socket-address.ts';

/**
 * Tracks the sockets that were handed to clients, in order to close stale ones. A firewall, NAT or load balancer can
 * drop a connection without notifying either end, and TCP takes about 15 minutes to report it.
 */
export class ClientSockets {
  readonly #open = new Set<Socket>();
  /** One listener for all sockets, to save memory. Node.js calls it with the socket as `this`. */
  readonly #forget: (this: Socket) => void;
  /** Cancel functions of the scheduled checks, by node address. */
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

  delete(socket: Socket): void {
    this.#open.delete(socket.off('close', this.#forget));
  }

  to(address: NodeAddress): Socket[] {
    return [...this.#open].filter((socket) => {
      const peer = addressOf(socket);
      return peer !== undefined && sameAddress(peer, address);
    });
  }

  /**
   * Destroys the sockets to a node that receive no data within `idleMs`, so that their clients reconnect. Called when
   * the resolver's own connection to the node was silently dropped.
   */
  destroyIdle(address: NodeAddress, idleMs: number): void {
    const key = addressKey(address);
    const candidates = this.to(address).map((socket) => ({ socket, bytesRead: socket.bytesRead }));
    this.#idleChecks.get(key)?.();
    const cancel = after(idleMs, () => {
      this.#idleChecks.delete(key);
      for (const { socket, bytesRead } of candidates) {
        if (socket.bytesRead === bytesRead) socket.destroy(deadConnectionError(address));
      }
    });
    this.#idleChecks.set(key, cancel);
  }

  /** Destroys all sockets to an address that now belongs to a different server. */
  destroyAll(address: NodeAddress): void {
    for (const socket of this.to(address)) socket.destroy(addressReusedError(address));
  }

  /** Cancels the checks. The sockets stay open, because the clients own them. */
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
