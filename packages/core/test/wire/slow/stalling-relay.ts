import { connect, type Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import type { Address } from '@switchmaster/testing';
import { onTestFinished } from 'vitest';
import { addressOnly, startServer } from '../../support/index.ts';

const handshakeRecord = 0x16;

/** Accepts TCP connections for a TLS server, and can delay their handshakes as a busy server does. */
export class StallingRelay {
  address: Address = { host: '', port: 0 };
  /** How many TLS handshakes have begun. */
  handshakes = 0;
  /** How many connections have sent anything else first. */
  probes = 0;
  /** While set, new connections get no response. */
  isStalled = false;
  /** Each connection takes the first of these turns, which then becomes the last, as with round robin. */
  turns: ('hung' | 'healthy')[] = [];
  /** Handshakes wait in one queue, in which each takes this long, even if its client has left. */
  handshakeMs = 0;
  /** A router closes a probe without asking the server, and a proxy may wait for more data. */
  onProbe: 'forward' | 'close' | 'ignore' = 'forward';
  readonly #to: Address;
  readonly #open = new Set<Socket>();
  readonly #drops: (() => void)[] = [];
  readonly #stalled: (() => void)[] = [];
  #queue = Promise.resolve();

  private constructor(to: Address) {
    this.#to = addressOnly(to);
  }

  /** The relay is closed after the test. */
  static async start(
    to: Address,
    { isStalled = true }: { readonly isStalled?: boolean | undefined } = {},
  ): Promise<StallingRelay> {
    const relay = new StallingRelay(to);
    const server = await startServer(
      (socket) => socket.once('data', (bytes: Buffer) => relay.#accept(socket, bytes)),
      { host: '127.0.0.1' },
    );
    onTestFinished(() => server[Symbol.asyncDispose]());
    return Object.assign(relay, { address: addressOnly(server), isStalled });
  }

  /** How many of the connections with a handshake the clients have not closed. */
  get open(): number {
    return this.#open.size;
  }

  /** Serves new connections, and those that have been waiting. */
  resume(): void {
    this.isStalled = false;
    for (const forward of this.#stalled.splice(0)) forward();
  }

  /** Stops forwarding on the open connections, without closing them. */
  dropExisting(): void {
    for (const drop of this.#drops.splice(0)) drop();
  }

  #accept(socket: Socket, first: Buffer): void {
    if (first[0] === handshakeRecord) {
      this.handshakes += 1;
      this.#open.add(socket.on('close', () => this.#open.delete(socket)));
    } else {
      this.probes += 1;
      if (this.onProbe === 'close') socket.destroy();
      if (this.onProbe !== 'forward') return;
    }
    const turn = this.turns.shift();
    if (turn) this.turns.push(turn);
    const forward = (): void => this.#forward(socket, first);
    if (turn ? turn === 'hung' : this.isStalled) this.#stalled.push(forward);
    else if (this.handshakeMs === 0) forward();
    else
      this.#queue = this.#queue.then(() => setTimeout(this.handshakeMs, null, { ref: false })).then(forward);
  }

  #forward(socket: Socket, first: Buffer): void {
    if (socket.destroyed) return;
    const server = connect(this.#to).on('error', () => {});
    server.write(first);
    socket.pipe(server).pipe(socket);
    this.#drops.push(() => [socket, server].forEach((end) => end.unpipe().resume()));
    socket.on('close', () => server.destroy());
    server.on('close', () => socket.destroy());
  }
}
