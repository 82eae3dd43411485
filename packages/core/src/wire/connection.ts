import type { Socket } from 'node:net';
import { TLSSocket, type PeerCertificate } from 'node:tls';
import { deadline, now } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';
import type { Question, Restriction } from './access.ts';
import { AskedCredentials, type SharedCredentials } from './credentials.ts';
import { dial, nameOf, problemOfTls, type Endpoint } from './dial.ts';
import { Quota } from './quota.ts';
import { commandName, isRefusal, isUnanswered, isUnasked, type Command } from './command.ts';
import { notLetIn, restriction, warnOfUnasked } from './refusal.ts';
import { asDecoded, asSaid } from './said.ts';
import { Decoder, type Sink } from './resp/decoder.ts';
import { encodePipeline } from './resp/encoder.ts';
import { ReplyError, type Push, type Reply } from './resp/reply.ts';

interface PendingReply {
  readonly expected: number;
  /** The command has several confirmations, but a single reply if it fails. */
  readonly errorEnds: boolean;
  readonly replies: Reply[];
  readonly inTime: () => void;
  resolve(replies: Reply[]): void;
  reject(error: Error): void;
}

/** No real deployment has as many events a second. More would keep the process from all other work. */
const maxPushesPerSecond = 5000;

/** One socket that speaks RESP: commands in, replies and pushes out, a deadline on every command. */
export class Connection {
  /** When the last byte came. */
  lastByteAt: number = now();
  readonly #endpoint: Endpoint;
  readonly #credentials: SharedCredentials;
  readonly #socket: Socket;
  readonly #decoder: Decoder;
  readonly #signal: AbortSignal;
  readonly #waiting: PendingReply[] = [];
  readonly #pushes: Quota = new Quota(maxPushesPerSecond);
  #heard = false;
  #closedBy: Error | undefined;
  #onClose: (error: Error) => void = () => {};
  #onPush: ((push: Push) => void) | undefined;

  /**
   * Asks for the credentials, and dials within the endpoint's connect timeout. `signal` ends the connection at
   * any time.
   */
  static async open(endpoint: Endpoint, signal: AbortSignal): Promise<Connection> {
    const credentials = await currentCredentials(endpoint, signal);
    return new Connection(endpoint, credentials, await dial(endpoint, signal), signal);
  }

  private constructor(
    endpoint: Endpoint,
    credentials: SharedCredentials,
    socket: Socket,
    signal: AbortSignal,
  ) {
    this.#endpoint = endpoint;
    this.#credentials = credentials;
    this.#socket = socket;
    const sink: Sink = { reply: (reply) => this.#settle(reply), push: (push) => this.#take(push) };
    this.#decoder = new Decoder(sink);
    this.#signal = signal;
    signal.addEventListener('abort', this.#aborted);
    if (signal.aborted) this.destroy();
    socket.on('data', this.#read).on('close', this.#closed).on('error', this.#failed);
  }

  /** The IP address and port of the peer. */
  get place(): string | undefined {
    const { remoteAddress, remotePort } = this.#socket;
    return remoteAddress && `${remoteAddress} ${remotePort}`;
  }

  get certificate(): PeerCertificate | undefined {
    return this.#socket instanceof TLSSocket ? this.#socket.getPeerCertificate() : undefined;
  }

  /** One command. An error reply is thrown, as it came. */
  async request(...args: Command): Promise<Reply> {
    const [reply] = await this.requestAll([args]);
    if (reply instanceof ReplyError) throw reply;
    return reply ?? null;
  }

  /** Several commands in one write. Error replies are returned, not thrown. */
  requestAll(commands: readonly Command[]): Promise<Reply[]> {
    return this.#send(commands, commands.length, false);
  }

  /**
   * `SUBSCRIBE`. Resolves when every channel is confirmed, and rejects if the server refuses. From then on messages
   * go to `onMessage`.
   */
  async subscribe(
    channels: readonly string[],
    onMessage: (channel: string, payload: string) => void,
  ): Promise<ReplyError | undefined> {
    const command = ['SUBSCRIBE', ...channels];
    this.#onPush = ({ kind, items: [channel, payload] }) => {
      if (kind === 'subscribe') this.#settle('OK');
      if (kind === 'message' && typeof channel === 'string' && typeof payload === 'string') {
        onMessage(channel, payload);
      }
    };
    const replies = await this.#send([command], channels.length, true);
    return replies.find((reply) => reply instanceof ReplyError);
  }

  /** `AUTH`, if there are credentials. A server without a password accepts the connection without. */
  async authenticate(): Promise<void> {
    const { username, password, isShared } = this.#credentials;
    if (password === undefined) return;
    const user = username === undefined ? [] : [username];
    const command = ['AUTH', ...user, password];
    const [reply] = await this.requestAll([command]);
    if (!(reply instanceof ReplyError)) return;
    if (isShared && isUnasked(reply)) return;
    // The reply to the next command shows whether the sentinel needs other credentials.
    if (this.#mayRetryWithoutCredentials(this.#credentials) && isRefusal(reply)) return;
    if (!isUnasked(reply)) throw this.refused(reply, command);
    warnOfUnasked(this.#endpoint);
  }

  /**
   * `HELLO 3`, which authenticates as well. Returns whether the server speaks RESP3. If not, call `authenticate()`.
   */
  async hello(credentials: SharedCredentials = this.#credentials): Promise<boolean> {
    const { username = 'default', password } = credentials;
    const auth = password === undefined ? [] : ['AUTH', username, password];
    const command = ['HELLO', 3, ...auth, 'SETNAME', 'switchmaster'];
    const [reply] = await this.requestAll([command]);
    if (!(reply instanceof ReplyError)) return true;
    const error: unknown = reply;
    if (isUnanswered(error) || isUnasked(reply)) return false;
    // Some servers answer NOAUTH although `HELLO` had the password.
    if (password !== undefined && reply.code === 'NOAUTH') return false;
    if (this.#mayRetryWithoutCredentials(credentials) && isRefusal(reply)) return this.hello({});
    throw this.refused(reply, command);
  }

  /** Never for a node: the client would run as `default`, with permissions that its own user may not have. */
  #mayRetryWithoutCredentials({ isShared = false }: SharedCredentials): boolean {
    return isShared && this.#endpoint.kind === 'sentinel';
  }

  /** The error for a command that the peer refused. */
  refused(reply: ReplyError, command: Command): SwitchmasterError {
    return notLetIn(this.#endpoint, reply, command, this.said(reply));
  }

  /** The message about a question that the peer does not answer. */
  restriction(question: Question, reply: ReplyError): Restriction {
    return restriction(this.#endpoint, question, reply);
  }

  /** The peer's words, for an error message. */
  said(error: Error): string {
    return asSaid(error.message, this.#credentials);
  }

  /** Calls `listener` once when the connection ends, or at once if it has ended. */
  onClose(listener: (error: Error) => void): void {
    this.#onClose = listener;
    if (this.#closedBy) listener(this.#closedBy);
  }

  /** Hands the socket to the caller, without any listener of this class. */
  detach(): Socket {
    const socket = this.#socket;
    this.#signal.removeEventListener('abort', this.#aborted);
    socket.off('data', this.#read).off('close', this.#closed).off('error', this.#failed);
    socket.ref();
    this.#closedBy = new SwitchmasterError('CLOSED', `${nameOf(this.#endpoint)}: the socket was handed over`);
    return socket;
  }

  destroy(error?: Error): void {
    this.#finish(error ?? new SwitchmasterError('CLOSED', `${nameOf(this.#endpoint)}: connection closed`));
    this.#socket.destroy();
  }

  #send(commands: readonly Command[], expected: number, errorEnds: boolean): Promise<Reply[]> {
    if (this.#closedBy) return Promise.reject(this.#closedBy);
    return new Promise((resolve, reject) => {
      const { commandTimeoutMs } = this.#endpoint;
      const inTime = deadline(commandTimeoutMs, () => {
        const what = [...new Set(commands.map(commandName))].join(', ');
        const message = `${nameOf(this.#endpoint)} did not answer ${what} within ${commandTimeoutMs} ms`;
        this.destroy(new SwitchmasterError('TIMED_OUT', message));
      });
      this.#waiting.push({ expected, errorEnds, replies: [], inTime, resolve, reject });
      this.#socket.write(encodePipeline(commands));
    });
  }

  readonly #read = (chunk: Buffer): void => {
    this.lastByteAt = now();
    this.#heard = true;
    try {
      this.#decoder.write(chunk);
    } catch (cause) {
      const { message } = cause as Error;
      const why = asDecoded(message, this.#credentials);
      const text = `${nameOf(this.#endpoint)} does not speak the Redis protocol: ${why}`;
      this.destroy(new SwitchmasterError('PROTOCOL_ERROR', text, why === message ? { cause } : undefined));
    }
  };

  readonly #aborted = (): void => this.destroy();
  readonly #failed = (cause: Error): void => this.#finish(this.#lost(cause.message, cause));
  readonly #closed = (): void => this.#finish(this.#lost('the peer closed the connection'));

  #lost(why: string, cause?: Error): SwitchmasterError {
    const { kind, tls } = this.#endpoint;
    const ofTls = cause && problemOfTls(kind, cause);
    if (ofTls)
      return new SwitchmasterError('PROTOCOL_ERROR', `${nameOf(this.#endpoint)} ${ofTls}`, { cause });
    const hint = !this.#heard && !tls ? ` (if it expects TLS, set \`${kind}.tls\`)` : '';
    const code = kind === 'sentinel' ? 'SENTINELS_UNREACHABLE' : 'MASTER_UNREACHABLE';
    return new SwitchmasterError(code, `${nameOf(this.#endpoint)} was lost: ${why}${hint}`, { cause });
  }

  #take(push: Push): void {
    if (!this.#pushes.take(now()))
      throw new Error(`more than ${maxPushesPerSecond} pushes came within a second`);
    this.#onPush?.(push);
  }

  #settle(reply: Reply): void {
    if (this.#onPush && isMessage(reply)) return this.#take({ kind: reply[0], items: reply.slice(1) });
    const first = this.#waiting[0];
    if (first === undefined) throw new Error('a reply came that nobody asked for');
    first.replies.push(reply);
    const ended = first.errorEnds && reply instanceof ReplyError;
    if (first.replies.length < first.expected && !ended) return;
    this.#waiting.shift();
    first.inTime();
    first.resolve(first.replies);
  }

  #finish(error: Error): void {
    if (this.#closedBy) return;
    this.#closedBy = error;
    this.#signal.removeEventListener('abort', this.#aborted);
    for (const waiting of this.#waiting.splice(0)) {
      waiting.inTime();
      waiting.reject(error);
    }
    this.#onClose(error);
  }
}

/** With RESP2, messages and confirmations come as replies. */
function isMessage(reply: Reply): reply is ['message' | 'subscribe', ...Reply[]] {
  return Array.isArray(reply) && (reply[0] === 'message' || reply[0] === 'subscribe');
}

/** The credentials for a connection that is made now. */
export async function currentCredentials(
  { credentials, credentialsTimeoutMs }: Pick<Endpoint, 'credentials' | 'credentialsTimeoutMs'>,
  signal: AbortSignal,
): Promise<SharedCredentials> {
  return credentials instanceof AskedCredentials
    ? await credentials.ask(credentialsTimeoutMs, signal)
    : credentials;
}
