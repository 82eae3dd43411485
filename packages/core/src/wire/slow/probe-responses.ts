import { addressKey } from '../../address.ts';
import { now } from '../../clock.ts';
import type { Endpoint } from '../dial.ts';
import type { ProbeResponse } from './decisions.ts';
import { maxWaitMs } from './slowness.ts';

/**
 * Passes the response to a probe on to the next handshakes with that address, which wait longer and send no probes. With
 * round robin, probes could otherwise take every turn of the healthy server.
 */
export class ProbeResponses {
  /** By address key. */
  readonly #entries = new Map<string, { readonly response: ProbeResponse; readonly endsAt: number }>();

  get({ address }: Endpoint): ProbeResponse | undefined {
    const entry = this.#entries.get(addressKey(address));
    return entry && now() < entry.endsAt ? entry.response : undefined;
  }

  recordFailedAttempt({ address }: Endpoint, response: ProbeResponse): void {
    this.#entries.set(addressKey(address), { response, endsAt: now() + maxWaitMs });
  }

  /** The response lasts for one more timeout, because a caller that has reached a replica connects again at once. */
  recordCompletedHandshake({ address, connectTimeoutMs }: Endpoint): void {
    const key = addressKey(address);
    const entry = this.#entries.get(key);
    if (!entry) return;
    const endsAt = Math.min(entry.endsAt, now() + connectTimeoutMs);
    this.#entries.set(key, { response: { ...entry.response, at: now() }, endsAt });
  }
}
