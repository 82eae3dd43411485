import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import type { NodeAddress } from '../address.ts';
import { immediate, nextTick } from '../clock.ts';
import type { Resolver } from '../resolver/types.ts';
import type { Credentials } from '../wire/credentials.ts';
import { pushChunk } from '../wire/push-chunk.ts';
import { Engine } from '../engine/engine.ts';
import { parseStreamOptions, type AdapterStreamOptions } from '../engine/options.ts';
import type { Args } from '../engine/protocol/request.ts';
import { mayHaveRun } from '../engine/recovery/settle.ts';
import { WriteBuffer } from './write-buffer.ts';
import type { FailoverStream } from '../engine/types.ts';

/**
 * Opens a stream that behaves like a connection to one Redis server, and stays open through a failover. It holds commands
 * during the promotion, restores the session on the new master, and acknowledges no write that the new master may lack.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 *
 * @example
 * const stream = createFailoverStream(resolver);
 * stream.on('data', (reply) => console.log(String(reply))); // +OK
 * stream.write('SET greeting hello\r\n');
 */
export function createFailoverStream(resolver: Resolver, options: AdapterStreamOptions = {}): FailoverStream {
  return new EngineStream(resolver, options);
}

const highWaterMark = 65_536;

type Callback = (error?: Error | null) => void;

class EngineStream extends Duplex implements FailoverStream {
  address: NodeAddress | undefined;
  remoteAddress: string | undefined;
  remotePort: number | undefined;
  encrypted = false;
  lostBy: Error | undefined;
  readonly #engine: Engine;
  readonly #writes: WriteBuffer;
  #prefersMaster = false;
  #needsDrain = false;
  #wasHeld: boolean | undefined;
  #auth: Args | undefined;
  #isPaused = false;
  #isRef = true;
  #keepAlive: Parameters<Socket['setKeepAlive']> | undefined;
  #configured: readonly [master?: Socket | undefined, replica?: Socket | undefined] = [];

  constructor(resolver: Resolver, options: AdapterStreamOptions) {
    super({ autoDestroy: false });
    const parsed = parseStreamOptions(options);
    // With `durable`, always buffer until the end of the tick, so that the writes of one tick share a single WAIT.
    this.#writes = new WriteBuffer(() => this.#flush(), parsed.durable !== undefined);
    this.#engine = new Engine(
      resolver,
      parsed,
      {
        onData: (bytes) => this.#receive(bytes),
        onConnect: (address, hasMoved) => this.#connected(address, hasMoved),
        onDisconnect: (error) => this.emit('disconnect', error),
        onAdvanced: () => (this.#emitStateChanges(), parsed.onReceived?.()),
        onClose: (error, isLoss) => this.#closed(error, isLoss),
      },
      options.previous instanceof EngineStream ? options.previous.#engine : undefined,
    );
  }

  get isHeld(): boolean {
    return this.#engine.isHeld;
  }

  get pending(): number {
    this.#enqueue();
    return this.#engine.pending;
  }

  get unsent(): number {
    this.#enqueue();
    const requests = this.#engine.requests.toArray();
    return requests.length - 1 - requests.findLastIndex(mayHaveRun);
  }

  get queuedBytes(): number {
    return this.#engine.requests.bytes + this.#writes.length;
  }

  get unreadBytes(): number {
    return this.#engine.heldReplyBytes + this.readableLength;
  }

  // @ts-expect-error -- Declared as a property, but Node.js defines a getter.
  override get writableNeedDrain(): boolean {
    return (this.#needsDrain ||= this.#isFull);
  }

  /**
   * The queue is not full while it contains only an incomplete command, which needs more input regardless of its size.
   */
  get #isFull(): boolean {
    const { requests } = this.#engine;
    return requests.bytes >= highWaterMark && requests.peek() !== undefined;
  }

  /** Bypasses the buffering in `Writable`, which would dominate the cost of a short command. */
  override write(
    chunk: string | Uint8Array,
    encoding?: BufferEncoding | Callback,
    callback?: Callback,
  ): boolean {
    if (this.writableEnded || this.destroyed) return super.write(chunk, encoding as BufferEncoding, callback);
    const done = typeof encoding === 'function' ? encoding : callback;
    if (typeof chunk === 'string')
      this.#writes.add(typeof encoding === 'string' ? Buffer.from(chunk, encoding) : chunk);
    // The caller may reuse its buffer after the callback, but the bytes are kept for a resend.
    else this.#writes.add(done ? Buffer.from(chunk) : chunk);
    if (done) nextTick(done);
    return !this.writableNeedDrain;
  }

  override cork(): void {
    this.#writes.cork();
  }

  override uncork(): void {
    this.#writes.uncork();
  }

  preferMaster(): void {
    if (this.#prefersMaster || !this.#engine.readsFromReplicas) return;
    this.#prefersMaster = true;
    nextTick(() => {
      this.#enqueue();
      this.#prefersMaster = false;
    });
  }

  ref(): this {
    this.#isRef = true;
    return this.#applySocketOptions();
  }

  unref(): this {
    this.#isRef = false;
    return this.#applySocketOptions();
  }

  setKeepAlive(...args: Parameters<Socket['setKeepAlive']>): this {
    this.#keepAlive = args;
    return this.#applySocketOptions();
  }

  setNoDelay(): this {
    return this;
  }

  override _read(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    this.#engine.master?.socket?.resume();
    this.#engine.replica?.socket?.resume();
  }

  override _write(chunk: Buffer, _: BufferEncoding, callback: Callback): void {
    this.#writes.add(chunk);
    callback();
  }

  override _final(callback: Callback): void {
    this.#flush();
    this.#engine.end();
    callback();
  }

  override _destroy(error: Error | null, callback: Callback): void {
    this.#engine.close();
    callback(error);
  }

  #flush(): void {
    this.#enqueue();
    this.#engine.send();
  }

  #enqueue(): void {
    const bytes = this.#writes.take();
    if (bytes) this.#engine.requests.append(bytes, this.#prefersMaster);
  }

  #receive(bytes: Buffer): void {
    this.#writes.startRound();
    this.#reportAuth();
    if (this.destroyed || pushChunk(this, bytes)) return;
    this.#isPaused = true;
    const { master, replica } = this.#engine;
    // Never pause the socket of a replaced master: recovery would conclude that the master had stopped replying.
    if (!master?.isReplaced) master?.socket?.pause();
    replica?.socket?.pause();
  }

  #reportAuth(): void {
    const { auth } = this.#engine.session.settings;
    if (auth === this.#auth) return;
    this.#auth = auth;
    const [password, username] = (auth ?? [])
      .slice(1)
      .map((arg) => Buffer.from(arg, 'latin1').toString())
      .toReversed();
    if (auth) this.emit('auth', { username, password } satisfies Credentials);
  }

  #connected(address: NodeAddress | undefined, hasMoved: boolean): void {
    const socket = this.#engine.master?.socket;
    this.address = address;
    this.remoteAddress = socket?.remoteAddress;
    this.remotePort = socket?.remotePort;
    this.encrypted = socket !== undefined && 'encrypted' in socket;
    this.#wasHeld ??= false;
    this.emit(hasMoved ? 'move' : 'connect', address);
  }

  #emitStateChanges(): void {
    const { isHeld, master, replica } = this.#engine;
    if (this.destroyed || !this.writable) return;
    if (master?.socket !== this.#configured[0] || replica?.socket !== this.#configured[1])
      this.#applySocketOptions();
    if (this.#wasHeld === !isHeld) {
      this.#wasHeld = isHeld;
      this.emit(isHeld ? 'hold' : 'release');
    }
    if (this.#needsDrain && !this.#isFull) {
      this.#needsDrain = false;
      this.emit('drain');
    }
  }

  #applySocketOptions(): this {
    this.#configured = [this.#engine.master?.socket, this.#engine.replica?.socket];
    for (const socket of this.#configured) {
      socket?.[this.#isRef ? 'ref' : 'unref']();
      if (this.#keepAlive) socket?.setKeepAlive(...this.#keepAlive);
    }
    return this;
  }

  /** Like a socket, the stream emits `error` for a reset, and only `end` for an orderly close. */
  #closed(error: Error | undefined, isLoss: boolean): void {
    if (this.destroyed) return;
    if (isLoss) this.lostBy = error;
    const reported = isLoss ? (error?.cause as Error | undefined) : error;
    Reflect.set(this, 'writable', false);
    // As on a socket, the callbacks of the last replies run before the end is seen.
    immediate(() => this.#end(reported));
  }

  #end(reported: Error | undefined): void {
    if (this.destroyed) return;
    const isUnread = this.readableLength > 0;
    if (reported && !isUnread) return void this.destroy(reported);
    this.once('end', () => this.destroy(reported)).push(null);
    if (!isUnread) this.resume();
  }
}
