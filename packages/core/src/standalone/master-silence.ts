import type { Socket } from 'node:net';
import { asSwitchmasterError } from '../errors.ts';
import { isBusy } from '../nodes/busy.ts';
import type { NodeReport } from './node-reports.ts';

/** Measures for how long the master in use has sent nothing, to the resolver or to a client. */
export class MasterSilence {
  #since: number | undefined;
  readonly #bytesRead = new WeakMap<Socket, number>();

  reset(): void {
    this.#since = undefined;
  }

  /**
   * Records a poll that began at `askedAt`, and returns the length of the silence at that time. `failingSince` is when the
   * first query without a reply was sent.
   */
  measure(
    results: readonly (NodeReport['role'] | undefined)[],
    sockets: readonly Socket[],
    { askedAt, failingSince }: { readonly askedAt: number; readonly failingSince: number },
  ): number {
    const hasData = sockets.some((socket) => socket.bytesRead > (this.#bytesRead.get(socket) ?? Infinity));
    for (const socket of sockets) this.#bytesRead.set(socket, socket.bytesRead);
    if (results.some(isReply) || (hasData && this.#since !== undefined)) this.#since = askedAt;
    this.#since ??= failingSince;
    return askedAt - this.#since;
  }
}

/** A server that rejects a connection is not silent. A refusal by TCP may come from a router instead. */
function isReply(role: NodeReport['role'] | undefined): boolean {
  if (role?.kind !== 'unreachable') return role !== undefined;
  const { code, message } = asSwitchmasterError(role.error, 'MASTER_UNREACHABLE');
  return code === 'AUTH_REFUSED' || isBusy(role.error) || message.includes('max number of clients');
}
