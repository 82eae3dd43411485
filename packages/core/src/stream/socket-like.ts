import type { AddressInfo, Socket, SocketReadyState } from 'node:net';
import { Duplex } from 'node:stream';
import { inspect } from 'node:util';
import type { NodeAddress } from '../address.ts';
import { after, now } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';

/** Emitted instead of `finish` if some of what was written could not be sent. */
export const unfinished: unique symbol = Symbol('unfinished');

/** The members of `net.Socket`, for a stream whose sockets change. */
export abstract class SocketLike extends Duplex {
  announcedAddress: NodeAddress | undefined;
  remoteAddress: string | undefined;
  remotePort: number | undefined;
  remoteFamily: string | undefined;
  localAddress: string | undefined;
  localPort: number | undefined;
  localFamily: string | undefined;
  autoSelectFamilyAttemptedAddresses: string[] | undefined;
  encrypted = false;
  bytesRead = 0;
  bytesWritten = 0;
  timeout: number | undefined;
  #isRef = true;
  #keepAlive: Parameters<Socket['setKeepAlive']> | undefined;
  #typeOfService: number | undefined;
  #activeAt = 0;
  #cancelTimer: (() => void) | undefined;

  /** The open sockets to servers. */
  protected abstract get sockets(): readonly Socket[];

  abstract get queuedBytes(): number;

  get connecting(): boolean {
    return this.announcedAddress === undefined && !this.destroyed;
  }

  get readyState(): SocketReadyState {
    if (this.connecting) return 'opening';
    if (this.readable) return this.writable ? 'open' : 'readOnly';
    return this.writable ? 'writeOnly' : 'closed';
  }

  get bufferSize(): number {
    return this.queuedBytes;
  }

  address(): Partial<AddressInfo> {
    const { localAddress: address, localFamily: family, localPort: port } = this;
    return address === undefined || family === undefined || port === undefined
      ? {}
      : { address, family, port };
  }

  connect(): never {
    throw new SwitchmasterError(
      'INVALID_OPTION',
      'A failover stream connects by itself. Create a new one instead of calling connect().',
    );
  }

  ref(): this {
    this.#isRef = true;
    return this.configureSockets();
  }

  unref(): this {
    this.#isRef = false;
    return this.configureSockets();
  }

  setKeepAlive(...args: Parameters<Socket['setKeepAlive']>): this {
    this.#keepAlive = args;
    return this.configureSockets();
  }

  setNoDelay(): this {
    return this;
  }

  setTypeOfService(tos: number): this {
    // Checked here, because a socket would throw only when the stream connects.
    if (!Number.isInteger(tos) || tos < 0 || tos > 255)
      throw new SwitchmasterError(
        'INVALID_OPTION',
        `\`tos\` must be an integer from 0 to 255, got ${inspect(tos)}.`,
      );
    this.#typeOfService = tos;
    return this.configureSockets();
  }

  getTypeOfService(): number {
    return this.#typeOfService ?? 0;
  }

  setTimeout(timeoutMs: number, callback?: () => void): this {
    this.timeout = timeoutMs;
    this.stopTimeout();
    if (callback) this[timeoutMs === 0 ? 'off' : 'once']('timeout', callback);
    this.markActive();
    return this;
  }

  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else for (const event of ['finish', unfinished]) this.once(event, () => this.destroy());
  }

  resetAndDestroy(): this {
    return this.destroy();
  }

  /** As on a socket, `close` tells whether there was an error. */
  override emit(event: string | symbol, ...args: unknown[]): boolean {
    return event === 'close' ? super.emit(event, this.errored !== null) : super.emit(event, ...args);
  }

  protected describeSocket(socket: Socket | undefined, announced: NodeAddress | undefined): void {
    const { remoteAddress, remotePort, remoteFamily, localAddress, localPort, localFamily } = socket ?? {};
    Object.assign(this, { remoteAddress, remotePort, remoteFamily, localAddress, localPort, localFamily });
    this.autoSelectFamilyAttemptedAddresses = socket?.autoSelectFamilyAttemptedAddresses;
    this.encrypted = socket !== undefined && 'encrypted' in socket;
    this.announcedAddress = announced ?? { host: remoteAddress ?? '', port: remotePort ?? 0 };
  }

  protected configureSockets(): this {
    for (const socket of this.sockets) {
      socket[this.#isRef ? 'ref' : 'unref']();
      if (this.#keepAlive) socket.setKeepAlive(...this.#keepAlive);
      // Deno lacks this method.
      if (this.#typeOfService !== undefined) socket.setTypeOfService?.(this.#typeOfService);
    }
    return this;
  }

  /** Restarts the idle timeout. */
  protected markActive(): void {
    if (!this.timeout || this.destroyed) return;
    this.#activeAt = now();
    this.#cancelTimer ??= after(this.timeout, () => this.#checkIdle());
  }

  protected stopTimeout(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  #checkIdle(): void {
    const { timeout = 0 } = this;
    const activeAt = this.#activeAt;
    const remainingMs = Math.ceil(activeAt + timeout - now());
    this.#cancelTimer = remainingMs > 0 ? after(remainingMs, () => this.#checkIdle()) : undefined;
    if (remainingMs > 0) return;
    const writing = this.sockets.find(({ writableLength }) => writableLength > 0);
    if (!writing) {
      this.emit('timeout');
      return;
    }
    // Only the socket can tell whether a large write is making progress.
    writing.removeAllListeners('timeout');
    writing.setTimeout(timeout, () => this.timeout && this.#activeAt === activeAt && this.emit('timeout'));
  }
}
