import { createServer, type Server, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { type FakeReply, encodeReply, type Protocol, Status } from './reply.ts';
import { FakeConnection } from './fake-connection.ts';
import { ReplyError } from '../wire/resp.ts';

/** A command that a fake server has received. */
export interface ReceivedCommand {
  /** The number of the connection, from 1. */
  readonly connection: number;
  readonly args: readonly string[];
  /** The whole command: `SENTINEL MASTER mymaster`. */
  readonly text: string;
}

/** Options of all fake servers. */
export interface FakeServerOptions {
  /** The address to listen on. Default: `127.0.0.1`. */
  readonly host?: string | undefined;
  /** The port to listen on. Default: 0, which picks a free one. */
  readonly port?: number | undefined;
  /** The highest RESP version. With 2, `HELLO` is an unknown command, as before Redis 6.0. Default: 3. */
  readonly protocol?: Protocol | undefined;
  /** The password that clients must send in `AUTH` or `HELLO`. Default: none. */
  readonly password?: string | undefined;
  /** The user that has {@link password}. Default: `default`. */
  readonly username?: string | undefined;
  /** Accepts only TLS connections, with this certificate in PEM format. Default: no TLS. */
  readonly tls?: { readonly key: string; readonly cert: string } | undefined;
}

/** A reply as raw RESP, or a function that returns one. */
export type RawReply = string | ((args: readonly string[]) => string);

interface Rule {
  raw?: RawReply | undefined;
  delayMs?: number | undefined;
  hanging?: Promise<void> | undefined;
  resume?: (() => void) | undefined;
}

/**
 * A scripted RESP server that produces rare faults on demand. The base class of `FakeSentinel` and `FakeNode`.
 *
 * A `command` parameter is a command name, optionally with its subcommand (`ping`, `sentinel master`), or `*` for all
 * commands. Case is ignored, and the most specific match wins.
 */
export abstract class FakeServer implements AsyncDisposable {
  readonly #options: FakeServerOptions;
  readonly #server: Server;
  readonly #connections = new Set<FakeConnection>();
  readonly #received: ReceivedCommand[] = [];
  readonly #rules = new Map<string, Rule>();
  #accepted = 0;
  readonly #host: string;
  #port = 0;

  protected constructor(options: FakeServerOptions) {
    this.#options = options;
    this.#host = options.host ?? '127.0.0.1';
    this.#server = createServer((socket) => this.#accept(socket));
  }

  /** The host that clients connect to. */
  get host(): string {
    return this.#host;
  }

  /** The port that clients connect to. */
  get port(): number {
    return this.#port;
  }

  /** How many clients are connected. */
  get connections(): number {
    return this.#connections.size;
  }

  /** How many clients have connected so far. */
  get accepted(): number {
    return this.#accepted;
  }

  /** All received commands in order of arrival, including those that hang. */
  get received(): readonly ReceivedCommand[] {
    return this.#received;
  }

  /** Withholds the reply to a command, and to all later commands on that connection, until {@link resume}. */
  hang(command = '*'): void {
    const rule = this.#rule(command);
    rule.hanging ??= new Promise((resolve) => (rule.resume = resolve));
  }

  /** Undoes {@link hang} for one command, or by default for all. */
  resume(command?: string): void {
    const rules = command === undefined ? [...this.#rules.values()] : [this.#rule(command)];
    for (const rule of rules) {
      rule.resume?.();
      rule.hanging = undefined;
    }
  }

  /** Delays the replies to a command. Pass 0 to remove the delay. */
  delay(command: string, delayMs: number): void {
    this.#rule(command).delayMs = delayMs;
  }

  /**
   * Overrides the reply to a command with raw RESP. Pass `undefined` to restore the normal reply.
   *
   * @example
   * ```ts
   * fake.reply('sentinel master', '-IDONTKNOW I have no idea\r\n');
   * ```
   */
  reply(command: string, raw: RawReply | undefined): void {
    this.#rule(command).raw = raw;
  }

  /** Resets all client connections. */
  dropConnections(): void {
    for (const connection of this.#connections) connection.destroy();
  }

  /** Stops listening, so that new connections are refused. Open ones stay open. */
  async refuse(): Promise<void> {
    if (!this.#server.listening) return;
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    // The close callback waits for the last connection, but the port is released immediately.
    if (this.#connections.size === 0) await closed;
  }

  /** Accepts connections again, on the same port. */
  async accept(): Promise<void> {
    if (this.#server.listening) return;
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', reject);
      this.#server.listen({ host: this.#host, port: this.#port, exclusive: true }, () => {
        this.#server.off('error', reject);
        resolve();
      });
    });
  }

  /** Disconnects all clients and stops listening. */
  async close(): Promise<void> {
    this.resume();
    this.dropConnections();
    if (!this.#server.listening) return;
    await new Promise<void>((resolve) => this.#server.close(() => resolve()));
  }

  /** The same as {@link close}. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** @internal Listens for the first time. */
  async listen(): Promise<this> {
    this.#port = this.#options.port ?? 0;
    await this.accept();
    const bound = this.#server.address();
    if (bound !== null && typeof bound === 'object') this.#port = bound.port;
    return this;
  }

  /** Handles the commands that are specific to this kind of server. */
  protected abstract execute(args: readonly string[], connection: FakeConnection): FakeReply | undefined;

  /** The fields of the `HELLO` reply that are specific to this kind of server. */
  protected abstract get hello(): Readonly<Record<string, string>>;

  /** Writes the result of `bytesFor` to each connection, and returns how many connections received anything. */
  protected send(bytesFor: (connection: FakeConnection) => string): number {
    const written = [...this.#connections].map((connection) => {
      const bytes = bytesFor(connection);
      connection.write(bytes);
      return bytes !== '';
    });
    return written.filter(Boolean).length;
  }

  #accept(socket: Socket): void {
    this.#accepted += 1;
    const { tls } = this.#options;
    const stream = tls ? new TLSSocket(socket, { ...tls, isServer: true }) : socket;
    const connection = new FakeConnection(this.#accepted, stream, this.#options.password === undefined, {
      reply: (from, args) => this.#handle(from, args),
      onClose: (from) => this.#connections.delete(from),
    });
    this.#connections.add(connection);
  }

  async #handle(connection: FakeConnection, args: readonly string[]): Promise<string> {
    this.#received.push({ connection: connection.id, args, text: args.join(' ') });
    const rules = this.#rulesFor(args);
    for (const { hanging } of rules) await hanging;
    const delayMs = rules.find((rule) => rule.delayMs !== undefined)?.delayMs ?? 0;
    if (delayMs > 0) await new Promise((resolve) => setTimeout(resolve, delayMs));
    const raw = rules.find((rule) => rule.raw !== undefined)?.raw;
    if (raw !== undefined) return typeof raw === 'string' ? raw : raw(args);
    return this.#encodeResult(connection, args);
  }

  #encodeResult(connection: FakeConnection, args: readonly string[]): string {
    const command = (args[0] ?? '').toUpperCase();
    if (/^P?(UN)?SUBSCRIBE$/.test(command) && connection.authenticated)
      return subscribe(connection, command, args);
    // Run the command first, because the reply to HELLO already uses the new protocol.
    const reply = this.#run(connection, command, args);
    return encodeReply(reply, connection.protocol);
  }

  #run(connection: FakeConnection, command: string, args: readonly string[]): FakeReply {
    if (command === 'HELLO' && this.#options.protocol !== 2) return this.#hello(connection, args);
    if (command === 'AUTH') return this.#auth(connection, args.slice(1));
    if (!connection.authenticated) return new ReplyError('NOAUTH Authentication required.');
    if (command === 'PING') return ping(connection, args[1]);
    if (connection.protocol === 2 && connection.subscriptions > 0) return notWhileSubscribed(args);
    if (command === 'CLIENT') return client(connection, args);
    const reply = this.execute(args, connection);
    return reply === undefined ? unknownCommand(args) : reply;
  }

  #hello(connection: FakeConnection, args: readonly string[]): FakeReply {
    const version = Number(args[1] ?? connection.protocol);
    if (version !== 2 && version !== 3) return new ReplyError('NOPROTO unsupported protocol version');
    const auth = args.findIndex((arg) => arg.toUpperCase() === 'AUTH');
    if (auth > 0) {
      const result = this.#auth(connection, args.slice(auth + 1, auth + 3));
      if (result instanceof ReplyError) return result;
    }
    if (!connection.authenticated) return new ReplyError(helloNeedsAuth);
    connection.protocol = version;
    const fields = Object.entries({
      server: 'redis',
      version: '7.0.15',
      proto: version,
      id: connection.id,
      ...this.hello,
    });
    return new Map<string, FakeReply>([...fields, ['modules', []]]);
  }

  #auth(connection: FakeConnection, credentials: readonly string[]): FakeReply {
    const { username = 'default', password } = this.#options;
    if (password === undefined && credentials.length === 1) return new ReplyError(authWithoutPassword);
    const [user, secret] = credentials.length === 1 ? ['default', credentials[0]] : credentials;
    const isValid = user === username && (password === undefined || secret === password);
    if (!isValid) return new ReplyError('WRONGPASS invalid username-password pair or user is disabled.');
    connection.authenticated = true;
    return new Status('OK');
  }

  #rule(command: string): Rule {
    const key = command.toUpperCase();
    return this.#rules.getOrInsertComputed(key, () => ({}));
  }

  #rulesFor(args: readonly string[]): Rule[] {
    const names = args.slice(0, 2).map((arg) => arg.toUpperCase());
    const keys = [names.join(' '), names[0] ?? '', '*'];
    return keys.flatMap((key) => this.#rules.get(key) ?? []);
  }
}

const helloNeedsAuth =
  'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time';
const authWithoutPassword =
  'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?';

function ping(connection: FakeConnection, text: string | undefined): FakeReply {
  if (connection.protocol === 2 && connection.subscriptions > 0) return ['pong', text ?? ''];
  return text ?? new Status('PONG');
}

function client(connection: FakeConnection, args: readonly string[]): FakeReply {
  switch ((args[1] ?? '').toUpperCase()) {
    case 'ID':
      return connection.id;
    case 'GETNAME':
      return connection.name === '' ? null : connection.name;
    case 'SETNAME':
      connection.name = args[2] ?? '';
      return new Status('OK');
    default:
      return new Status('OK');
  }
}

function subscribe(connection: FakeConnection, command: string, args: readonly string[]): string {
  const set = command.startsWith('P') ? connection.patterns : connection.channels;
  const isUnsubscribe = command.includes('UN');
  const named = args.slice(1);
  const topics = isUnsubscribe && named.length === 0 ? [...set] : named;
  const confirm = (topic: FakeReply): string =>
    connection.encodePush([command.toLowerCase(), topic, connection.subscriptions]);
  if (topics.length === 0) return confirm(null);
  const confirmations = topics.map((topic) => {
    if (isUnsubscribe) set.delete(topic);
    else set.add(topic);
    return confirm(topic);
  });
  return confirmations.join('');
}

function notWhileSubscribed(args: readonly string[]): ReplyError {
  const command = args.slice(0, 2).join('|').toLowerCase();
  return new ReplyError(
    `ERR Can't execute '${command}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
  );
}

function unknownCommand(args: readonly string[]): ReplyError {
  const rest = args.slice(1).map((arg) => `'${arg}' `);
  return new ReplyError(`ERR unknown command '${args[0]}', with args beginning with: ${rest.join('')}`);
}
