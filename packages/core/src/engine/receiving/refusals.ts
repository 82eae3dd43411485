import { classifyServerError } from '../../commands/server-errors.ts';
import type { Resolver } from '../../resolver/types.ts';
import type { Exchange } from '../exchange.ts';
import type { Upstream } from '../upstream.ts';

/**
 * Handles errors such as `READONLY` and `NOREPLICAS` on one connection: reports them to the resolver, and decides
 * whether to resend the command.
 */
export class Refusals {
  /** Whether a rejected command will be resent on the next connection. */
  hasResend = false;
  readonly #resolver: Resolver;
  readonly #upstream: Upstream;
  #lackedReplicas = false;

  constructor(resolver: Resolver, upstream: Upstream) {
    this.#resolver = resolver;
    this.#upstream = upstream;
  }

  /**
   * Whether the command that got `error` will be resent. `canMove` is whether the session can be restored on another
   * connection.
   */
  willResend({ request, batch }: Exchange, error: string, canMove: boolean): boolean {
    if (batch.isReplica) return false;
    const refusal = classifyServerError(error);
    if (!this.hasResend && (refusal || error.startsWith('READONLY')))
      this.#upstream.suspect(new Error(error));
    if (!refusal || !canMove || this.#upstream.isPassthrough) return false;
    // Resend after NOREPLICAS only if the master was just promoted and its replicas are still reconnecting.
    this.#lackedReplicas ||= this.#resolver.topology.lacksReplicas === true;
    const willResend =
      refusal === 'no-replicas' ? this.#lackedReplicas : request.retry?.refusedBy !== batch.server;
    this.hasResend ||= willResend;
    return willResend;
  }
}
