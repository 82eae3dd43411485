import type { Socket } from 'node:net';
import { setTimeout } from 'node:timers';
import type { FailoverStream } from '@switchmaster/core';
import { MessageCounter } from '@switchmaster/core/internal';

/** How long the last commands of a closed connection have to complete. */
const lingerMs = 1000;
/** How long a closed client's idle socket stays open if GLIDE does not close it. */
const idleTimeoutMs = 10_000;

/** Forwards between one connection of GLIDE and its failover stream. */
export class Relay {
  readonly #socket: Socket;
  readonly #stream: FailoverStream;
  readonly #commands = new MessageCounter();
  readonly #onCommands: (count: number) => void;
  #isDetached = false;

  /** `onCommands` is called with the number of commands that were just passed to the stream. */
  constructor(socket: Socket, stream: FailoverStream, onCommands: (count: number) => void) {
    this.#onCommands = onCommands;
    this.#socket = socket;
    this.#stream = stream;
    socket.on('data', (chunk: Buffer) => this.forward(chunk));
    socket.on('close', () => this.#endStream());
    stream.on('data', (chunk: Buffer) => !this.#isDetached && socket.writable && socket.write(chunk));
    // GLIDE reports a closed connection by itself, and reconnects.
    stream.on('error', () => {}).on('close', () => this.#isDetached || socket.destroySoon());
  }

  forward(chunk: Buffer): void {
    const { total } = this.#commands;
    this.#commands.read(chunk);
    if (this.#isDetached) return this.#reject(this.#commands.total - total);
    this.#onCommands(this.#commands.total - total);
    this.#stream.cork();
    this.#stream.write(chunk);
    this.#stream.uncork();
  }

  /** Commands in flight get `graceMs` to complete. Until then, GLIDE itself keeps the process alive. */
  close(graceMs: number): void {
    this.#socket.unref();
    this.#stream.unref();
    if (graceMs === 0) this.#detach();
    else setTimeout(() => this.#detach(), graceMs).unref();
  }

  /**
   * Cancels blocked commands, and answers all pending and later commands with an error. The socket stays open until
   * GLIDE closes it: a command that found it closed would wait for a reconnect forever, and keep the process alive.
   */
  #detach(): void {
    this.#isDetached = true;
    this.#socket.setTimeout(idleTimeoutMs, () => this.#socket.destroy());
    this.#reject(this.#stream.pending);
    this.#endStream();
  }

  #reject(commands: number): void {
    if (this.#socket.writable) this.#socket.write('-ERR The client is closed.\r\n'.repeat(commands));
  }

  #endStream(): void {
    this.#stream.end();
    setTimeout(() => this.#stream.destroy(), lingerMs).unref();
  }
}
