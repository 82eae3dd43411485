import { addressKey } from '../../address.ts';
import { after, now } from '../../clock.ts';
import type { Endpoint } from '../dial.ts';
import { isRetryWithoutProbesDue, pathAfterProbe, repeatedAttempts, type Path } from './decisions.ts';
import { logProbe } from './log.ts';
import { probe, type ProbeResult } from './probe.ts';
import { maxWaitMs } from './slowness.ts';

/** Tracks the addresses at which a new connection has responded sooner than an earlier one, as behind a load balancer. */
export class SlowBackends {
  /** By address key. */
  readonly #knownUntil = new Map<string, number>();
  /** When a late reply may cause the next probe, by address key. One at a time is enough for all requests. */
  readonly #nextProbeAt = new Map<string, number>();
  /** Until when a response to a handshake's first probe has last counted, by address key. */
  readonly #countedUntil = new Map<string, number>();
  /** When a handshake's probe first got a response, if no handshake has completed since, by address key. */
  readonly #respondedAt = new Map<string, number>();
  readonly #limitMs: number;

  constructor(limitMs: number) {
    this.#limitMs = limitMs;
  }

  has({ address, connectTimeoutMs }: Endpoint): boolean {
    const at = now();
    const key = addressKey(address);
    const sinceResponseMs = at - (this.#respondedAt.get(key) ?? at);
    return (
      at < (this.#knownUntil.get(key) ?? 0) ||
      isRetryWithoutProbesDue({ sinceResponseMs, connectTimeoutMs }, this.#limitMs)
    );
  }

  recordCompletedHandshake({ address }: Endpoint): void {
    this.#respondedAt.delete(addressKey(address));
  }

  /** Returns what is known about the handshake after this probe. */
  recordHandshakeProbe(endpoint: Endpoint, path: Path, result: ProbeResult): Path {
    const at = now();
    const key = addressKey(endpoint.address);
    const mayBeBalanced = endpoint.mayBeBalanced?.() === true;
    const sinceCountedMs = at - (this.#countedUntil.get(key) ?? -Infinity);
    const next = pathAfterProbe({ path, result, mayBeBalanced, sinceCountedMs });
    logProbe(endpoint, next === 'router' ? next : result);
    if (next !== 'stuck' && next !== 'router') return next;
    this.#respondedAt.getOrInsert(key, at);
    if (next === 'router') return next;
    const isFirst = path === 'unknown';
    // The other handshakes that are waiting have their probes within one timeout.
    if (isFirst && sinceCountedMs >= 0) this.#countedUntil.set(key, at + endpoint.connectTimeoutMs);
    if (isFirst || mayBeBalanced)
      this.#knownUntil.set(key, at + repeatedAttempts * endpoint.connectTimeoutMs);
    return next;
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

  /**
   * A server that is paused, or busy accepting connections, also responds to a probe before it replies. So a response only
   * ends the requests in flight, and is not acted on again soon. Otherwise the new handshakes would overload that server.
   */
  async #probe(endpoint: Endpoint, signal: AbortSignal): Promise<void> {
    const key = addressKey(endpoint.address);
    if (now() < (this.#nextProbeAt.get(key) ?? 0) || this.has(endpoint)) return;
    this.#nextProbeAt.set(key, Infinity);
    const result = await probe(endpoint, signal);
    const responds = result === 'responded';
    logProbe(endpoint, result);
    this.#nextProbeAt.set(key, responds ? now() + maxWaitMs : 0);
    if (responds) this.#knownUntil.set(key, now() + endpoint.commandTimeoutMs);
  }
}
