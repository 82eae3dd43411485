import { clearTimeout, setTimeout } from 'node:timers';
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import type { ConnectionOptions } from 'node:tls';
import {
  isSwitchmasterError,
  SwitchmasterError,
  type Credentials,
  type Deployment,
  type FailoverStream,
  type Resolver,
} from '@switchmaster/core';
import { clientCredentials, ResolverLease } from '@switchmaster/core/adapter';
import {
  createAdapterStream,
  nodeConnectionOptions,
  type AdapterStreamOptions,
} from '@switchmaster/core/internal';
import { GlideClient } from '@valkey/valkey-glide';
import { PrivateListener } from './listener.ts';
import { credentialsOf, glideConfigOf, usesIam, type GlideOptions } from './options.ts';
import { removeSocketFileAtExit } from './socket-file.ts';
import { tlsOf } from './tls.ts';

export interface ConnectionEvents {
  /** Called when commands can be sent. */
  onReady(): void;
  /** Called if the GLIDE client could not be created, or if the resolver is closed. */
  onError(error: unknown): void;
}

const retryMs = 500;
const handshakeMs = 1000;
const optionNames = { username: 'credentials.username', password: 'credentials.password' };

/** Creates the underlying GLIDE client, and connects it to a failover stream through a loopback listener. */
export class LoopbackConnection {
  readonly resolver: Resolver;
  client: GlideClient | undefined;
  credentials: Credentials | undefined;
  /** The number of moves that may have lost a write of this client. */
  lossyMoves = 0;
  readonly #options: GlideOptions;
  readonly #tls: ConnectionOptions | undefined;
  readonly #events: ConnectionEvents;
  readonly #lease: ResolverLease;
  readonly #listener: PrivateListener;
  readonly #closing = new AbortController();
  #streams: FailoverStream[] = [];
  /** The stream that closed last, from which the next one inherits. */
  #closedStream: FailoverStream | undefined;
  #starting: Promise<void> | undefined;
  #retry: NodeJS.Timeout | undefined;

  constructor(
    source: Resolver | Deployment,
    options: GlideOptions,
    streamOptions: AdapterStreamOptions,
    events: ConnectionEvents,
  ) {
    this.#options = options;
    this.#tls = tlsOf(options);
    this.#events = events;
    this.credentials = credentialsOf(options);
    const credentials = (): Credentials | undefined => this.credentials;
    this.#lease = new ResolverLease(source, {
      node: { credentials: clientCredentials(credentials, optionNames), tls: this.#tls },
    });
    this.resolver = this.#lease.acquire(this);
    const createStream = (): FailoverStream => this.#createStream({ ...streamOptions, credentials });
    this.#listener = new PrivateListener({ createStream, credentials, requiresSecret: !usesIam(options) });
  }

  /** Whether a command would have to wait for a master. */
  get isHeld(): boolean {
    return this.#streams.every(({ isHeld }) => isHeld);
  }

  /** How many commands GLIDE has written so far. */
  get commands(): number {
    return this.#listener.commands;
  }

  /** Keeps those of GLIDE's first `count` commands from running that have not been sent to a server. */
  withdrawFirst(count: number): void {
    for (const stream of this.#streams) stream.withdrawAllBut?.(this.commands - count);
  }

  /** Creates the client, unless that is done or in progress. */
  start(): void {
    if (this.#starting) return;
    clearTimeout(this.#retry);
    this.#starting = this.#createClient().then(
      (client) => this.#created(client),
      (error: unknown) => this.#failed(error),
    );
  }

  /** GLIDE reconnects with the password of the application's last `AUTH` or `HELLO`, but the listener requires its secret. */
  async restoreSecret(): Promise<void> {
    if (!usesIam(this.#options)) await this.client?.updateConnectionPassword(this.#listener.secret);
  }

  /** Commands that GLIDE has already taken get `graceMs` to complete. */
  async close(message: string, graceMs: number): Promise<void> {
    this.#closing.abort();
    clearTimeout(this.#retry);
    // If the listener closed during GLIDE's handshake, GLIDE would retry for seconds.
    await Promise.race([this.#starting, sleep(handshakeMs, undefined, { ref: false })]);
    // GLIDE prints an error if it is closed in the tick in which it got a command.
    await setImmediate();
    this.client?.close(message);
    this.#listener.close(graceMs);
    this.#lease.release(this);
  }

  async #createClient(): Promise<GlideClient> {
    const { signal } = this.#closing;
    if ((Reflect.get(this.#options, 'role') || 'master') !== 'master')
      throw invalid('GLIDE has no option `role`. To read from a replica, set `readFrom` or `readReplicas`.');
    await this.#checkClientCertificate();
    const master = await this.resolver.master({ signal });
    await this.#checkTls();
    const port = await this.#listener.listen();
    signal.throwIfAborted();
    removeSocketFileAtExit();
    const config = glideConfigOf(
      this.#options,
      { port, secret: this.#listener.secret },
      this.#lease.database,
      master,
    );
    const client = await GlideClient.createClient(config);
    if (!config.addressResolver || this.#streams.length > 0) return client;
    client.close();
    throw new SwitchmasterError(
      'TIMED_OUT',
      "GLIDE's call of `addressResolver` failed, so it connected directly to the master and would miss a failover. Retry the command.",
    );
  }

  /** This precedes the wait for a master, which may reject a resolver without the certificate. */
  async #checkClientCertificate(): Promise<void> {
    if (this.#tls?.cert === undefined) return;
    const { tls } = await nodeConnectionOptions(this.resolver);
    if (String(tls?.cert) !== this.#tls.cert)
      throw invalid(
        "`mutualTls` is set, but the resolver's `node.tls` does not have that certificate. Move it to `cert` and `key` there.",
      );
  }

  async #checkTls(): Promise<void> {
    if (!this.#options.useTLS && !usesIam(this.#options)) return;
    const { tls } = await nodeConnectionOptions(this.resolver);
    if (this.#options.useTLS && !tls)
      throw invalid('`useTLS` is set, but the resolver connects without TLS. Set its `node.tls`.');
    if (usesIam(this.#options) && (tls?.cert ?? tls?.pfx ?? tls?.secureContext))
      throw invalid('`credentials.iamConfig` cannot be combined with a client certificate in `node.tls`.');
  }

  #created(client: GlideClient): void {
    if (this.#closing.signal.aborted) return client.close();
    this.client = client;
    this.#events.onReady();
  }

  #failed(error: unknown): void {
    this.#starting = undefined;
    if (this.#closing.signal.aborted) return;
    this.#events.onError(error);
    // Retry on a timer, because a subscriber sends no commands that would trigger another attempt.
    this.#retry = setTimeout(() => this.start(), retryMs);
    if (!this.#options.pubsubSubscriptions || (isSwitchmasterError(error) && error.permanent))
      this.#retry.unref();
  }

  #createStream(options: AdapterStreamOptions): FailoverStream {
    const stream = createAdapterStream(this.resolver, {
      ...options,
      database: 0,
      previous: this.#closedStream,
    });
    this.#closedStream = undefined;
    this.#streams.push(stream);
    this.#lease.acquire(stream);
    stream.on('close', () => {
      this.#streams = this.#streams.filter((other) => other !== stream);
      this.#closedStream = stream;
      this.#lease.release(stream);
    });
    // Without its resolver, the client will never have a connection again.
    stream.on(
      'error',
      (error) => isSwitchmasterError(error) && error.code === 'CLOSED' && this.#events.onError(error),
    );
    stream.on('connect', () => this.#events.onReady()).on('release', () => this.#events.onReady());
    stream.on('move', () => stream.hasLostWrites && this.lossyMoves++);
    return stream.on('auth', (credentials: Credentials) => (this.credentials = credentials));
  }
}

function invalid(message: string): SwitchmasterError {
  return new SwitchmasterError('INVALID_OPTION', message);
}
