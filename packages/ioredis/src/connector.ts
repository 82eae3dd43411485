import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import {
  isSwitchmasterError,
  type Credentials,
  type FailoverStream,
  type NodeAddress,
} from '@switchmaster/core';
import {
  parseReadReplicas,
  RecentWrites,
  restoreError,
  type ResolverLease,
} from '@switchmaster/core/adapter';
import { Attempt } from './attempt.ts';
import {
  credentialsIn,
  sameCredentials,
  type CredentialOptions,
  type SharedCredentials,
} from './credentials.ts';
import { rejectQueued } from './internals.ts';
import { emitAfterMove, needsNewConnection } from './move-events.ts';
import { roleOf, streamOptionsOf, type ClientOptions } from './options.ts';
import { clientWith, resetEvent } from './patch.ts';
import { restoreIdentity } from './reconnect/identity.ts';
import { wrapRetryHooks, type RetryPolicy } from './retry-hooks.ts';
import { usesTls } from './sentinel-options.ts';

/** Emits an event on the client. An error without a listener is printed. */
export type Emit = (event: 'error' | 'connect' | 'ready', error?: Error) => void;

/** A resolver, and the credentials that it takes from its clients. */
export interface ResolverSource {
  readonly lease: ResolverLease;
  readonly credentials: readonly [node?: SharedCredentials, sentinel?: SharedCredentials];
}

/** How long a resolver stays open after its last connection has closed, so that an immediate reconnect can reuse it. */
export const graceMs = 100;

/**
 * - `idle`: there is no stream, and ioredis has not called `connect()`.
 * - `active`: there is a stream, or one is being opened.
 * - `retrying`: ioredis is about to call `connect()` again.
 * - `cancelled`: `disconnect()` was called while retrying. The next `connect()` fails, which ends the client.
 */
type State =
  | { readonly kind: 'idle'; readonly last: Attempt | undefined }
  | { readonly kind: 'active'; readonly attempt: Attempt }
  | { readonly kind: 'retrying'; readonly delayMs: number }
  | { readonly kind: 'cancelled' };

/**
 * Implements the `Connector` option of ioredis. Each connection attempt returns a failover stream instead of a socket.
 */
export class FailoverConnector implements RetryPolicy {
  /** ioredis reports this error if it gets a destroyed stream. */
  firstError: Error | undefined;
  readonly #source: ResolverSource;
  readonly #options: ClientOptions;
  readonly #isMaster: boolean;
  readonly #recentWrites: RecentWrites | undefined;
  #state: State = { kind: 'idle', last: undefined };
  /** The credential options as they were at the last attempt. */
  #lastOptions: CredentialOptions;
  /** The credentials that the application has sent with `AUTH` or `HELLO` since the credential options last changed. */
  #identity: Credentials | undefined;
  #lastStream: FailoverStream | undefined;
  #isResolverClosed = false;

  constructor(source: ResolverSource, options: ClientOptions) {
    const { lease } = source;
    this.#source = source;
    this.#options = options;
    this.#isMaster = roleOf(options.role) === 'master';
    const readReplicas = options.switchmaster?.readReplicas;
    this.#recentWrites = readReplicas
      ? new RecentWrites(parseReadReplicas(readReplicas, 'master'))
      : undefined;
    this.#lastOptions = credentialOptionsOf(options);
    this.#setReportedAddress(lease.current?.topology.master ?? { host: lease.name, port: 0 });
    wrapRetryHooks(options, this);
  }

  /** Never rejects, because that would end the client. A destroyed stream makes ioredis retry. */
  async connect(emit: Emit = () => {}): Promise<Duplex> {
    const state = this.#state;
    if (state.kind === 'cancelled') return this.#failAttempt();
    if (state.kind !== 'retrying') this.#forgetSession();
    this.#updateCredentials();
    const attempt = new Attempt(this.#source.lease.acquire(this));
    const options = {
      ...streamOptionsOf(this.#options),
      previous: this.#lastStream,
      recentWrites: this.#recentWrites,
      onWaiting: (reason: Error) => this.onWaiting(reason, emit, attempt),
    };
    this.#state = { kind: 'active', attempt };
    try {
      const stream = await attempt.open(
        state.kind === 'retrying' ? state.delayMs : 0,
        options,
        usesTls(this.#options),
      );
      return this.#adopt(stream, attempt, emit);
    } catch (error) {
      this.#ended(attempt);
      return this.#failAttempt(attempt.end === 'lost' ? (error as Error) : undefined, attempt);
    }
  }

  /**
   * Called while no sentinel reports a usable node. Emits the error, and the attempt continues, as with plain ioredis.
   * A wrong master name, password or kind of server fails the attempt instead.
   */
  protected onWaiting(reason: Error, emit: Emit, attempt: Attempt): void {
    // The client may still be in its constructor, without listeners.
    process.nextTick(() => (attempt.isMisconfigured(reason) ? attempt.fail(reason) : emit('error', reason)));
  }

  /** ioredis' ready check. The stream has verified the role already, and follows a demotion by itself. */
  check(): boolean {
    if (this.#state.kind === 'active') this.#state.attempt.markReady();
    return true;
  }

  disconnect(): void {
    if (this.#state.kind === 'retrying') this.#state = { kind: 'cancelled' };
    else if (this.#state.kind === 'active')
      this.#state.attempt.disconnect(this.#options.disconnectTimeout ?? 0);
  }

  /**
   * ioredis' retry delay cannot be cancelled. This method therefore returns 0, and `connect()` waits instead, until the
   * delay has passed or a master is found.
   */
  nextDelay(userHook: () => number | void | null): number | void | null {
    // A closed resolver never finds a master again, so the client ends.
    if (this.#isResolverClosed) return null;
    const last = this.#state.kind === 'idle' ? this.#state.last : undefined;
    const delayMs = last?.end === 'interrupted' ? this.#skipRetryLimitOnce() : userHook();
    if (typeof delayMs !== 'number') return delayMs;
    if (this.#isMaster) this.#setReportedAddress(this.#source.lease.current?.topology.master);
    this.#state = { kind: 'retrying', delayMs: last?.wasStable ? 0 : delayMs };
    return 0;
  }

  /**
   * Wraps `reconnectOnError`, which ioredis calls for every error reply. Converts switchmaster's own errors, which
   * never cause a reconnect.
   */
  reconnects(error: Error, userHook: () => boolean | 1 | 2): boolean | 1 | 2 {
    return !restoreError(error) && userHook();
  }

  #adopt(stream: FailoverStream, attempt: Attempt, emit: Emit): FailoverStream {
    const client = clientWith(this.#options);
    if (client && this.#identity) restoreIdentity(client, this.#identity);
    if (this.#options.enableReadyCheck === false) attempt.markReady();
    this.#setReportedAddress(stream.address);
    stream.on('auth', (credentials: Credentials) => this.#authenticated(credentials));
    stream.on(resetEvent, () => (this.#identity = undefined));
    stream.on('move', (address: NodeAddress) => {
      this.#setReportedAddress(address);
      if (client?.status === 'ready' && needsNewConnection(client)) attempt.interrupt();
      else emitAfterMove(client, emit);
    });
    return (this.#lastStream = stream.on('close', () => this.#ended(attempt)));
  }

  /** A client that has ended starts from its options again, without the user and the name of its last connection. */
  #forgetSession(): void {
    this.#identity = this.#lastStream = undefined;
  }

  #updateCredentials(): void {
    const options = this.#options;
    if (!sameCredentials(credentialsIn(options), credentialsIn(this.#lastOptions)))
      this.#identity = undefined;
    for (const shared of this.#source.credentials) shared?.add(options, this.#lastOptions);
    this.#lastOptions = credentialOptionsOf(options);
  }

  #authenticated(credentials: Credentials): void {
    const isFromOptions = sameCredentials(credentials, credentialsIn(this.#options));
    this.#identity = isFromOptions ? undefined : credentials;
    if (!isFromOptions) this.#source.credentials[0]?.accepted(credentials);
  }

  #failAttempt(error?: Error, attempt?: Attempt): Socket {
    const client = clientWith(this.#options);
    this.firstError = error;
    this.#isResolverClosed = isSwitchmasterError(error) && error.code === 'CLOSED';
    const rejection = attempt && error && this.#rejectionFor(error, attempt);
    if (client && rejection) rejectQueued(client, rejection);
    if (this.#state.kind === 'cancelled') this.#state = { kind: 'idle', last: undefined };
    return new Socket().destroy();
  }

  /** The error with which queued commands fail at once, if a retry cannot help them. */
  #rejectionFor(error: Error, attempt: Attempt): Error | undefined {
    if (!isSwitchmasterError(error)) return undefined;
    const isFromSentinels = attempt.failure === error;
    if (isFromSentinels) return this.#options.maxRetriesPerRequest === null ? undefined : error;
    return error.code === 'AUTH_REFUSED' && error.cause instanceof Error ? error.cause : undefined;
  }

  #ended(attempt: Attempt): void {
    attempt.finish('lost');
    if (this.#state.kind !== 'active' || this.#state.attempt !== attempt) return;
    this.#state = { kind: 'idle', last: attempt };
    // Release now, because ioredis does not notify the connector when the client ends. A reconnect acquires the lease
    // again within the grace period.
    for (const shared of this.#source.credentials) shared?.remove(this.#options);
    this.#source.lease.release(this);
  }

  /** ioredis' tracing channels report `host` and `port`. */
  #setReportedAddress(address: NodeAddress | undefined): void {
    Object.assign(this.#options, address && { host: address.host, port: address.port });
  }

  /**
   * Disables `maxRetriesPerRequest` for the current tick, in which ioredis checks it, so that a failover does not
   * reject the queued commands.
   */
  #skipRetryLimitOnce(): 0 {
    const options = this.#options;
    const { maxRetriesPerRequest } = options;
    options.maxRetriesPerRequest = null;
    void Promise.resolve().then(() => Object.assign(options, { maxRetriesPerRequest }));
    return 0;
  }
}

function credentialOptionsOf({
  username,
  password,
  sentinelUsername,
  sentinelPassword,
}: CredentialOptions): CredentialOptions {
  return { username, password, sentinelUsername, sentinelPassword };
}
