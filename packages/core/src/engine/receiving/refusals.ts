import { classifyServerError } from '../../commands/server-errors.ts';
import type { Resolver } from '../../resolver/types.ts';
import type { Exchange } from '../exchange.ts';
import type { Upstream } from '../upstream.ts';

/** Decides whether a command that one master refused is resent, and reports the refusal to the resolver. */
export class Refusals {
  /** Whether a refused command waits for the next connection. */
  hasResend = false;
  readonly #resolver: Resolver;
  readonly #upstream: Upstream;
  #lackedReplicas = false;

  constructor(resolver: Resolver, upstream: Upstream) {
    this.#resolver = resolver;
    this.#upstream = upstream;
  }

  /** `canMove`: whether the session could continue on another connection. */
  willResend({ request, batch }: Exchange, error: string, canMove: boolean): boolean {
    if (batch.isReplica) return false;
    const refusal = classifyServerError(error);
    if (!this.hasResend && (refusal || error.startsWith('READONLY')))
      this.#upstream.suspect(new Error(error));
    if (!refusal || !canMove || this.#upstream.isPassthrough) return false;
    // Only a new master is expected to get its replicas soon.
    this.#lackedReplicas ||= this.#resolver.topology.lacksReplicas === true;
    const willResend =
      refusal === 'no-replicas' ? this.#lackedReplicas : request.retry?.refusedBy !== batch.server;
    this.hasResend ||= willResend;
    return willResend;
  }
}
