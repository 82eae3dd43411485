import { sameAddress, type NodeAddress } from '../address.ts';
import { after } from '../clock.ts';
import { freshRoleMs } from '../topology/state/selectors.ts';
import { GiveUpError } from '../waiters.ts';
import { dialAndCheckRole, type DialContext, type DialFailure, type DialSuccess } from './dial-context.ts';

/** More handshakes at once would delay the resolver's own, on which the move depends. */
const maxSpares = 8;

interface Spare {
  readonly address: NodeAddress;
  readonly controller: AbortController;
  readonly result: Promise<DialSuccess | DialFailure>;
}

/** Connections to the next master that are opened for clients while the resolver verifies it, instead of afterwards. */
export class SpareConnections {
  #spares: Spare[] = [];

  open(context: DialContext, address: NodeAddress, count: number): void {
    this.close();
    this.#spares = Array.from({ length: Math.min(count, maxSpares) }, () => {
      const controller = new AbortController();
      const spare = { address, controller, result: dialAndCheckRole(context, address, controller.signal) };
      void spare.result.then(() => after(freshRoleMs, () => this.#discard(spare)));
      return spare;
    });
  }

  /** A connection on which this node has just reported the role `master`, if there is one. `signal` closes it. */
  async take(address: NodeAddress, signal: AbortSignal): Promise<DialSuccess | undefined> {
    const spare = this.#spares.find((one) => sameAddress(one.address, address));
    if (spare === undefined || signal.aborted) return undefined;
    this.#spares = this.#spares.filter((one) => one !== spare);
    signal.addEventListener('abort', () => spare.controller.abort(signal.reason), { once: true });
    const result = await spare.result;
    // A connection that arrived before the promotion has seen a replica, or was closed by it.
    if (result.connection && !result.connection.isClosed && result.role.kind === 'master') return result;
    release(spare);
    return undefined;
  }

  close(): void {
    for (const { controller } of this.#spares.splice(0)) controller.abort();
  }

  #discard(spare: Spare): void {
    if (!this.#spares.includes(spare)) return;
    this.#spares = this.#spares.filter((one) => one !== spare);
    release(spare);
  }
}

/** If the node is slow, a client's own attempt continues on the spare's socket. */
function release({ controller }: Spare): void {
  controller.abort(new GiveUpError());
}
