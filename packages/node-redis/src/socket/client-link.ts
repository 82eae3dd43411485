import type { HeldCommands } from '@switchmaster/core';
import { restoreError } from '@switchmaster/core/adapter';
import {
  originalOf,
  pendingCountOf,
  rejectQueued,
  selfOf,
  setPaused,
  wrapBatches,
  type Batch,
} from '../internals.ts';
import type { Client } from '../library.ts';
import { SocketBridge, type BridgeListener } from './bridge.ts';

/**
 * Keeps a client's state in sync with its current socket. The socket stays open across failovers, so this
 * class pauses the client's queue, and reports outages and master changes through `isReady` and the client's
 * usual events.
 */
export class ClientLink implements BridgeListener {
  readonly #client: Client;
  readonly #original: Client;
  readonly #isRef: () => boolean;
  #bridge: SocketBridge | undefined;
  #isPaused = false;
  /** The commands that were enqueued during this pause. */
  #sample = { commands: 0, bytes: 0 };
  #pipelines = 0;
  #watchedTransactions = 0;

  constructor(client: Client, isRef: () => boolean) {
    this.#client = selfOf(client);
    this.#original = originalOf(client);
    this.#isRef = isRef;
    // Prevents an unhandled `error` event from crashing the process.
    client.on('error', () => {});
    client.on('connect', () => this.#attach());
    client.on('ready', () => this.onFlowChange());
    Object.defineProperty(this.#client, 'isReady', {
      get: () => this.#isSocketReady && this.#bridge?.state !== 'offline',
    });
    this.#wrapCommands();
    if (client.isOpen) this.#attach();
  }

  /**
   * The commands in node-redis' queue. node-redis does not report their size in bytes, so the size is
   * estimated from the commands enqueued during the current pause.
   */
  get queued(): HeldCommands | undefined {
    const pending = pendingCountOf(this.#client);
    if (pending === undefined) return undefined;
    const commands = Math.max(pending - (this.#bridge?.stream.pending ?? 0), 0);
    const sample = this.#sample;
    return { commands, bytes: Math.round((sample.bytes * commands) / (sample.commands || 1)) };
  }

  /**
   * Pauses or resumes the client's queue. A client whose socket has closed is paused too: node-redis 5 would
   * write to the closed socket, and then match later replies to the wrong commands.
   */
  onFlowChange(): void {
    const bridge = this.#bridge;
    const isClosed = !bridge || bridge.state === 'closed';
    const isPaused = isClosed || (bridge.mustPause && this.#isSocketReady);
    if (isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    this.#sample = { commands: 0, bytes: 0 };
    setPaused(this.#client, isPaused);
  }

  onBatch(): void {
    if (this.#pipelines > 0) this.#bridge?.stream.preferMaster();
  }

  onOffline(cause: Error): void {
    this.onFlowChange();
    this.#client.clientSideCache?.onError();
    this.#client.emit('error', cause);
    if (this.#client.isOpen) this.#client.emit('reconnecting');
  }

  /**
   * Emits the events of a reconnect, because applications repeat their setup on `ready`, for example to load
   * scripts.
   */
  onMove(wasOffline: boolean): void {
    const events = wasOffline ? ['connect', 'ready'] : ['reconnecting', 'connect', 'ready'];
    for (const event of events) if (this.#client.isOpen && this.#isSocketReady) this.#client.emit(event);
  }

  /**
   * `WATCH` state is lost with the socket, so transactions that depend on `WATCH` must not be sent on the
   * next socket.
   */
  onClose(): void {
    this.onFlowChange();
    const client = this.#client;
    if (client.isWatching) client.setDirtyWatch('Client reconnected after WATCH');
    if (this.#watchedTransactions > 0 && client.isOpen)
      rejectQueued(client, this.#bridge?.socket.errored ?? new Error('The connection closed after WATCH.'));
  }

  get #isSocketReady(): boolean {
    return Reflect.get(this.#original, 'isReady', this.#client);
  }

  #attach(): void {
    const method = this.#isRef() ? 'ref' : 'unref';
    this.#bridge = SocketBridge.referencedBy(() => this.#original[method].call(this.#client));
    if (this.#bridge) this.#bridge.listener = this;
    this.onFlowChange();
  }

  #wrapCommands(): void {
    const { sendCommand } = this.#original;
    const record = (args: readonly unknown[]): void => this.#record(args);
    Object.assign(this.#client, {
      sendCommand(this: Client, args: readonly unknown[], options?: object) {
        record(args);
        return sendCommand.call(this, args, options).catch(rethrow);
      },
    });
    wrapBatches(this.#client, (kind, commands, send) => this.#sendBatch(kind, commands, send));
  }

  async #sendBatch(
    kind: 'multi' | 'pipeline',
    commands: Batch,
    send: () => Promise<unknown>,
  ): Promise<unknown> {
    const pipelines = kind === 'pipeline' ? 1 : 0;
    const watched = kind === 'multi' && this.#client.isWatching ? 1 : 0;
    for (const { args } of commands) this.#record(args);
    this.#pipelines += pipelines;
    this.#watchedTransactions += watched;
    try {
      return await send().catch(rethrow);
    } finally {
      this.#pipelines -= pipelines;
      this.#watchedTransactions -= watched;
    }
  }

  #record(args: readonly unknown[]): void {
    if (!this.#isPaused) return;
    this.#sample.commands++;
    this.#sample.bytes += encodedSize(args);
  }
}

/**
 * The stream encodes its own errors as RESP error replies. This restores the original error's details and
 * rethrows.
 */
function rethrow(error: unknown): never {
  restoreError(error);
  throw error;
}

function encodedSize(args: readonly unknown[]): number {
  const lengths = args.map((arg) => Buffer.byteLength(Buffer.isBuffer(arg) ? arg : String(arg)));
  return lengths.reduce(
    (sum, length) => sum + `$${length}\r\n\r\n`.length + length,
    `*${args.length}\r\n`.length,
  );
}
