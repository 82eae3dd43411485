import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Address } from './address.ts';
import { reset } from './reset.ts';

/**
 * What a proxy does with a connection.
 *
 * - `pass`: bytes go through.
 * - `blackhole`: connections stay open but no data passes, as in a network partition. New ones are accepted and get no
 * reply. Switching back to `pass` delivers the buffered data.
 * - `refuse`: connections are reset and new ones are refused.
 */
export type ProxyMode = 'pass' | 'blackhole' | 'refuse';

/** Limits a proxy's bandwidth. */
export interface Throttle {
  /** The size of a chunk, per connection and direction. */
  readonly bytes: number;
  /** The delay between chunks, in milliseconds. Default: 10. */
  readonly everyMs?: number | undefined;
}

/** Options of a proxy. */
export interface TcpProxyOptions {
  /** The server behind the proxy. */
  readonly to: Address;
  /** The address to listen on. Default: `127.0.0.1`. */
  readonly host?: string | undefined;
  /** The port to listen on. Default: 0, which picks a free one. */
  readonly port?: number | undefined;
  /** The initial mode. Default: `pass`. */
  readonly mode?: ProxyMode | undefined;
  /** Default: 0. See {@link TcpProxy.delayMs}. */
  readonly delayMs?: number | undefined;
  /** Default: no throttle. See {@link TcpProxy.throttle}. */
  readonly throttle?: Throttle | undefined;
}

/**
 * A TCP proxy that injects network faults. Get one from {@link startProxy}.
 *
 * @example
 * ```ts
 * await using proxy = await startProxy({ to: { host: '127.0.0.1', port: 6379 } });
 * const client = new Redis(proxy.port, proxy.host);
 * await proxy.setMode('blackhole'); // no more data reaches the client
 * await proxy.setMode('pass'); // the buffered data is delivered
 * proxy.cut(); // the connection is reset
 * ```
 */
export class TcpProxy implements AsyncDisposable {
  /** The server behind the proxy. Changing it affects only new connections. */
  to: Address;
  /** The added latency in each direction, in milliseconds. A change applies to data read afterwards. */
  delayMs: number;
  /** The bandwidth limit, if any. */
  throttle: Throttle | undefined;

  readonly #connections = new Set<ProxiedConnection>();
  readonly #server: Server;
  readonly #modeOf: ((source: string) => ProxyMode) | undefined;
  #mode: ProxyMode;
  #listening: Address = { host: '', port: 0 };

  /** Use {@link startProxy}. */
  constructor(options: TcpProxyOptions, modeOf?: (source: string) => ProxyMode) {
    this.to = options.to;
    this.delayMs = options.delayMs ?? 0;
    this.throttle = options.throttle;
    this.#mode = options.mode ?? 'pass';
    this.#modeOf = modeOf;
    this.#server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => this.#accept(socket));
  }

  /** The host that clients connect to. */
  get host(): string {
    return this.#listening.host;
  }

  /** The port that clients connect to. */
  get port(): number {
    return this.#listening.port;
  }

  /** The current mode. Change it with {@link setMode}. */
  get mode(): ProxyMode {
    return this.#mode;
  }

  /** How many connections are open. */
  get connections(): number {
    return this.#connections.size;
  }

  /** Starts listening. {@link startProxy} calls this. */
  async listen(address: Address): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', reject);
      this.#server.listen({ ...address, exclusive: true }, () => {
        this.#server.off('error', reject);
        resolve();
      });
    });
    const bound = this.#server.address();
    if (bound !== null && typeof bound === 'object')
      this.#listening = { host: address.host, port: bound.port };
  }

  /** Changes the mode, for both open and new connections. */
  async setMode(mode: ProxyMode): Promise<void> {
    this.#mode = mode;
    await this.refresh();
  }

  /** Resets all open connections. New ones are still accepted. */
  cut(): void {
    for (const connection of this.#connections) connection.destroy();
  }

  /**
   * Silently drops all data on the open connections, like a firewall that has lost their state. They stay open until
   * one end closes them. New connections are not affected.
   *
   * @param which Selects connections by their source address. Default: all.
   */
  blackholeExisting(which: (source: string) => boolean = () => true): void {
    for (const connection of this.#connections) if (which(connection.source)) connection.blackholeExisting();
  }

  /** Applies the mode to each connection, since the mode may depend on the connection's source. */
  async refresh(): Promise<void> {
    for (const connection of this.#connections) connection.apply(this.modeOf(connection.source));
    if (this.#mode === 'refuse') await this.#stopListening();
    else if (!this.#server.listening) await this.listen(this.#listening);
  }

  /** The mode for connections from `source`. */
  modeOf(source: string): ProxyMode {
    return this.#mode === 'pass' ? (this.#modeOf?.(source) ?? 'pass') : this.#mode;
  }

  /** Disconnects all clients and stops listening. */
  async close(): Promise<void> {
    this.cut();
    await this.#stopListening();
  }

  /** The same as {@link close}. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #accept(socket: Socket): void {
    const connection = new ProxiedConnection(socket, this, () => this.#connections.delete(connection));
    this.#connections.add(connection);
    connection.apply(this.modeOf(connection.source));
  }

  #stopListening(): Promise<void> {
    if (!this.#server.listening) return Promise.resolve();
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }
}

/**
 * Starts a proxy.
 *
 * @example
 * ```ts
 * const proxy = await startProxy({ to: { host: '127.0.0.1', port: 6379 }, delayMs: 50 });
 * ```
 */
export async function startProxy(options: TcpProxyOptions): Promise<TcpProxy> {
  const proxy = new TcpProxy(options);
  await proxy.listen({ host: options.host ?? '127.0.0.1', port: options.port ?? 0 });
  if (proxy.mode === 'refuse') await proxy.refresh();
  return proxy;
}

/** An accepted connection and its upstream connection, which is opened as soon as data may pass. */
class ProxiedConnection {
  readonly source: string;
  readonly #client: Socket;
  readonly #proxy: TcpProxy;
  readonly #onClose: () => void;
  #upstream: Socket | undefined;
  #pipes: Pipe[] = [];
  #passing = false;
  #closed = false;
  #broken = false;
  #blackholed = false;

  constructor(client: Socket, proxy: TcpProxy, onClose: () => void) {
    this.source = client.remoteAddress ?? '';
    this.#client = client;
    this.#proxy = proxy;
    this.#onClose = onClose;
    this.#watch(client);
  }

  apply(mode: ProxyMode): void {
    if (mode === 'refuse' || (mode === 'pass' && this.#broken)) return this.destroy();
    if (this.#blackholed) return;
    this.#passing = mode === 'pass';
    if (this.#passing) this.#upstream ??= this.#dial();
    for (const pipe of this.#pipes) pipe.setOpen(this.#passing);
  }

  blackholeExisting(): void {
    this.#blackholed = true;
    this.#passing = false;
    for (const pipe of this.#pipes) pipe.stop();
    for (const socket of [this.#client, this.#upstream]) {
      // The proxy drops what is sent, as a network does.
      socket?.removeAllListeners('data').resume();
      socket?.once('end', () => this.destroy());
    }
  }

  destroy(): void {
    if (this.#closed) return;
    this.#closed = true;
    for (const pipe of this.#pipes) pipe.stop();
    reset(this.#client);
    if (this.#upstream) reset(this.#upstream);
    this.#onClose();
  }

  #dial(): Socket {
    const { host, port } = this.#proxy.to;
    const upstream = connect({ host, port, allowHalfOpen: true, noDelay: true });
    this.#watch(upstream);
    this.#pipes = [
      new Pipe(this.#client, upstream, this.#proxy),
      new Pipe(upstream, this.#client, this.#proxy),
    ];
    return upstream;
  }

  #watch(socket: Socket): void {
    // During a partition, the other end learns of a broken connection only after the partition heals.
    const broken = (): void => {
      this.#broken = true;
      if (this.#passing || this.#blackholed) this.destroy();
    };
    socket.on('error', broken);
    socket.on('close', () => {
      // This socket closed cleanly, but its last bytes may still be queued for the other one.
      if (!socket.readableEnded || !socket.writableFinished) broken();
      else if (this.#pipes.every((pipe) => pipe.done)) this.destroy();
    });
  }
}

/** Reading pauses when this many chunks (of up to 64 KiB) are queued. */
const maxQueue = 64;

/** One direction of a proxied connection. */
class Pipe {
  readonly #from: Socket;
  readonly #to: Socket;
  readonly #proxy: TcpProxy;
  // `bytes: null` marks the end of the stream.
  readonly #queue: { bytes: Buffer | null; dueMs: number }[] = [];
  #timer: NodeJS.Timeout | undefined;
  #open = true;
  #done = false;

  constructor(from: Socket, to: Socket, proxy: TcpProxy) {
    this.#from = from;
    this.#to = to;
    this.#proxy = proxy;
    from.on('data', (bytes: Buffer) => this.#enqueue(bytes));
    from.on('end', () => this.#enqueue(null));
    to.on('drain', () => this.#pump());
  }

  /** True when the end of the stream was passed on. */
  get done(): boolean {
    return this.#done;
  }

  setOpen(open: boolean): void {
    this.#open = open;
    this.#pump();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#queue.length = 0;
    this.#open = false;
  }

  #enqueue(bytes: Buffer | null): void {
    this.#queue.push({ bytes, dueMs: performance.now() + this.#proxy.delayMs });
    this.#pump();
  }

  #pump(): void {
    if (!this.#timer) this.#deliverDue();
    this.#applyBackpressure();
  }

  #deliverDue(): void {
    while (this.#open && !this.#to.writableNeedDrain) {
      const [head] = this.#queue;
      if (!head) break;
      const waitMs = head.dueMs - performance.now();
      if (waitMs > 0) return this.#pumpAfter(waitMs);
      this.#deliver(head);
      const { throttle } = this.#proxy;
      if (throttle) return this.#pumpAfter(throttle.everyMs ?? 10);
    }
  }

  #deliver(head: { bytes: Buffer | null; dueMs: number }): void {
    const limit = this.#proxy.throttle?.bytes ?? Infinity;
    if (head.bytes && head.bytes.length > limit) {
      this.#to.write(head.bytes.subarray(0, limit));
      head.bytes = head.bytes.subarray(limit);
      return;
    }
    this.#queue.shift();
    if (head.bytes) this.#to.write(head.bytes);
    else {
      this.#done = true;
      this.#to.end();
    }
  }

  #pumpAfter(waitMs: number): void {
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#pump();
    }, Math.ceil(waitMs));
  }

  /** Stops reading while data cannot be forwarded, so that the kernel's buffers fill up as on a real network. */
  #applyBackpressure(): void {
    const hasCapacity = this.#queue.length < maxQueue && !this.#to.writableNeedDrain;
    if (this.#open && hasCapacity) this.#from.resume();
    else this.#from.pause();
  }
}
