import { connect as connectTcp, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { formatAddress } from './address.ts';
import { encodeCommand, type Reply, ReplyError, RespParser, toList, toText } from './resp.ts';

/** Address and credentials of a server. */
export interface RedisClientOptions {
  readonly host: string;
  readonly port: number;
  /** The ACL user. Default: `default`. */
  readonly username?: string | undefined;
  /** Default: none, and no `AUTH` is sent. */
  readonly password?: string | undefined;
  /** The CA certificate to trust, in PEM format. Setting it enables TLS. Default: no TLS. */
  readonly ca?: string | undefined;
  /** The client certificate in PEM format. Default: none. */
  readonly cert?: string | undefined;
  /** The private key of `cert`, in PEM format. */
  readonly key?: string | undefined;
  /** Skips the verification of the server's certificate. Default: `false`. */
  readonly anyCertificate?: boolean | undefined;
  /** The timeout for connecting and for each reply, in milliseconds. 0 disables it. Default: 10000. */
  readonly timeoutMs?: number | undefined;
  /** Called with each message of a subscription. */
  readonly onMessage?: ((channel: string, payload: string) => void) | undefined;
  /** Called once when the connection ends, for any reason. */
  readonly onClose?: (() => void) | undefined;
}

interface Pending {
  readonly resolve: (reply: Reply) => void;
  readonly reject: (error: Error) => void;
  readonly timer: NodeJS.Timeout | undefined;
}

/** Long enough to outlast a stall on a busy machine. */
const defaultTimeoutMs = 10_000;

const messageKinds = new Set(['message', 'pmessage']);

/**
 * A minimal client for querying a node or a sentinel in tests: one connection, RESP2, no reconnects and no offline
 * queue. Not for production.
 *
 * @example
 * ```ts
 * const client = await connectRedis({ host: '127.0.0.1', port: 6379 });
 * await client.command('SET', 'key', 'value');
 * client.close();
 * ```
 */
export class RedisClient implements Disposable {
  readonly #socket: Socket;
  readonly #options: RedisClientOptions;
  readonly #parser = new RespParser();
  readonly #pending: Pending[] = [];
  #failure: Error | undefined;

  /** Use {@link connectRedis}. */
  constructor(socket: Socket, options: RedisClientOptions) {
    this.#socket = socket;
    this.#options = options;
    socket.setNoDelay(true);
    socket.on('data', (bytes: Buffer) => this.#read(bytes));
    socket.on('error', (error) => this.#fail(error));
    socket.on('close', () => {
      this.#fail(new Error(`${formatAddress(this.#options)} closed the connection`));
      this.#options.onClose?.();
    });
  }

  /** False once the connection is closed. */
  get open(): boolean {
    return this.#failure === undefined;
  }

  /**
   * Sends one command. Rejects with a {@link ReplyError} for an error reply. If the connection breaks or the command
   * times out, it rejects with another error and the connection is closed.
   */
  command(...args: readonly (string | number)[]): Promise<Reply> {
    return new Promise((resolve, reject) => {
      if (this.#failure) return reject(this.#failure);
      const { timeoutMs = defaultTimeoutMs } = this.#options;
      const onTimeout = (): void =>
        this.#fail(
          new Error(`${formatAddress(this.#options)} did not reply to ${args[0]} within ${timeoutMs} ms`),
        );
      const timer = timeoutMs > 0 ? setTimeout(onTimeout, timeoutMs) : undefined;
      this.#pending.push({ resolve, reject, timer });
      this.#socket.write(encodeCommand(args));
    });
  }

  /** Closes the connection immediately. */
  close(): void {
    this.#fail(new Error('The client was closed'));
  }

  /** The same as {@link close}. */
  [Symbol.dispose](): void {
    this.close();
  }

  #read(bytes: Buffer): void {
    for (const { push, value } of this.#parser.push(bytes)) {
      const items = toList(value);
      if (messageKinds.has(toText(items[0]))) {
        this.#options.onMessage?.(toText(items.at(-2)), toText(items.at(-1)));
      } else if (!push) {
        this.#settle(value);
      }
    }
  }

  #settle(value: Reply): void {
    const pending = this.#pending.shift();
    if (!pending) return;
    clearTimeout(pending.timer);
    if (value instanceof ReplyError) pending.reject(value);
    else pending.resolve(value);
  }

  #fail(error: Error): void {
    this.#failure ??= error;
    this.#socket.destroy();
    for (const { reject, timer } of this.#pending.splice(0)) {
      clearTimeout(timer);
      reject(error);
    }
  }
}

/**
 * Connects and authenticates.
 *
 * @example
 * ```ts
 * using client = await connectRedis({ host: '127.0.0.1', port: 26379, timeoutMs: 500 });
 * await client.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
 * ```
 */
export async function connectRedis(options: RedisClientOptions): Promise<RedisClient> {
  const client = new RedisClient(await dial(options), options);
  const { username, password } = options;
  try {
    if (password !== undefined) {
      await client.command('AUTH', ...(username === undefined ? [] : [username]), password);
    }
  } catch (error) {
    client.close();
    throw error;
  }
  return client;
}

function dial(options: RedisClientOptions): Promise<Socket> {
  const { host, port, ca, cert, key, anyCertificate = false, timeoutMs = defaultTimeoutMs } = options;
  // Verify only the CA and not the host name, because all servers of a cluster share one certificate.
  const socket = ca
    ? connectTls({
        host,
        port,
        ca,
        cert,
        key,
        rejectUnauthorized: !anyCertificate,
        checkServerIdentity: () => undefined,
      })
    : connectTcp({ host, port });
  return new Promise((resolve, reject) => {
    const fail = (error: Error): void => {
      clearTimeout(timer);
      socket.destroy();
      reject(error);
    };
    const onTimeout = (): void =>
      fail(new Error(`Connecting to ${formatAddress(options)} timed out after ${timeoutMs} ms`));
    const timer = timeoutMs > 0 ? setTimeout(onTimeout, timeoutMs) : undefined;
    socket.once('error', fail);
    socket.once(ca ? 'secureConnect' : 'connect', () => {
      clearTimeout(timer);
      socket.off('error', fail);
      resolve(socket);
    });
  });
}
