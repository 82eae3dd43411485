import type { Socket } from 'node:net';
import { TLSSocket, type PeerCertificate } from 'node:tls';
import { addressKey } from '../address.ts';
import { deadline, nextTick, now } from '../clock.ts';
import { SwitchmasterError, toSentence, type SwitchmasterErrorCode } from '../errors.ts';
import type { Query, Restriction } from '../auth/permissions.ts';
import { currentCredentials, DynamicCredentials, type StaticCredentials } from '../auth/credentials.ts';
import { dial, describeEndpoint, describeTlsError, hasReplied, reset, type Endpoint } from './dial.ts';
import { connectWithFallback } from './plain-text-fallback.ts';
import { RateLimiter } from './rate-limiter.ts';
import { commandName, isAuthError, isUnsupportedOrDenied, isNoPasswordSet, type Command } from './command.ts';
import { handshakeError, restriction, warnPasswordUnused } from './handshake-errors.ts';
import { redactDecoderError, redactServerText } from './redact.ts';
import { isSentinelUser, recordSentinelUser } from '../auth/sentinel-users.ts';
import { Decoder, type Sink } from './resp/decoder.ts';
import { encodePipeline } from './resp/encoder.ts';
import { ReplyError, type Push, type Reply } from './resp/reply.ts';

interface PendingReply {
  readonly expected: number;
  /** For `SUBSCRIBE`, which gets one confirmation per channel but only one reply if it fails. */
  readonly endsOnError: boolean;
  readonly replies: Reply[];
  readonly cancelDeadline: () => void;
  resolve(replies: Reply[]): void;
  reject(error: Error): void;
}

/** Far above any real deployment. A flood of push messages would starve the event loop. */
const maxPushesPerSecond = 5000;

/** Shared, because capturing a stack trace would add to the cost of every client's connection. */
const detached = new SwitchmasterError('CLOSED', 'The socket was detached from this connection.');

/** A minimal RESP client on one socket. Every command has a timeout. */
export class Connection {
  /** When data was last received. */
  lastByteAt: number = now();
  /** The remote IP address and port. A closed socket no longer has them. */
  readonly peer: string | undefined;
  readonly #endpoint: Endpoint;
  readonly #credentials: StaticCredentials;
  readonly #socket: Socket;
  readonly #decoder: Decoder;
  readonly #signal: AbortSignal;
  readonly #pending: PendingReply[] = [];
  readonly #pushes: RateLimiter = new RateLimiter(maxPushesPerSecond);
  /** The `AUTH` that {@link startAuthentication} has sent, until it succeeds. */
  #authentication: Promise<void> | undefined;
  #hasReceivedData = false;
  #replyCount = 0;
  /** The first reply, if it is an error and no other has followed. A full server sends one before it disconnects. */
  #refusal: ReplyError | undefined;
  #closedBy: Error | undefined;
  #onClose: (error: Error) => void = () => {};
  #onPush: ((push: Push) => void) | undefined;

  /** Gets the current credentials and connects, without authenticating. `signal` closes the connection at any time. */
  static async open(endpoint: Endpoint, signal: AbortSignal): Promise<Connection> {
    const credentials = await currentCredentials(endpoint.credentials, endpoint.credentialsTimeoutMs, signal);
    const connect = async (target: Endpoint): Promise<Connection> =>
      new Connection(target, credentials, await dial(target, signal), signal);
    return await connectWithFallback(endpoint, connect);
  }

  private constructor(
    endpoint: Endpoint,
    credentials: StaticCredentials,
    socket: Socket,
    signal: AbortSignal,
  ) {
    this.#endpoint = endpoint;
    this.#credentials = credentials;
    this.#socket = socket;
    this.peer = socket.remoteAddress && `${socket.remoteAddress} ${socket.remotePort}`;
    const sink: Sink = { reply: (reply) => this.#handleReply(reply), push: (push) => this.#handlePush(push) };
    this.#decoder = new Decoder(sink, endpoint.replyLimits);
    this.#signal = signal;
    signal.addEventListener('abort', this.#onAbort);
    if (signal.aborted) this.destroy();
    socket.on('data', this.#onData).on('close', this.#onSocketClose).on('error', this.#onSocketError);
  }

  get hasPassword(): boolean {
    return this.#credentials.password !== undefined;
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
    const replies = this.#send(commands, commands.length, false);
    if (this.#authentication === undefined) return replies;
    replies.catch(() => {});
    return this.#authentication.then(() => replies);
  }

  /** Subscribes to channels. Resolves when all are confirmed, or with the error reply if the server denies it. */
  async subscribe(
    channels: readonly string[],
    onMessage: (channel: string, payload: string) => void,
  ): Promise<ReplyError | undefined> {
    const command = ['SUBSCRIBE', ...channels];
    this.#onPush = ({ kind, items: [channel, payload] }) => {
      if (kind === 'subscribe') this.#handleReply('OK');
      if (kind === 'message' && typeof channel === 'string' && typeof payload === 'string') {
        onMessage(channel, payload);
      }
    };
    const replies = await this.#send([command], channels.length, true);
    return replies.find((reply) => reply instanceof ReplyError);
  }

  /** Like {@link authenticate}, but saves a round trip: the next requests follow at once, and fail with its error. */
  startAuthentication(): void {
    if (!this.hasPassword) return;
    this.#authentication = this.authenticate();
    this.#authentication.then(
      () => (this.#authentication = undefined),
      () => {},
    );
  }

  /** Sends `AUTH` if there is a password. A server that requires no password is not an error. */
  async authenticate(): Promise<void> {
    const { username, password, isShared } = this.#credentials;
    if (password === undefined) return;
    const user = username === undefined ? [] : [username];
    const command = ['AUTH', ...user, password];
    const [reply] = await this.#send([command], 1, false);
    if (!(reply instanceof ReplyError)) return this.#accepted(this.#credentials);
    if (isShared && isNoPasswordSet(reply)) return;
    // The reply to the next command shows whether the sentinel needs other credentials.
    if (this.#mayRetryWithoutCredentials(this.#credentials) && isAuthError(reply)) return;
    if (!isNoPasswordSet(reply) && !(await this.#isForSentinelsOnly(reply)))
      throw this.rejectionError(reply, command);
    warnPasswordUnused(this.#endpoint);
  }

  /** Sends `HELLO 3` with the credentials. Returns whether the server supports RESP3. If not, call `authenticate()`. */
  async hello(credentials: StaticCredentials = this.#credentials): Promise<boolean> {
    const { username = 'default', password } = credentials;
    const auth = password === undefined ? [] : ['AUTH', username, password];
    const command = ['HELLO', 3, ...auth, 'SETNAME', 'switchmaster'];
    const [reply] = await this.requestAll([command]);
    if (!(reply instanceof ReplyError)) {
      this.#accepted(credentials);
      return true;
    }
    const error: unknown = reply;
    if (isUnsupportedOrDenied(error) || isNoPasswordSet(reply)) return false;
    // Some servers reply NOAUTH even though `HELLO` included the password.
    if (password !== undefined && reply.code === 'NOAUTH') return false;
    if (this.#mayRetryWithoutCredentials(credentials) && isAuthError(reply)) return this.hello({});
    throw this.rejectionError(reply, command);
  }

  /**
   * Allowed only for sentinels. On a node, the client would run as the `default` user, which may have more permissions
   * than its own user.
   */
  #mayRetryWithoutCredentials({ isShared = false }: StaticCredentials): boolean {
    return isShared && this.#endpoint.kind === 'sentinel';
  }

  #accepted(credentials: StaticCredentials): void {
    if (credentials.isShared && this.#endpoint.kind === 'sentinel') recordSentinelUser(credentials);
  }

  /**
   * Whether the URL's user exists only on the sentinels, and this node needs no password. A wrong password or a mistyped
   * username must still fail, or the client would run as the `default` user.
   */
  async #isForSentinelsOnly(refusal: ReplyError): Promise<boolean> {
    const { username, isShared } = this.#credentials;
    if (!isShared || username === undefined || !isSentinelUser(this.#credentials)) return false;
    // Servers before Redis 6 have no users.
    if (/wrong number of arguments/i.test(refusal.message)) return true;
    const [user] = await this.#send([['ACL', 'GETUSER', username]], 1, false).catch(() => []);
    return user === null;
  }

  /** Builds the error for a rejected command, and reports rejected credentials to their source. */
  rejectionError(reply: ReplyError, command: Command): SwitchmasterError {
    const error = handshakeError(this.#endpoint, reply, command, this.redact(reply), this.hasPassword);
    const { credentials } = this.#endpoint;
    if (error.code === 'AUTH_REFUSED' && credentials instanceof DynamicCredentials)
      credentials.onRejected(this.#credentials);
    return error;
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

  /** A socket emits `close` only some time after it has ended. */
  get isClosed(): boolean {
    return this.#closedBy !== undefined || this.#socket.destroyed || this.#socket.readableEnded;
  }

  /** Removes this object's listeners from the socket and passes ownership to the caller. */
  detach(): Socket {
    const socket = this.#socket;
    this.#signal.removeEventListener('abort', this.#onAbort);
    socket.off('data', this.#onData).off('close', this.#onSocketClose).off('error', this.#onSocketError);
    socket.ref();
    this.#closedBy = detached;
    return socket;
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
    socket.off('data', this.#onData).resume().end();
  }

  destroy(error?: Error): void {
    this.#finish(error ?? this.#closedLocally());
    this.#socket.destroy();
  }

  #closedLocally(): Error {
    return this.#error('CLOSED', 'is no longer connected: the connection was closed locally');
  }

  #send(commands: readonly Command[], expected: number, endsOnError: boolean): Promise<Reply[]> {
    if (this.#closedBy) return Promise.reject(this.#closedBy);
    return new Promise((resolve, reject) => {
      const { commandTimeoutMs } = this.#endpoint;
      const cancelDeadline = deadline(commandTimeoutMs, () => {
        const names = [...new Set(commands.map(commandName))].join(', ');
        if (this.#endpoint.resetsOnTimeout) reset(this.#socket);
        this.destroy(this.#error('TIMED_OUT', `did not reply to ${names} within ${commandTimeoutMs} ms`));
      });
      this.#pending.push({ expected, endsOnError, replies: [], cancelDeadline, resolve, reject });
      if (!this.#hasReceivedData || this.#endpoint.resetsOnTimeout) {
        // If the server has closed the connection, a second write would fail and discard the unread reply that says why.
        // After a reset, a server that was stalled runs only the first TLS record, which must hold a whole transaction.
        this.#socket.cork();
        nextTick(() => this.#socket.uncork());
      }
      this.#socket.write(encodePipeline(commands));
    });
  }

  readonly #onData = (chunk: Buffer): void => {
    this.lastByteAt = now();
    try {
      this.#decoder.write(chunk);
      if (!this.#hasReceivedData) this.#endpoint.replied.add(addressKey(this.#endpoint.address));
      this.#hasReceivedData = true;
    } catch (cause) {
      const { message } = cause as Error;
      const redacted = redactDecoderError(message, this.#credentials);
      const options = redacted === message ? { cause } : undefined;
      this.destroy(this.#error('PROTOCOL_ERROR', `sent invalid RESP: ${redacted}`, options));
    }
  };

  readonly #onAbort = (): void => this.destroy();
  readonly #onSocketError = (cause: Error): void =>
    this.#finish(this.#connectionLostError(cause.message, cause));
  readonly #onSocketClose = (): void =>
    this.#finish(this.#connectionLostError('the server closed the connection'));

  #connectionLostError(reason: string, cause?: Error): SwitchmasterError {
    const { kind, tls } = this.#endpoint;
    const tlsProblem = cause && describeTlsError(this.#endpoint, cause);
    if (tlsProblem) return this.#error('PROTOCOL_ERROR', tlsProblem, { cause });
    const hint = !tls && !hasReplied(this.#endpoint) ? `. If it expects TLS, set \`${kind}.tls\`` : '';
    const code = kind === 'sentinel' ? 'SENTINELS_UNREACHABLE' : 'MASTER_UNREACHABLE';
    const refusal = this.#refusal && new ReplyError(this.redact(this.#refusal));
    if (refusal) return this.#error(code, `rejected the connection: ${refusal.message}`, { cause: refusal });
    return this.#error(code, `disconnected: ${reason}${hint}`, { cause });
  }

  #error(code: SwitchmasterErrorCode, problem: string, options?: { cause: unknown }): SwitchmasterError {
    return new SwitchmasterError(code, toSentence(`${describeEndpoint(this.#endpoint)} ${problem}`), options);
  }

  #handlePush(push: Push): void {
    if (!this.#pushes.take(now()))
      throw new Error(`more than ${maxPushesPerSecond} push messages arrived within a second`);
    this.#onPush?.(push);
  }

  #handleReply(reply: Reply): void {
    if (this.#onPush && isMessage(reply)) return this.#handlePush({ kind: reply[0], items: reply.slice(1) });
    this.#refusal = this.#replyCount++ === 0 && reply instanceof ReplyError ? reply : undefined;
    const first = this.#pending[0];
    if (first === undefined) throw new Error('a reply arrived with no command pending');
    first.replies.push(reply);
    const ended = first.endsOnError && reply instanceof ReplyError;
    if (first.replies.length < first.expected && !ended) return;
    this.#pending.shift();
    first.cancelDeadline();
    first.resolve(first.replies);
  }

  #finish(error: Error): void {
    if (this.#closedBy) return;
    this.#closedBy = error;
    this.#signal.removeEventListener('abort', this.#onAbort);
    for (const pending of this.#pending.splice(0)) {
      pending.cancelDeadline();
      pending.reject(error);
    }
    this.#onClose(error);
  }
}

/** With RESP2, pub/sub messages and confirmations arrive as ordinary array replies. */
function isMessage(reply: Reply): reply is ['message' | 'subscribe', ...Reply[]] {
  return Array.isArray(reply) && (reply[0] === 'message' || reply[0] === 'subscribe');
}
