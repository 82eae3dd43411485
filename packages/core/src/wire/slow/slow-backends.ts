import { addressKey } from '../../address.ts';
import { after, now } from '../../clock.ts';
import type { Endpoint } from '../dial.ts';
import { respondsToNewConnection } from './probe.ts';

/**
 * Once a probe has shown a slow server behind an address, no connection is kept for this many timeouts. Otherwise a
 * round-robin balancer could send each probe to the healthy server, and each handshake to the slow one.
 */
const repeatedAttempts = 5;

/** Tracks the addresses at which a new connection has responded sooner than an earlier one, as behind a load balancer. */
export class SlowBackends {
  /** By address key. */
  readonly #knownUntil = new Map<string, number>();
  /** The address keys with a probe in flight. One is enough for all requests. */
  readonly #probed = new Set<string>();

  has({ address }: Endpoint): boolean {
    return now() < (this.#knownUntil.get(addressKey(address)) ?? 0);
  }

  add({ address, connectTimeoutMs }: Endpoint): void {
    this.#knownUntil.set(addressKey(address), now() + repeatedAttempts * connectTimeoutMs);
  }

  /** Probes the address if a reply takes half of the command timeout. Call the result when the request has ended. */
  watchReply(endpoint: Endpoint): () => void {
    const probing = new AbortController();
    const cancel = after(endpoint.commandTimeoutMs / 2, () => void this.#probe(endpoint, probing.signal));
    return () => {
      cancel();
      probing.abort();
    };
  }

  async #probe(endpoint: Endpoint, signal: AbortSignal): Promise<void> {
    const key = addressKey(endpoint.address);
    if (this.#probed.has(key) || this.has(endpoint)) return;
    this.#probed.add(key);
    if (await respondsToNewConnection(endpoint, signal)) this.add(endpoint);
    this.#probed.delete(key);
  }
}
