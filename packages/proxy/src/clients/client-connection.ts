import type { Socket } from 'node:net';
import { isSwitchmasterError, type FailoverStream, type Resolver } from '@switchmaster/core';
import { createAdapterStream, debug } from '@switchmaster/core/internal';
import type { ProxySettings } from '../options.ts';
import type { ProxyStats } from '../stats.ts';
import type { DialQueue } from './dial-queue.ts';

/** What all clients of one listener share. */
export interface ListenerContext {
  readonly resolver: Resolver;
  readonly role: 'master' | 'replica';
  readonly settings: ProxySettings;
  readonly stats: ProxyStats;
  readonly dialQueue: DialQueue;
}

/** An incomplete command counts against `maxHeldBytes` from this size on. */
const largeCommandBytes = 64 * 1024;
/** The default `client-query-buffer-limit` of Redis. */
const maxCommandBytes = 1024 ** 3;
/** More than a stream buffers of a reply that flows normally. */
const freeReplyBytes = 512 * 1024;
const lingerMs = 1000;
/** ioredis allows 100 ms. */
const blockingGraceMs = 50;

/** Connects one client's socket to a failover stream, within the proxy's memory limit. */
export class ClientConnection {
  readonly #socket: Socket;
  readonly #stream: FailoverStream;
  readonly #context: ListenerContext;
  #heldBytes = 0;
  #unreadBytes = 0;
  #hasConnected = false;
  #isShuttingDown = false;

  constructor(socket: Socket, context: ListenerContext) {
    const { resolver, role, settings, stats, dialQueue } = context;
    this.#socket = socket;
    this.#context = context;
    const stream = (this.#stream = createAdapterStream(resolver, {
      role,
      ...(role === 'master' && { durable: settings.durable, readReplicas: settings.readReplicas }),
      // A client may give up on a blocking pop that waits for the replicas, and keep its connection.
      blockingGraceMs: settings.durable ? blockingGraceMs : undefined,
      database: 0,
      inFlight: 'close',
      masterTimeoutMs: settings.waitMs,
      shareCredentials: settings.lendCredentials,
      shareCertificate: settings.lendCredentials || settings.verifiesClients,
      scheduleDial: (dial, isSubscriber) => this.#scheduleDial(dial, isSubscriber),
      onReceived: () => this.#limitReplies(),
      onSent: (commands) => {
        stats.commands += commands;
        this.#countHeldBytes();
      },
    }));
    socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    socket.on('drain', () => stream.resume());
    socket.on('end', () => stream.end());
    socket.on('close', () => stream.destroy());
    stream.on('data', (chunk: Buffer) => this.#reply(chunk));
    stream.on('drain', () => this.#isShuttingDown || socket.resume());
    stream.on('connect', () => (this.#hasConnected = true));
    stream.on('move', () => stats.resumed++);
    stream.on('error', (error) => {
      // A lost connection only closes, so that the client applies its own retry policy.
      if (isSwitchmasterError(error) && !stream.lostBy && this.#mayReplyWithError)
        this.#refuse(error.message);
    });
    stream.on('close', () => {
      dialQueue.remove(this);
      this.#countHeldBytes();
      this.#limitReplies();
      if (!socket.writableEnded && !socket.destroyed && stream.hasStartedCommands) stats.cut++;
      closeClient(socket);
    });
  }

  /** Stops reading, and closes the client after its last reply. */
  shutDown(): void {
    this.#isShuttingDown = true;
    this.#socket.pause();
    const stream = this.#stream;
    if (stream.isHeld && this.#heldBytes > 0)
      for (const event of ['connect', 'release']) stream.once(event, () => stream.end());
    else stream.end();
  }

  #scheduleDial(dial: () => Promise<void>, isSubscriber: boolean): Promise<void> {
    const { dialQueue, resolver } = this.#context;
    const isMoving = this.#hasConnected && this.#stream.isHeld;
    const isNew = !isMoving && resolver.topology.verified;
    const dialed = dialQueue.run(this, dial, isSubscriber ? 'subscriber' : isNew ? 'new' : 'client');
    if (this.#heldBytes > 0) dialQueue.prioritize(this);
    return dialed;
  }

  #receive(chunk: Buffer): void {
    const stream = this.#stream;
    if (!stream.writable) return;
    // Flush immediately: no more data from this client will arrive in this tick.
    stream.cork();
    stream.write(chunk);
    stream.uncork();
    this.#countHeldBytes();
    if (this.#heldBytes > 0) this.#limitMemory();
  }

  #limitMemory(): void {
    const { settings, stats, dialQueue } = this.#context;
    const { isHeld, writableNeedDrain: isFull } = this.#stream;
    if (isHeld) dialQueue.prioritize(this);
    // A client may write a whole pipeline before it reads, so pausing it then would deadlock.
    const isNotReading = this.#socket.writableNeedDrain;
    const isUploading = !isFull && this.#heldBytes > largeCommandBytes;
    // A single command may exceed the limit while a server is available to receive it.
    const counted =
      isHeld || isNotReading ? stats.heldBytes : isUploading ? stats.heldBytes - this.#heldBytes : 0;
    // A client within its share of the limit is not refused because of other clients.
    const exceedsShare = this.#heldBytes > settings.maxHeldBytes / settings.maxClients;
    if (this.#stream.announcedBytes > maxCommandBytes) this.#refuse('The command is larger than 1 GiB.');
    else if (counted > settings.maxHeldBytes && exceedsShare)
      this.#refuse(`More than ${settings.maxHeldBytes} bytes are waiting for a server (maxHeldBytes).`);
    else if (isFull && !isNotReading) this.#socket.pause();
  }

  /** Backpressure cannot stop replies that wait for a `WAIT`, or that must be read from a replaced master. */
  #limitReplies(): void {
    const { settings, stats } = this.#context;
    const unread = this.#stream.destroyed ? 0 : Math.max(0, this.#stream.unreadBytes - freeReplyBytes);
    stats.heldBytes += unread - this.#unreadBytes;
    this.#unreadBytes = unread;
    if (stats.heldBytes > settings.maxHeldBytes && unread > settings.maxHeldBytes / settings.maxClients)
      this.#disconnect();
  }

  /** Like Redis at its buffer limits, this sends no error, which the client could take for a reply or a part of one. */
  #disconnect(): void {
    if (this.#socket.destroyed) return;
    this.#context.stats.refused++;
    this.#socket.destroy();
    this.#stream.destroy();
  }

  #reply(chunk: Buffer): void {
    if (this.#unreadBytes > 0) this.#limitReplies();
    if (!this.#socket.writable || this.#socket.write(chunk)) return;
    this.#stream.pause();
    if (!this.#isShuttingDown) this.#socket.resume();
  }

  #countHeldBytes(): void {
    const bytes = this.#stream.destroyed ? 0 : this.#stream.queuedBytes;
    this.#context.stats.heldBytes += bytes - this.#heldBytes;
    this.#heldBytes = bytes;
  }

  /**
   * A client takes an error as the reply to its oldest pending command, so that command must exist and must not have run.
   * A new connection may be refused without one, as Redis does.
   */
  get #mayReplyWithError(): boolean {
    const { queuedBytes, hasStartedCommands, unreadBytes, isInsideMessage } = this.#stream;
    if (isInsideMessage) return false;
    return !this.#hasConnected || (queuedBytes > 0 && !hasStartedCommands && unreadBytes === 0);
  }

  #refuse(reason: string): void {
    if (!this.#socket.writable) return;
    debug?.(`proxy: close a client: ${reason}`);
    if (!this.#mayReplyWithError) return this.#disconnect();
    this.#context.stats.refused++;
    closeClient(this.#socket, `switchmaster: ${reason}`);
    this.#stream.destroy();
    this.#countHeldBytes();
  }
}

/**
 * Closes a client gracefully, discarding further input. A TCP reset could prevent the client from reading the last
 * reply.
 */
export function closeClient(socket: Socket, error?: string): void {
  if (!socket.writable) return;
  socket.end(error === undefined ? '' : `-ERR ${error.replaceAll(/\s+/g, ' ')}\r\n`);
  socket.resume();
  const linger = (): void => {
    const timer = setTimeout(() => socket.destroy(), lingerMs);
    socket.once('close', () => clearTimeout(timer));
  };
  // A client that was not refused gets all its replies, however slowly it reads.
  if (error === undefined) socket.once('finish', linger);
  else linger();
}
