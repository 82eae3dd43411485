import { DynamicCredentials, type StaticCredentials } from '../auth/credentials.ts';
import { isSentinelUser, recordSentinelUser } from '../auth/sentinel-users.ts';
import type { SwitchmasterError } from '../errors.ts';
import { isAuthError, isNoPasswordSet, isUnsupportedOrDenied, type Command } from './command.ts';
import type { Endpoint } from './dial.ts';
import { handshakeError, warnPasswordUnused } from './handshake-errors.ts';
import { redactServerText } from './redact.ts';
import { ReplyError, type Reply } from './resp/reply.ts';

/** Sends one command. An error reply is returned, not thrown. */
type Send = (command: Command) => Promise<Reply[]>;

/** Logs in on one connection, with `AUTH` or `HELLO`. */
export class Login {
  readonly #endpoint: Endpoint;
  readonly #credentials: StaticCredentials;
  readonly #send: Send;
  /** The `AUTH` that {@link start} has sent, until it succeeds. */
  #pending: Promise<void> | undefined;
  #isResp3 = false;

  constructor(endpoint: Endpoint, credentials: StaticCredentials, send: Send) {
    this.#endpoint = endpoint;
    this.#credentials = credentials;
    this.#send = send;
  }

  get hasPassword(): boolean {
    return this.#credentials.password !== undefined;
  }

  get isResp3(): boolean {
    return this.#isResp3;
  }

  /** Like {@link authenticate}, but saves a round trip: the next requests follow at once, and fail with its error. */
  start(): void {
    if (!this.hasPassword) return;
    this.#pending = this.authenticate();
    this.#pending.then(
      () => (this.#pending = undefined),
      () => {},
    );
  }

  /** Settles like `replies`, unless the login that {@link start} has sent fails. */
  ifAccepted(replies: Promise<Reply[]>): Promise<Reply[]> {
    if (this.#pending === undefined) return replies;
    replies.catch(() => {});
    return this.#pending.then(() => replies);
  }

  /** Sends `AUTH` if there is a password. A server that requires no password is not an error. */
  async authenticate(): Promise<void> {
    const { username, password, isShared } = this.#credentials;
    if (password === undefined) return;
    const user = username === undefined ? [] : [username];
    const command = ['AUTH', ...user, password];
    const [reply] = await this.#send(command);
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
    const [reply] = await this.#send(command);
    if (!(reply instanceof ReplyError)) {
      this.#accepted(credentials);
      this.#isResp3 = true;
      return true;
    }
    if (isUnsupportedOrDenied(reply) || isNoPasswordSet(reply)) return false;
    // Some servers reply NOAUTH even though `HELLO` included the password.
    if (password !== undefined && reply.code === 'NOAUTH') return false;
    if (this.#mayRetryWithoutCredentials(credentials) && isAuthError(reply)) return this.hello({});
    throw this.rejectionError(reply, command);
  }

  /** Builds the error for a rejected command, and reports rejected credentials to their source. */
  rejectionError(reply: ReplyError, command: Command): SwitchmasterError {
    const serverText = redactServerText(reply.message, this.#credentials);
    const error = handshakeError(this.#endpoint, reply, command, serverText, this.hasPassword);
    const { credentials } = this.#endpoint;
    if (error.code === 'AUTH_REFUSED' && credentials instanceof DynamicCredentials)
      credentials.onRejected(this.#credentials);
    return error;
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
    const [user] = await this.#send(['ACL', 'GETUSER', username]).catch(() => []);
    return user === null;
  }
}
