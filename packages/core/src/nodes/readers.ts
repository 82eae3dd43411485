import type { Socket } from 'node:net';
import { addressKey, type NodeAddress } from '../address.ts';
import { addressOf } from '../wire/socket-address.ts';

/** Tracks which nodes the clients with `role: 'replica'` are connected to. */
export class Readers {
  readonly #sockets = new Map<string, { readonly address: NodeAddress; count: number }>();
  readonly #onChange: (nodes: readonly NodeAddress[]) => void;
  /** One listener for all sockets, to save memory. Node.js calls it with the socket as `this`. */
  readonly #onClose: (this: Socket) => void;

  constructor(onChange: (nodes: readonly NodeAddress[]) => void) {
    this.#onChange = onChange;
    const remove = (socket: Socket): void => this.delete(socket);
    this.#onClose = function onClose() {
      remove(this);
    };
  }

  add(socket: Socket): void {
    const address = addressOf(socket);
    if (address === undefined) return;
    socket.on('close', this.#onClose);
    const known = this.#sockets.get(addressKey(address));
    if (known) known.count += 1;
    else {
      this.#sockets.set(addressKey(address), { address, count: 1 });
      this.#notify();
    }
  }

  delete(socket: Socket): void {
    socket.off('close', this.#onClose);
    const address = addressOf(socket);
    const known = address && this.#sockets.get(addressKey(address));
    if (known === undefined) return;
    known.count -= 1;
    if (known.count > 0) return;
    this.#sockets.delete(addressKey(known.address));
    this.#notify();
  }

  #notify(): void {
    this.#onChange([...this.#sockets.values()].map(({ address }) => address));
  }
}
