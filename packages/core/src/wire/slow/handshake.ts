import { now } from '../../clock.ts';
import { SwitchmasterError } from '../../errors.ts';
import { connectDeadline, dial, type Endpoint } from '../dial.ts';
import { RespSocket } from '../resp-socket.ts';
import { findingOf, replacementTime, type ProbeResponse } from './decisions.ts';
import { logProbe } from './log.ts';
import { probe } from './probe.ts';

/** A TLS connection that is being opened. Once TCP has connected, a timeout ends only the wait for it. */
export class Handshake {
  readonly startedAt: number = now();
  /**
   * When it was first kept for another attempt. Its socket does not inherit this: a server that needs most of the limit for
   * its handshakes replies late too, and closing the socket then would repeat them without end.
   */
  keptSince: number | undefined;
  /** From its own probe, or from that of an earlier handshake with the address. It ends the probes. */
  response: ProbeResponse | undefined;
  /** See `ProbeFacts.mayBeOutdated`. */
  mayBeOutdated = false;
  readonly #dialing = new AbortController();
  readonly #result: Promise<RespSocket>;
  #socket: RespSocket | undefined;
  #hasFailed = false;
  #timeout: SwitchmasterError | undefined;
  #peer: string | undefined;
  #rejectWait: ((error: Error) => void) | undefined;

  constructor(endpoint: Endpoint, onDone: (socket: RespSocket) => void) {
    const onSlow = (timeout: SwitchmasterError, peer: string | undefined): void => {
      this.#timeout = timeout;
      this.#peer = peer;
      this.#rejectWait?.(timeout);
    };
    this.#result = dial(endpoint, this.#dialing.signal, onSlow).then((socket) => {
      this.#socket = new RespSocket(socket, endpoint.replyLimits);
      if (this.#dialing.signal.aborted) socket.destroy();
      onDone(this.#socket);
      return this.#socket;
    });
    this.#result.catch(() => (this.#hasFailed = true));
  }

  get isClosed(): boolean {
    return this.#hasFailed || this.#dialing.signal.aborted || this.#socket?.isClosed === true;
  }

  get isDone(): boolean {
    return this.#socket !== undefined;
  }

  get hasTimedOut(): boolean {
    return this.#timeout !== undefined;
  }

  /** Waits for up to the connect timeout. Resolves with `undefined` if a new connection would be ready sooner. */
  async wait(endpoint: Endpoint, signal: AbortSignal): Promise<RespSocket | undefined> {
    const onAbort = (): void =>
      this.#rejectWait?.(new SwitchmasterError('CLOSED', 'The connection attempt was cancelled.'));
    let stopWaiting: (() => void) | undefined;
    signal.addEventListener('abort', onAbort);
    try {
      return await new Promise((resolve, reject) => {
        this.#rejectWait = reject;
        this.#result.then(resolve, reject);
        if (signal.aborted) onAbort();
        else if (this.#timeout && !this.#socket)
          stopWaiting = this.#waitAgain(endpoint, this.#timeout, () => resolve(undefined));
      });
    } finally {
      stopWaiting?.();
      signal.removeEventListener('abort', onAbort);
    }
  }

  /** A pending {@link wait} rejects with the timeout, so that its caller retries. */
  destroy(): void {
    if (this.#timeout) this.#rejectWait?.(this.#timeout);
    this.#dialing.abort();
    this.#socket?.destroy();
  }

  /** Reports the timeout again after the same time. Returns a function that cancels the wait. */
  #waitAgain(endpoint: Endpoint, timeout: Error, replace: () => void): () => void {
    const probing = new AbortController();
    const cancelTimeout = connectDeadline(endpoint.connectTimeoutMs, () => this.#rejectWait?.(timeout));
    if (!this.response) void this.#probe(endpoint, probing.signal, replace);
    else if (now() >= replacementTime(this.response, this.startedAt, endpoint.connectTimeoutMs)) replace();
    return () => {
      cancelTimeout();
      probing.abort();
    };
  }

  async #probe(endpoint: Endpoint, signal: AbortSignal, replace: () => void): Promise<void> {
    const result = await probe(endpoint, signal, this.#peer);
    this.mayBeOutdated ||= result === 'silent';
    if (result === 'silent') return logProbe(endpoint, result);
    const mayBeBalanced = endpoint.mayBeBalanced?.() === true;
    const { mayBeOutdated } = this;
    const finding = findingOf({ result, mayBeOutdated, kind: endpoint.kind, mayBeBalanced });
    // The wait has ended during the grace period, so this handshake may only be a little slower.
    if (finding === 'stuck' && signal.aborted) return logProbe(endpoint, 'inconclusive');
    logProbe(endpoint, finding);
    this.response = { at: now(), finding };
    if (finding === 'stuck') replace();
  }
}
