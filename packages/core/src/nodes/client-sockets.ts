import type { Socket } from 'node:net';
import { addressKey, formatAddress, sameAddress, type NodeAddress } from '../address.ts';
import { after } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';
import type { Instance } from '../topology/replies/node-role.ts';
import { addressOf } from '../wire/socket-address.ts';

/**
 * Why clients' sockets to a node may be stale.
 *
 * - `dead`: the monitor's connection was silently dropped, although the node is up.
 * - `address-reused`: the address belongs to a different server now.
 */
export type StaleSocketReason = 'dead' | 'address-reused';

/** The process at the other end of a socket. */
export type ServerProcess = Pick<Instance, 'peer' | 'runId'>;

export type SocketUse = ServerProcess & { readonly isReader?: boolean };

export type SocketFilter = (use: SocketUse | undefined) => boolean;

const replaced = new WeakSet<Socket>();

/** Whether a socket was closed because another process has taken over its node's address. */
export function isReplaced(socket: Socket | undefined): boolean {
  return socket !== undefined && replaced.has(socket);
}

/**
 * Tracks the sockets that were handed to clients, in order to close stale ones. A firewall, NAT or load balancer can
 * drop a connection without notifying either end, and TCP takes about 15 minutes to report it.
 */
export class ClientSockets {
  readonly #open = new Map<Socket, SocketUse | undefined>();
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

  add(socket: Socket, use?: SocketUse): void {
    this.#open.set(socket, use);
    socket.on('close', this.#forget);
  }

  delete(socket: Socket): void {
    this.#open.delete(socket.off('close', this.#forget));
  }

  to(address: NodeAddress, filter: SocketFilter = () => true): Socket[] {
    return [...this.#open.keys()].filter((socket) => {
      const peer = addressOf(socket);
      return peer !== undefined && sameAddress(peer, address) && filter(this.#open.get(socket));
    });
  }

  /**
   * Destroys the sockets to a node that receive no data within `idleMs`, so that their clients reconnect. Called when
   * the resolver's own connection to the node was silently dropped.
   */
  destroyIdle(address: NodeAddress, idleMs: number, filter?: SocketFilter): void {
    const key = addressKey(address);
    const candidates = this.to(address, filter).map((socket) => ({ socket, bytesRead: socket.bytesRead }));
    this.#idleChecks.get(key)?.();
    const cancel = after(idleMs, () => {
      this.#idleChecks.delete(key);
      for (const { socket, bytesRead } of candidates) {
        if (socket.bytesRead === bytesRead) socket.destroy(deadConnectionError(address));
      }
    });
    this.#idleChecks.set(key, cancel);
  }

  /** Destroys the sockets to an address that now belongs to a different server: all, or those to the former process. */
  destroyAll(address: NodeAddress, isFormer?: SocketFilter): void {
    for (const socket of this.to(address, isFormer)) {
      if (isFormer) replaced.add(socket);
      socket.destroy(addressReusedError(address));
    }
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
