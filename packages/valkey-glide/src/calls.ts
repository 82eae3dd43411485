import { AsyncResource } from 'node:async_hooks';
import { SwitchmasterError, type Deployment, type Resolver } from '@switchmaster/core';
import { restoreError } from '@switchmaster/core/adapter';
import { diagnose } from '@switchmaster/core/internal';
import { ClosingError, ConnectionError, TimeoutError, type GlideClient } from '@valkey/valkey-glide';
import { Connection } from './connection.ts';
import { streamOptionsOf, type GlideOptions } from './options.ts';
import { snapshot } from './snapshot.ts';
import { Timeouts } from './timeouts.ts';

/**
 * - `command`: `requestTimeout` applies.
 * - `read`: the same, but a replica may answer while there is no master.
 * - `blocking`: blocks on the server, and has its own timeout argument.
 * - `untimed`: does not block, but GLIDE applies a separate timeout, so `requestTimeout` does not apply.
 * - `local`: needs no server.
 */
export type CallKind = 'command' | 'read' | 'blocking' | 'untimed' | 'local';

interface WaitingCall {
  readonly start: (client: GlideClient) => void;
  readonly reject: (error: unknown) => void;
}

/** The message that GLIDE itself uses for a closed client. */
export const closedMessage = 'Unable to execute requests; the client is closed. Please create a new client.';

const defaultRequestTimeoutMs = 250;
const closeGraceMs = 50;

/**
 * Forwards calls to GLIDE in order. Calls are queued here while there is no master, so that the wait does not count
 * towards `requestTimeout`.
 */
export class Calls {
  readonly connection: Connection;
  isClosed = false;
  readonly #waiting = new Set<WaitingCall>();
  readonly #masterTimeouts: Timeouts;
  readonly #requestTimeouts: Timeouts;
  readonly #isDurable: boolean;
  /** Set if reads go to a replica. They then bypass the queue, so this limits their time without a master. */
  readonly #readTimeouts: Timeouts | undefined;
  #inFlight = 0;
  #blocking = 0;

  constructor(source: Resolver | Deployment, options: GlideOptions) {
    const streamOptions = streamOptionsOf(options);
    this.#isDurable = options.durable !== undefined;
    this.#readTimeouts = streamOptions.readReplicas
      ? new Timeouts(streamOptions.masterTimeoutMs, () => !this.connection.isHeld)
      : undefined;
    this.#masterTimeouts = new Timeouts(streamOptions.masterTimeoutMs, () => false);
    // For durable writes, add the timeout of WAIT to the request timeout.
    const timeoutMs =
      (options.requestTimeout || defaultRequestTimeoutMs) + (streamOptions.durable?.timeoutMs ?? 0);
    this.#requestTimeouts = new Timeouts(timeoutMs, () => this.connection.isHeld);
    this.connection = new Connection(source, options, streamOptions, {
      onReady: () => this.#startWaiting(),
      onError: (error) => this.#rejectWaiting(error),
    });
    if (!options.lazyConnect) this.connection.start();
  }

  run(kind: CallKind, method: string, args: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (this.isClosed) throw new ClosingError(closedMessage);
      const { client, isHeld } = this.connection;
      const mayPass =
        this.#waiting.size === 0 && (!isHeld || (kind === 'read' && this.#readTimeouts !== undefined));
      if (client && (mayPass || kind === 'local'))
        return this.#track(kind, invoke(client, method, args), resolve, reject);
      const copy = snapshot(args);
      const start = (ready: GlideClient): void =>
        this.#track(kind, invoke(ready, method, copy), resolve, reject);
      this.#wait(kind, AsyncResource.bind(start), reject);
    });
  }

  close(message: string = ''): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.#rejectWaiting(new ClosingError(message));
    // Close immediately if a command is blocked: it could otherwise pop an item that the application never receives.
    void this.connection.close(message, this.#inFlight > 0 && this.#blocking === 0 ? closeGraceMs : 0);
  }

  #track(
    kind: CallKind,
    result: Promise<unknown>,
    resolve: (reply: unknown) => void,
    reject: (error: unknown) => void,
  ): void {
    const expire = (): void => reject(new TimeoutError('timed out'));
    const cancelRead = kind === 'read' ? this.#readTimeouts?.add(expire) : undefined;
    const cancel = kind === 'command' || kind === 'read' ? this.#requestTimeouts.add(expire) : undefined;
    const count = (change: 1 | -1): void => {
      if (kind !== 'local') this.#inFlight += change;
      if (kind === 'blocking') this.#blocking += change;
    };
    const finish = (): void => (count(-1), cancel?.(), cancelRead?.());
    count(1);
    result.then(
      (reply) => (finish(), resolve(reply)),
      (error: unknown) => (finish(), reject(this.#translate(error))),
    );
  }

  #translate(error: unknown): unknown {
    if (!restoreError(error) || error.code !== 'IN_DOUBT' || this.#isDurable) return error;
    return Object.assign(new ConnectionError(error.message), { code: error.code });
  }

  #wait(kind: CallKind, start: WaitingCall['start'], reject: WaitingCall['reject']): void {
    const expire = (): void => call.reject(diagnose(this.connection.resolver) ?? noMaster());
    const cancel = kind === 'local' ? undefined : this.#masterTimeouts.add(expire);
    const dequeue = (): void => (cancel?.(), void this.#waiting.delete(call));
    const call: WaitingCall = {
      start: (client) => (dequeue(), start(client)),
      reject: (error) => (dequeue(), reject(error)),
    };
    this.#waiting.add(call);
    this.connection.start();
  }

  #startWaiting(): void {
    const { client, isHeld } = this.connection;
    if (client && !isHeld) for (const call of this.#waiting) call.start(client);
  }

  #rejectWaiting(error: unknown): void {
    for (const call of this.#waiting) call.reject(error);
  }
}

/** Some methods of GLIDE throw synchronously. */
function invoke(client: GlideClient, method: string, args: readonly unknown[]): Promise<unknown> {
  try {
    return Promise.resolve(Reflect.apply(Reflect.get(client, method) as () => unknown, client, args));
  } catch (error) {
    return Promise.reject(error);
  }
}

function noMaster(): SwitchmasterError {
  return new SwitchmasterError('TIMED_OUT', 'The master accepted no connection within `masterTimeoutMs`.');
}
