import { MessageCounter } from '../../wire/resp/message-counter.ts';
import { Reply, type Exchange } from '../exchange.ts';
import { parseHeader, type Header } from '../protocol/header.ts';
import { argsOf } from '../protocol/request.ts';
import { Queue } from '../../queue.ts';
import { Subscriptions } from '../session/subscriptions.ts';

const messageTypes: ReadonlySet<string> = new Set(['message', 'pmessage', 'smessage']);

/** Splits the bytes of one connection into messages, and matches each reply to its command. */
export class ReplyReader {
  /** The exchanges whose reply is not complete, in order. */
  readonly inFlight: Queue<Exchange> = new Queue();
  inFlightBytes = 0;
  /** How many exchanges have been answered. */
  answered = 0;
  /** Once set, all further bytes are forwarded without parsing. */
  #isPassthrough = false;
  #expectsPassthrough = false;
  readonly #onMessage: (reply: Reply) => void;
  readonly #counter = new MessageCounter();
  /** The subscriptions that the server has confirmed. The session records them only when the replies are delivered. */
  #subscriptions: Subscriptions | undefined;
  #isResp2Subscriber = false;
  #isMonitoring = false;
  #current: Reply | undefined;
  /** A subscription command gets one message per channel. */
  #remainingMessages = 0;
  #partialHeader: Buffer | undefined;

  /**
   * `onMessage` is called as soon as the header of a message has been read, except for replies to internal commands.
   */
  constructor(onMessage: (reply: Reply) => void) {
    this.#onMessage = onMessage;
  }

  /** Whether the next bytes begin a new message. */
  get isBetweenMessages(): boolean {
    return !this.#current && !this.#partialHeader;
  }

  expect(exchange: Exchange): void {
    if (this.#expectsPassthrough) return;
    this.#expectsPassthrough = exchange.sent.command.kind === 'invalid';
    this.inFlight.push(exchange);
    this.inFlightBytes += exchange.sent.to - exchange.sent.from;
  }

  read(chunk: Buffer, readAt: number): void {
    const bytes = this.#partialHeader ? Buffer.concat([this.#partialHeader, chunk]) : chunk;
    this.#partialHeader = undefined;
    for (let at = 0; at < bytes.length;) {
      const reply = this.#current ?? this.#begin(bytes, at, readAt);
      if (!reply) return;
      at = this.#counter.readOne(bytes, at);
      reply.extend(bytes, at);
      reply.lastReadAt = readAt;
      if (this.#counter.isBetween && --this.#remainingMessages === 0) this.#finish(reply);
    }
  }

  #begin(bytes: Buffer, at: number, readAt: number): Reply | undefined {
    const next = this.inFlight.peek();
    const kind = next?.sent.command.kind;
    if (this.#isPassthrough || kind === 'invalid') return this.#forwardUnparsed(bytes.subarray(at), readAt);
    const header = parseHeader(bytes, at, this.#isResp2Subscriber || kind === 'subscription');
    if (!header) return void (this.#partialHeader = bytes.subarray(at));
    const exchange = this.#isPush(header, kind === 'subscription') ? undefined : next;
    const reply = (this.#current = new Reply(exchange, header, readAt, bytes, at));
    const isConfirmation = exchange && kind === 'subscription' && header.type !== 'error';
    this.#remainingMessages = isConfirmation ? this.#subscribe(exchange, header) : 1;
    if (exchange) exchange.reply = reply;
    if (!exchange?.onReply) this.#onMessage(reply);
    return reply;
  }

  #isPush({ type, text }: Header, awaitsConfirmation: boolean): boolean {
    if (type === 'push') return !awaitsConfirmation || !text.endsWith('subscribe');
    return type === 'monitor' ? this.#isMonitoring : type === 'array' && messageTypes.has(text);
  }

  /** Applies a subscribe or unsubscribe command, and returns how many confirmation messages to expect. */
  #subscribe({ sent }: Exchange, { type }: Header): number {
    const args = argsOf(sent);
    const subscriptions = (this.#subscriptions ??= new Subscriptions());
    const confirmations = subscriptions.confirmations(args);
    subscriptions.apply(args);
    this.#isResp2Subscriber = type === 'array' && !subscriptions.isEmpty;
    return confirmations;
  }

  #finish(reply: Reply): void {
    const { exchange, header } = reply;
    reply.isComplete = true;
    this.#current = undefined;
    if (!exchange) return;
    const { command, from, to } = exchange.sent;
    this.inFlight.shift();
    this.inFlightBytes -= to - from;
    this.answered++;
    if (header.type !== 'error' && command.kind === 'monitor') this.#isMonitoring = true;
    if (header.type !== 'error' && command.kind === 'reset') {
      this.#subscriptions = undefined;
      this.#isResp2Subscriber = this.#isMonitoring = false;
    }
    exchange.onReply?.(reply.toBuffer().toString('latin1'));
  }

  #forwardUnparsed(bytes: Buffer, readAt: number): undefined {
    this.#isPassthrough = true;
    this.inFlight.takeAll();
    this.inFlightBytes = 0;
    this.#onMessage(Reply.of(bytes, readAt));
    return undefined;
  }
}
