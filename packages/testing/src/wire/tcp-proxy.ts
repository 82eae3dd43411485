import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Address } from './address.ts';
import { reset } from './reset.ts';

/**
 * What a proxy does with a connection.
 *
 * - `pass`: bytes go through.
 * - `blackhole`: connections stay open and no byte passes, as in a network partition. New ones are accepted and get
 *   no answer. When the mode is `pass` again, what was held back is delivered and everything goes on.
 * - `refuse`: connections are reset and new ones are refused.
 */
export type ProxyMode = 'pass' | 'blackhole' | 'refuse';

/** Delivers bytes in drips. */
export interface Throttle {
  /** How many bytes pass at once, in each direction of each connection. */
  readonly bytes: number;
  /** The pause between two drips, in milliseconds. Default: 10. */
  readonly everyMs?: number | undefined;
}

/** Options of a proxy. */
export interface TcpProxyOptions {
  /** The server behind the proxy. */
  readonly to: Address;
  /** The address to listen at. Default: `127.0.0.1`. */
  readonly host?: string | undefined;
  /** The port to listen at. Default: 0, which means any free one. */
  readonly port?: number | undefined;
  /** The mode at the start. Default: `pass`. */
  readonly mode?: ProxyMode | undefined;
  /** Default: 0. See {@link TcpProxy.delayMs}. */
  readonly delayMs?: number | undefined;
  /** Default: no throttle. See {@link TcpProxy.throttle}. */
  readonly throttle?: Throttle | undefined;
}

/**
 * A TCP proxy with faults. Get one from {@link startProxy}.
 *
 * @example
 * ```ts
 * await using proxy = await startProxy({ to: { host: '127.0.0.1', port: 6379 } });
 * const client = new Redis(proxy.port, proxy.host);
 * await proxy.setMode('blackhole'); // the client hears nothing more
 * await proxy.setMode('pass'); // it gets what was held back
 * proxy.cut(); // it is disconnected once
 * ```
 */
export class TcpProxy implements AsyncDisposable {
  /** The server behind the proxy. It may be changed; open connections stay where they are. */
  to: Address;
  /** How late bytes arrive, in milliseconds, in each direction. It applies to bytes read from now on. */
  delayMs: number;
  /** Delivers bytes in drips, or not if it is undefined. */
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

  /** The address to give to clients. */
  get host(): string {
    return this.#listening.host;
  }

  /** The port to give to clients. */
  get port(): number {
    return this.#listening.port;
  }

  /** What is done with connections; change it with {@link setMode}. */
  get mode(): ProxyMode {
    return this.#mode;
  }

  /** How many connections are open. */
  get connections(): number {
    return this.#connections.size;
  }

  /** Listens at an address. {@link startProxy} does it. */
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

  /** Changes what is done with connections, those that are open and new ones. */
  async setMode(mode: ProxyMode): Promise<void> {
    this.#mode = mode;
    await this.refresh();
  }

  /** Disconnects everybody once, with a reset. New connections are welcome. */
  cut(): void {
    for (const connection of this.#connections) connection.destroy();
  }

  /**
   * Silences open connections, as a firewall does that forgets them. A connection stays open and passes no bytes until
   * one end gives up. New connections are not affected.
   *
   * @param which By the address that a connection comes from. Default: all.
   */
  blackholeExisting(which: (source: string) => boolean = () => true): void {
    for (const connection of this.#connections) if (which(connection.source)) connection.blackholeExisting();
  }

  /** @deprecated Use {@link blackholeExisting}. */
  strand(which?: (source: string) => boolean): void {
    this.blackholeExisting(which);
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

  /** Disconnects everybody and stops listening. */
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

/** One accepted connection and the one that it leads to, which is made when the first byte may pass. */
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
    const upstream = connect({ ...this.#proxy.to, allowHalfOpen: true, noDelay: true });
    this.#watch(upstream);
    this.#pipes = [
      new Pipe(this.#client, upstream, this.#proxy),
      new Pipe(upstream, this.#client, this.#proxy),
    ];
    return upstream;
  }

  #watch(socket: Socket): void {
    // In a partition the other end does not learn that a connection broke. It learns of it after the heal.
    const broken = (): void => {
      this.#broken = true;
      if (this.#passing || this.#blackholed) this.destroy();
    };
    socket.on('error', broken);
    socket.on('close', () => {
      // This socket has ended both ways, but its last bytes may not have reached the other one yet.
      if (!socket.readableEnded || !socket.writableFinished) broken();
      else if (this.#pipes.every((pipe) => pipe.done)) this.destroy();
    });
  }
}

/** How many chunks of at most 64 KiB may wait for their time before no more are read. */
const maxQueue = 64;

/** One direction of a link. */
class Pipe {
  readonly #from: Socket;
  readonly #to: Socket;
  readonly #proxy: TcpProxy;
  // Null is the end of the stream.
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

  /** Stops reading where bytes cannot be passed on, so that the kernel's buffers fill up as on a real network. */
  #applyBackpressure(): void {
    const hasCapacity = this.#queue.length < maxQueue && !this.#to.writableNeedDrain;
    if (this.#open && hasCapacity) this.#from.resume();
    else this.#from.pause();
  }
}
