import type { OnReadOpts } from 'node:net';
import { Duplex } from 'node:stream';
import type { ClientProcess, Pollable } from './client-process.ts';
import type { Failover } from '../servers/failover.ts';
import { client, type Stream } from '../base/network.ts';
import { abridge } from '../base/resp.ts';
import { fullChunkBytes } from '../servers/node-replies.ts';
import type { Connection, Server } from '../servers/server.ts';

export interface SocketOptions {
  readonly onread?: OnReadOpts | undefined;
  readonly usesTls?: boolean;
  /** The connection is reset as soon as this returns `false`. */
  readonly mayRead?: (() => boolean) | undefined;
}

interface Packet {
  readonly type: 'connect' | 'data' | 'end' | 'ECONNREFUSED' | 'ECONNRESET';
  readonly text: string;
  readonly reveals: Failover | undefined;
  readonly at: number;
}

/** The part of `net.Socket` that core uses. */
export class Socket extends Duplex implements Pollable {
  connecting = true;
  bytesRead = 0;
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly #process: ClientProcess;
  readonly #server: Server;
  readonly #options: SocketOptions;
  readonly #up: Stream;
  readonly #down: Stream;
  readonly #connection: Connection;
  readonly #label: string;
  #hasWritten = false;
  #isReset = false;
  #lastReadBytes = 0;
  /** The kernel's buffer, which also fills while the process is stalled. */
  readonly #inbox: Packet[] = [];

  constructor(process: ClientProcess, server: Server, options: SocketOptions) {
    super({ allowHalfOpen: false, emitClose: false });
    const { network } = server.world;
    this.#process = process;
    this.#server = server;
    this.#options = options;
    this.#up = network.stream(client, server.name);
    this.#down = network.stream(server.name, client);
    this.#down.isPaused = () => server.isHung;
    this.#label = `${server.name}#${++server.world.socketCount}`;
    this.remoteAddress = server.ip;
    this.remotePort = server.address.port;
    this.#connection = {
      send: (text, reveals) => this.#sendData(text, reveals),
      end: (isReset) => {
        this.#isReset = isReset;
        this.#send(isReset ? 'ECONNRESET' : 'end');
      },
      commands: [],
      unread: [],
      isResp3: false,
      blockedUntil: () => Math.max(this.#up.blockedUntil, this.#down.blockedUntil),
      writeOffset: 0,
    };
    this.#up.push(() => this.#accept());
  }

  get readyAt(): number {
    return this.readableFlowing === false ? Infinity : (this.#inbox[0]?.at ?? Infinity);
  }

  get readsAgain(): boolean {
    const isFull = this.#lastReadBytes >= fullChunkBytes && !this.destroyed;
    return isFull && this.readyAt < Infinity && this.#inbox[0]?.type === 'data';
  }

  /** Reads all data that has arrived by now. The end of the stream needs another poll. */
  onReady(): void {
    const type = this.#inbox[0]?.type;
    if (this.destroyed || type === undefined) return;
    if (this.#options.mayRead?.() === false) return this.#fail('ECONNRESET');
    if (type === 'data') return this.#readData();
    this.#take();
    this.#log(type);
    if (type === 'ECONNREFUSED' || type === 'ECONNRESET') return this.#fail(type);
    this.connecting = false;
    if (type === 'connect') return void this.emit(this.#options.usesTls ? 'secureConnect' : 'connect');
    this.push(null);
    this.read(0);
  }

  override _writev(chunks: { readonly chunk: Buffer }[], done: () => void): void {
    const text = chunks.map(({ chunk }) => chunk.toString('latin1')).join('');
    this.#process.mayStall('instruction');
    this.#log('write', text);
    this.#up.push(() => this.#server.receiveCommands(this.#connection, text));
    this.#hasWritten ||= text.includes('RPUSH');
    if (text.includes('ROLE')) this.#process.mayStall('poll');
    if (text.includes('MASTER')) this.#process.mayStall('query');
    done();
  }

  override _final(done: () => void): void {
    this.#toServer(() => this.#server.close(this.#connection));
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#down.close();
    this.#process.pollables.delete(this);
    this.#process.closing.push(() => this.emit('close', Boolean(error)));
    this.#toServer(() => this.#server.close(this.#connection));
    done(error);
  }

  override _read(): void {}

  /** The kernel accepts connections also for a frozen server, but TLS needs the server itself. */
  #accept(): void {
    if (this.#server.state === 'down') return this.#send('ECONNREFUSED');
    this.#server.connections.add(this.#connection);
    if (!this.#options.usesTls) return this.#send('connect');
    this.#down.push(() => {
      this.connecting = false;
      this.#toServer(() => this.#send('connect'));
    });
  }

  #toServer(run: () => void): void {
    this.#up.push(() => this.#server.receive(run));
  }

  #sendData(text: string, reveals: Failover | undefined): void {
    const { setup, random } = this.#process;
    // No packet may be larger than the buffer of a read.
    for (; text.length > 2 * fullChunkBytes; text = text.slice(fullChunkBytes))
      this.#send('data', text.slice(0, fullChunkBytes));
    const cut = setup.splitsReplies && random.oneIn(4) ? random.between(1, text.length - 1) : 0;
    if (cut > 0) this.#send('data', text.slice(0, cut));
    this.#send('data', text.slice(cut), reveals, cut > 0 ? random.fraction() : 0);
  }

  #send(type: Packet['type'], text = '', reveals?: Failover, extraMs?: number): void {
    this.#down.push(() => {
      if (type === 'data' && this.#isReset) return;
      this.#inbox.push({ type, text, reveals, at: this.#server.now });
      this.#process.pollables.add(this);
    }, extraMs);
  }

  #take(): Packet | undefined {
    if (this.#inbox.length === 1) this.#process.pollables.delete(this);
    return this.#inbox.shift();
  }

  #readData(): void {
    let text = '';
    while (this.#inbox[0]?.type === 'data' && text.length < 32_768) {
      const { text: piece, reveals } = this.#take() as Packet;
      if (reveals) reveals.knownAt = Math.min(reveals.knownAt, this.#server.now);
      text += piece;
    }
    this.#log('read ', text);
    for (const run of this.#connection.unread.splice(0)) run.readAt = this.#server.now;
    this.bytesRead += this.#lastReadBytes = text.length;
    const { onread } = this.#options;
    if (Buffer.isBuffer(onread?.buffer)) onread.callback(onread.buffer.write(text, 'latin1'), onread.buffer);
    else this.push(text, 'latin1');
    if (this.#hasWritten) this.#process.mayStall('reply');
  }

  #fail(code: string): void {
    this.destroy(Object.assign(new Error(code), { code }));
  }

  #log(what: string, text = ''): void {
    this.#server.world.trace?.log(this.#label, `${what} ${abridge(text)}`);
  }
}

function ignore(this: Socket): Socket {
  return this;
}

Object.assign(Socket.prototype, { ref: ignore, unref: ignore, setNoDelay: ignore, setKeepAlive: ignore });
