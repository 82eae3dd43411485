import type { Socket } from 'node:net';
import { TLSSocket, type PeerCertificate } from 'node:tls';
import { addressKey } from '../address.ts';
import { deadline } from '../clock.ts';
import { SwitchmasterError, toSentence, type SwitchmasterErrorCode } from '../errors.ts';
import type { Query, Restriction } from '../auth/permissions.ts';
import { currentCredentials, type StaticCredentials } from '../auth/credentials.ts';
import { hasStoppedWaiting } from '../waiters.ts';
import {
  dial,
  describeEndpoint,
  describeTlsError,
  hasReplied,
  peerOf,
  reasonOf,
  reset,
  type Endpoint,
} from './dial.ts';
import { RespSocket } from './resp-socket.ts';
import { commandName, type Command } from './command.ts';
import { restriction } from './handshake-errors.ts';
import { Login } from './login.ts';
import { redactDecoderError, redactServerText } from './redact.ts';
import { ReplyError, ReplyTooLargeError, type Reply } from './resp/reply.ts';
import { logGiveUp } from './slow/log.ts';
import type { RetriedEndpoint, SlowConnections } from './slow/slow-connections.ts';

/** Shared, because capturing a stack trace would add to the cost of every client's connection. */
const detached = new SwitchmasterError('CLOSED', 'The socket was detached from this connection.');

/** A minimal RESP client on one socket. Every command has a timeout. */
export class RespConnection {
  /** The remote IP address and port. A closed socket no longer has them. */
  readonly peer: string | undefined;
  readonly login: Login;
  readonly #endpoint: Endpoint;
  readonly #credentials: StaticCredentials;
  readonly #socket: Socket;
  readonly #resp: RespSocket;
  readonly #signal: AbortSignal;
  /** `undefined` unless the socket can serve another attempt. */
  #slowConnections: SlowConnections | undefined;
  /** Whether the socket belongs to {@link SlowConnections} now. */
  #isKept = false;
  #closedBy: Error | undefined;
  #onClose: (error: Error) => void = () => {};
  #onMessage: ((channel: string, payload: string) => void) | undefined;

  /** Gets the current credentials and connects, without authenticating. `signal` closes the connection at any time. */
  static async open(endpoint: RetriedEndpoint, signal: AbortSignal): Promise<RespConnection> {
    const credentials = await currentCredentials(endpoint.credentials, endpoint.credentialsTimeoutMs, signal);
    const resp =
      endpoint.tls && endpoint.slowConnections
        ? await endpoint.slowConnections.open({ endpoint, credentials, signal })
        : new RespSocket(await dial(endpoint, signal), endpoint.replyLimits);
    return new RespConnection(endpoint, credentials, resp, signal);
  }

  private constructor(
    endpoint: RetriedEndpoint,
    credentials: StaticCredentials,
    resp: RespSocket,
    signal: AbortSignal,
  ) {
    const { socket } = resp;
    this.#endpoint = endpoint;
    this.#credentials = credentials;
    this.login = new Login(endpoint, credentials, (command) => this.#send([command], 1, false));
    this.#socket = socket;
    this.peer = peerOf(socket);
    this.#resp = resp;
    this.#slowConnections = endpoint.tls && endpoint.slowConnections;
    const key = addressKey(endpoint.address);
    resp.listener = {
      replied: () => endpoint.replied.add(key),
      message: (channel, payload) => this.#onMessage?.(channel, payload),
      invalid: (cause) => this.destroy(this.#invalidReplyError(cause)),
      lost: (cause) => this.#finish(this.#connectionLostError(cause)),
    };
    this.#signal = signal;
    signal.addEventListener('abort', this.#onAbort);
    if (signal.aborted) this.#onAbort();
  }

  /** When data was last received. */
  get lastByteAt(): number {
    return this.#resp.lastByteAt;
  }

  /** Whether the socket stays open for the next attempt if a command that is sent now times out. */
  get outlastsTimeout(): boolean {
    return this.#slowConnections?.waitsForReply(this.#resp, this.#endpoint) ?? false;
  }

  /** Whether the socket has had replies, but none in time since an earlier attempt timed out on it. */
  get hasStoppedReplying(): boolean {
    return this.#resp.hasReceivedData && this.#resp.keptSince !== undefined;
  }

  /** Whether the server has been slow recently, so that this socket is worth keeping for the next attempt. */
  get isServerSlow(): boolean {
    return this.#slowConnections?.wasSlow(this.#endpoint) ?? false;
  }

  get certificate(): PeerCertificate | undefined {
    if (!(this.#socket instanceof TLSSocket)) return undefined;
    const certificate = this.#socket.getPeerCertificate(true);
    // A root is its own issuer, which would make `JSON.stringify()` throw.
    return certificate && Object.defineProperty(certificate, 'issuerCertificate', { enumerable: false });
  }

  /** Sends one command. An error reply is thrown. */
  async request(...args: Command): Promise<Reply> {
    const [reply] = await this.requestAll([args]);
    if (reply instanceof ReplyError) throw reply;
    return reply ?? null;
  }

  /** Sends several commands in one write. Error replies are returned, not thrown. */
  requestAll(commands: readonly Command[]): Promise<Reply[]> {
    return this.login.ifAccepted(this.#send(commands, commands.length, false));
  }

  /** Subscribes to channels. Resolves when all are confirmed, or with the error reply if the server denies it. */
  async subscribe(
    channels: readonly string[],
    onMessage: (channel: string, payload: string) => void,
  ): Promise<ReplyError | undefined> {
    const command = ['SUBSCRIBE', ...channels];
    this.#onMessage = onMessage;
    // With RESP2, a subscribed socket accepts no login.
    if (!this.login.isResp3) this.#slowConnections = undefined;
    const replies = await this.#send([command], channels.length, true);
    return replies.find((reply) => reply instanceof ReplyError);
  }

  restriction(query: Query, reply: ReplyError): Restriction {
    return restriction(this.#endpoint, query, reply);
  }

  /** The error's message with this connection's credentials removed. */
  redact(error: Error): string {
    return redactServerText(error.message, this.#credentials);
  }

  /** Calls `listener` once when the connection closes, or immediately if it already has. */
  onClose(listener: (error: Error) => void): void {
    this.#onClose = listener;
    if (this.#closedBy) listener(this.#closedBy);
  }

  get isClosed(): boolean {
    return this.#closedBy !== undefined || this.#resp.isClosed;
  }

  /** Waits for the replies that an earlier attempt has left in flight on this socket. Any other request does that too. */
  async skipEarlierReplies(): Promise<void> {
    if (this.#resp.awaitsReplySince !== undefined) await this.requestAll([['PING']]);
  }

  /**
   * Removes this object's listeners from the socket and passes ownership to the caller. No reply may be in flight, or the
   * caller would take it for the reply to its first command; see {@link skipEarlierReplies}.
   */
  detach(): Socket {
    this.#signal.removeEventListener('abort', this.#onAbort);
    this.#closedBy = detached;
    return this.#resp.detach().ref();
  }

  /** Keeps a detached socket that has not been used for the next attempt. */
  takeBack(): void {
    this.#resp.attach().unref();
    this.#passSocketOn();
  }

  /** Like {@link destroy}, but first sends the commands of this tick. It does not wait for their replies. */
  close(): void {
    const socket = this.#socket;
    if (this.#closedBy) return;
    if (socket.writableCorked === 0) return this.destroy();
    this.#finish(this.#closedLocally());
    // On Node.js 26, `destroy()` right after a TLS handshake discards even what was written before it.
    socket.once(
      'close',
      deadline(this.#endpoint.commandTimeoutMs, () => socket.destroy()),
    );
    this.#resp.detach().resume().end();
  }

  destroy(error?: Error): void {
    if (this.#isKept) return;
    this.#finish(error ?? this.#closedLocally());
    this.#socket.destroy();
  }

  /** Like {@link destroy}, for a caller that may connect again soon. If the server is slow, that reuses the socket. */
  release(): void {
    const isWorthKeeping =
      this.#resp.awaitsReplySince === undefined ? this.isServerSlow : this.outlastsTimeout;
    if (isWorthKeeping) this.#keep(this.#closedLocally());
    else this.destroy();
  }

  /** Closes this connection, but not its socket. */
  #keep(error: Error): void {
    if (this.#closedBy || !this.#slowConnections) return this.destroy(error);
    this.#passSocketOn();
    this.#finish(error);
  }

  #passSocketOn(): void {
    this.#isKept = true;
    this.#resp.listener = undefined;
    this.#slowConnections?.keep(this.#resp, {
      endpoint: this.#endpoint,
      credentials: this.#credentials,
      signal: this.#signal,
    });
  }

  #closedLocally(): Error {
    return this.#error('CLOSED', 'is no longer connected: the connection was closed locally');
  }

  #send(commands: readonly Command[], expected: number, endsOnError: boolean): Promise<Reply[]> {
    if (this.#closedBy) return Promise.reject(this.#closedBy);
    return new Promise((resolve, reject) => {
      const { commandTimeoutMs } = this.#endpoint;
      this.#slowConnections?.recordCommand(this.#resp, this.#endpoint);
      const { outlastsTimeout } = this;
      const cancelDeadline = deadline(commandTimeoutMs, () => {
        const names = [...new Set(commands.map(commandName))].join(', ');
        if (this.#endpoint.resetsOnTimeout) reset(this.#socket);
        const error = this.#error('TIMED_OUT', `did not reply to ${names} within ${commandTimeoutMs} ms`);
        if (outlastsTimeout) return this.#keep(error);
        if (this.#resp.keptSince !== undefined) logGiveUp(this.#resp, this.#endpoint, 'limit');
        this.destroy(error);
      });
      this.#resp.send({
        ...{ commands, expected, endsOnError },
        // If the server has closed the connection, a second write would fail and discard the unread reply that says why.
        // After a reset, a server that was stalled runs only the first TLS record, which must hold a whole transaction.
        isCorked: !this.#resp.hasReceivedData || this.#endpoint.resetsOnTimeout === true,
        resolve: (replies) => {
          cancelDeadline();
          resolve(replies);
        },
        reject: (error) => {
          cancelDeadline();
          reject(error);
        },
      });
    });
  }

  readonly #onAbort = (): void => (hasStoppedWaiting(this.#signal) ? this.release() : this.destroy());

  #invalidReplyError(cause: Error): SwitchmasterError {
    const redacted = redactDecoderError(cause.message, this.#credentials);
    const reason = cause instanceof ReplyTooLargeError ? 'reply-too-large' : undefined;
    const options = { reason, ...(redacted === cause.message && { cause }) } as const;
    return this.#error('PROTOCOL_ERROR', `sent invalid RESP: ${redacted}`, options);
  }

  #connectionLostError(cause: Error | undefined): SwitchmasterError {
    const { kind, tls } = this.#endpoint;
    const tlsProblem = cause && describeTlsError(this.#endpoint, cause);
    if (tlsProblem) return this.#error('PROTOCOL_ERROR', tlsProblem, { cause, reason: reasonOf(cause) });
    const hint = !tls && !hasReplied(this.#endpoint) ? `. If it expects TLS, set \`${kind}.tls\`` : '';
    const code = kind === 'sentinel' ? 'SENTINELS_UNREACHABLE' : 'MASTER_UNREACHABLE';
    const refusal = this.#resp.refusal && new ReplyError(this.redact(this.#resp.refusal));
    if (refusal) return this.#error(code, `rejected the connection: ${refusal.message}`, { cause: refusal });
    const problem = `disconnected: ${cause?.message ?? 'the server closed the connection'}${hint}`;
    return this.#error(code, problem, { cause, reason: cause ? undefined : 'disconnected' });
  }

  #error(
    code: SwitchmasterErrorCode,
    problem: string,
    options?: ConstructorParameters<typeof SwitchmasterError>[2],
  ): SwitchmasterError {
    return new SwitchmasterError(code, toSentence(`${describeEndpoint(this.#endpoint)} ${problem}`), options);
  }

  #finish(error: Error): void {
    if (this.#closedBy) return;
    this.#closedBy = error;
    this.#signal.removeEventListener('abort', this.#onAbort);
    this.#resp.rejectAll(error);
    this.#onClose(error);
  }
}
