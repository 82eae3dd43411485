import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { type FakeReply, encodeReply, encodePush, type Protocol } from './reply.ts';
import { reset } from '../wire/reset.ts';
import { RespParser } from '../wire/resp.ts';

const tlsHandshakeRecord = 0x16;

/** Handles the commands of a connection to a fake server. */
export interface FakeConnectionOwner {
  /** Returns the encoded reply. The connection's next command waits for it. */
  reply(connection: FakeConnection, args: readonly string[]): Promise<string>;
  onClose(connection: FakeConnection): void;
}

/** One client connection of a fake server. Commands are handled in order, as on a real server. */
export class FakeConnection {
  /** Counts from 1. */
  readonly id: number;
  protocol: Protocol = 2;
  authenticated: boolean;
  name = '';
  readonly channels: Set<string> = new Set();
  readonly patterns: Set<string> = new Set();

  readonly #socket: Socket;
  readonly #parser = new RespParser();
  #last: Promise<void> = Promise.resolve();
  #isTlsHandshake: boolean | undefined;

  constructor(id: number, socket: Socket, authenticated: boolean, owner: FakeConnectionOwner) {
    this.id = id;
    this.authenticated = authenticated;
    this.#socket = socket;
    socket.on('error', () => {});
    socket.on('close', () => owner.onClose(this));
    socket.on('data', (bytes: Buffer) => {
      for (const { value } of this.#parse(bytes)) {
        if (Array.isArray(value)) this.#enqueue(value.map(String), owner);
      }
    });
  }

  /** How many channels and patterns the client is subscribed to. */
  get subscriptions(): number {
    return this.channels.size + this.patterns.size;
  }

  encode(reply: FakeReply): string {
    return encodeReply(reply, this.protocol);
  }

  encodePush(items: readonly FakeReply[]): string {
    return encodePush(items, this.protocol);
  }

  write(bytes: string): void {
    if (bytes !== '' && !this.#socket.destroyed) this.#socket.write(bytes);
  }

  /** Closes the connection. Without TLS, it sends a TCP reset. */
  destroy(): void {
    if (this.#socket instanceof TLSSocket) this.#socket.destroy();
    else reset(this.#socket);
  }

  #parse(bytes: Buffer): ReturnType<RespParser['push']> {
    // A real server never replies to a TLS handshake, whose random bytes can look like the end of a line.
    this.#isTlsHandshake ??= bytes[0] === tlsHandshakeRecord;
    if (this.#isTlsHandshake) return [];
    try {
      return this.#parser.push(bytes);
    } catch {
      this.destroy();
      return [];
    }
  }

  #enqueue(args: readonly string[], owner: FakeConnectionOwner): void {
    this.#last = this.#last.then(async () => this.write(await owner.reply(this, args)));
  }
}
