import type { Socket } from 'node:net';
import { nextTick, now } from '../clock.ts';
import type { Command } from './command.ts';
import { RateLimiter } from './rate-limiter.ts';
import { Decoder, type Limits, type Sink } from './resp/decoder.ts';
import { encodePipeline } from './resp/encoder.ts';
import { ReplyError, type Push, type Reply } from './resp/reply.ts';

/** Commands that are sent in one write. */
export interface Request {
  readonly commands: readonly Command[];
  readonly expected: number;
  /** For `SUBSCRIBE`, which gets one confirmation per channel but only one reply if it fails. */
  readonly endsOnError: boolean;
  /** Whether to write it together with the other requests of this tick. */
  readonly isCorked: boolean;
  resolve(replies: Reply[]): void;
  reject(error: Error): void;
}

/** Receives the events of a {@link RespSocket}. */
export interface RespListener {
  /** Valid data has arrived. */
  replied(): void;
  message(channel: string, payload: string): void;
  invalid(cause: Error): void;
  lost(cause: Error | undefined): void;
}

interface SentRequest {
  readonly request: Request;
  readonly sentAt: number;
  readonly replies: Reply[];
  isRejected: boolean;
}

/** Far above any real deployment. A flood of push messages would starve the event loop. */
const maxPushesPerSecond = 5000;

/**
 * Matches the replies on one socket with their requests. The replies to rejected requests are discarded. Until they have
 * arrived, new requests are not written, so that retries add no work to a slow server.
 */
export class RespSocket {
  readonly socket: Socket;
  readonly openedAt: number = now();
  listener: RespListener | undefined;
  /** Called when all replies to a request have arrived, even if it was rejected. */
  onReply: ((sentAt: number) => void) | undefined;
  lastByteAt: number = now();
  hasReceivedData = false;
  /** When the socket was first kept for another attempt; see `slow/`. A reply that arrives in time clears it. */
  keptSince: number | undefined;
  /** The first reply, if it is an error and no other has followed. A full server sends one before it disconnects. */
  refusal: ReplyError | undefined;
  readonly #decoder: Decoder;
  readonly #sent: SentRequest[] = [];
  readonly #unsent: Request[] = [];
  readonly #pushes: RateLimiter = new RateLimiter(maxPushesPerSecond);
  #replyCount = 0;
  #expectsMessages = false;

  constructor(socket: Socket, limits: Partial<Limits> | undefined) {
    this.socket = socket;
    const sink: Sink = { reply: (reply) => this.#handleReply(reply), push: (push) => this.#handlePush(push) };
    this.#decoder = new Decoder(sink, limits);
    this.attach();
  }

  /** A socket emits `close` only some time after it has ended. */
  get isClosed(): boolean {
    return this.socket.destroyed || this.socket.readableEnded;
  }

  /** When the oldest request in flight was sent. */
  get awaitsReplySince(): number | undefined {
    return this.#sent[0]?.sentAt;
  }

  send(request: Request): void {
    if (this.#sent[0]?.isRejected) this.#unsent.push(request);
    else this.#write(request, false);
  }

  /** Sends `PING`, and discards the reply. */
  ping(): void {
    const request = { commands: [['PING']], expected: 1, endsOnError: false, isCorked: false };
    this.#write({ ...request, resolve: ignore, reject: ignore }, true);
  }

  rejectAll(error: Error): void {
    for (const sent of this.#sent) sent.isRejected = true;
    for (const request of [...this.#sent.map((sent) => sent.request), ...this.#unsent.splice(0)])
      request.reject(error);
  }

  destroy(): void {
    this.socket.destroy();
  }

  attach(): Socket {
    return this.socket.on('data', this.#onData).on('close', this.#onClose).on('error', this.#onError);
  }

  /** Removes this object's listeners from the socket. */
  detach(): Socket {
    return this.socket.off('data', this.#onData).off('close', this.#onClose).off('error', this.#onError);
  }

  #write(request: Request, isRejected: boolean): void {
    this.#sent.push({ request, sentAt: now(), replies: [], isRejected });
    this.#expectsMessages ||= request.endsOnError;
    if (request.isCorked) {
      this.socket.cork();
      nextTick(() => this.socket.uncork());
    }
    this.socket.write(encodePipeline(request.commands));
  }

  readonly #onData = (chunk: Buffer): void => {
    this.lastByteAt = now();
    try {
      this.#decoder.write(chunk);
      this.listener?.replied();
      this.hasReceivedData = true;
    } catch (cause) {
      this.listener?.invalid(cause as Error);
      this.socket.destroy();
    }
  };

  readonly #onError = (cause: Error): void => this.listener?.lost(cause);
  readonly #onClose = (): void => this.listener?.lost(undefined);

  #handlePush({ kind, items: [channel, payload] }: Push): void {
    if (!this.#pushes.take(now()))
      throw new Error(`more than ${maxPushesPerSecond} push messages arrived within a second`);
    if (!this.#expectsMessages) return;
    if (kind === 'subscribe') this.#handleReply('OK');
    if (kind === 'message' && typeof channel === 'string' && typeof payload === 'string')
      this.listener?.message(channel, payload);
  }

  #handleReply(reply: Reply): void {
    if (this.#expectsMessages && isMessage(reply))
      return this.#handlePush({ kind: reply[0], items: reply.slice(1) });
    const first = this.#sent[0];
    const isFirstReply = this.#replyCount++ === 0 && !first?.isRejected;
    this.refusal = isFirstReply && reply instanceof ReplyError ? reply : undefined;
    if (first === undefined) throw new Error('a reply arrived with no command pending');
    const { request, replies } = first;
    replies.push(reply);
    const ended = request.endsOnError && reply instanceof ReplyError;
    if (replies.length < request.expected && !ended) return;
    this.#sent.shift();
    if (!first.isRejected) this.keptSince = undefined;
    this.onReply?.(first.sentAt);
    if (!first.isRejected) request.resolve(replies);
    else for (const unsent of this.#unsent.splice(0)) this.send(unsent);
  }
}

function ignore(): void {}

/** With RESP2, pub/sub messages and confirmations arrive as ordinary array replies. */
function isMessage(reply: Reply): reply is ['message' | 'subscribe', ...Reply[]] {
  return Array.isArray(reply) && (reply[0] === 'message' || reply[0] === 'subscribe');
}
