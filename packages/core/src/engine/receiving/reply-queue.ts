import { ByteRanges } from '../byte-ranges.ts';
import type { Exchange, Reply } from '../exchange.ts';
import { elementErrors } from '../protocol/element-errors.ts';
import { errorReply } from '../protocol/error-reply.ts';
import type { Request } from '../protocol/request.ts';
import { Queue } from '../../queue.ts';
import type { Session } from '../session/session.ts';

/**
 * A larger reply is passed on before it is complete, and its command can then no longer be resent. A strict stream
 * buffers less, because the proxy has thousands of them.
 */
const maxBufferedBytes = { strict: 256 * 1024, usual: 32 * 1024 * 1024 } as const;

/** So is a reply that takes this long to arrive, because the client's socket timeout must see its progress. */
const maxBufferedMs = 25;

export interface ReplyChecks {
  /** Whether no replica can have been promoted before `readAt`, the time at which a reply was read. */
  isSafe(readAt: number): boolean;
  /** Whether the command will be resent, in which case the client must not receive this error. */
  willResend(exchange: Exchange, error: string): boolean;
  readonly isDurable: boolean;
  /** Whether replies are no longer matched to commands. Any message may then be the acknowledgement of a write. */
  readonly isPassthrough: boolean;
}

/**
 * Delivers server messages to the client in order. The reply to a write is held back while a failover could lose the
 * write.
 */
export class ReplyQueue {
  readonly #replies = new Queue<Reply>();
  readonly #output = new ByteRanges();
  readonly #session: Session;

  constructor(session: Session) {
    this.#session = session;
  }

  get length(): number {
    return this.#replies.length;
  }

  /** The size of the messages that are held back. */
  get bytes(): number {
    return this.#replies.length === 0 ? 0 : this.toArray().reduce((sum, { length }) => sum + length, 0);
  }

  readonly add = (reply: Reply): void => this.#replies.push(reply);

  /** Moves messages to the output, up to the first one that must be held back. */
  release(checks: ReplyChecks): void {
    for (
      let reply = this.#replies.peek();
      reply && this.#canDeliver(reply, checks);
      reply = this.#replies.peek()
    ) {
      if (!reply.isComplete) return this.#forwardPartial(reply, checks);
      this.#replies.shift();
      this.deliver(reply, checks.isDurable);
    }
  }

  /**
   * Moves a complete message to the output unconditionally. If replicas have not acknowledged a durable write, outputs
   * an error instead.
   */
  deliver(reply: Reply, isDurable: boolean): void {
    const { exchange } = reply;
    const failure = exchange && isDurable && this.#durabilityFailure(exchange, reply);
    if (failure) this.#output.add(unconfirmed(exchange.request, failure));
    else if (exchange?.rewriteReply) this.#output.add(exchange.rewriteReply(reply));
    else this.#copy(reply);
    if (exchange) this.#updateSession(exchange, reply);
  }

  /** Outputs a locally generated reply. Call it only when all earlier requests have been answered. */
  reject(request: Request, reply: Buffer): void {
    this.#output.add(reply);
    this.#session.rejected(request);
  }

  /** Outputs bytes that are not the reply to a request, such as a push message. */
  inject(bytes: Buffer): void {
    this.#output.add(bytes);
  }

  toArray(): Reply[] {
    return this.#replies.toArray();
  }

  /** Removes and returns the held-back messages of either the replica connection or the main connection. */
  take(isReplica: boolean): Reply[] {
    const replies = this.#replies.takeAll();
    const isTaken = ({ exchange }: Reply): boolean => (exchange?.batch.isReplica ?? isReplica) === isReplica;
    this.#replies.prepend(replies.filter((reply) => !isTaken(reply)));
    return replies.filter(isTaken);
  }

  /** Removes and returns the output for the client. */
  takeOutput(): Buffer | undefined {
    return this.#output.take();
  }

  #updateSession({ request, sent, batch, rewriteReply }: Exchange, reply: Reply): void {
    const session = this.#session;
    const isExec = sent.command.kind === 'exec';
    if (reply.header.type === 'error') {
      // A client without permissions must not fill the process's script cache.
      if (!/^NO(?:AUTH|PERM)/.test(reply.header.text)) session.scriptFailed(request, batch.server);
      return session.failed(request);
    }
    if (isExec && reply.header.type === 'null') return session.failed(sent);
    if (sent.command.kind === 'wait')
      session.unconfirmedWrites.waited(sent, rewriteReply?.(reply) ?? reply.toBuffer());
    const errors = isExec && session.hasQueuedChanges ? elementErrors(reply.toBuffer()) : undefined;
    session.succeeded(rewriteReply ? sent : request, batch.server, errors);
  }

  #canDeliver(reply: Reply, checks: ReplyChecks): boolean {
    const { exchange, header, readAt } = reply;
    if (!exchange) return !checks.isPassthrough || checks.isSafe(readAt);
    if (header.type === 'error') return !checks.willResend(exchange, header.text);
    if (!this.#acknowledgesWrite(exchange, reply)) return true;
    return checks.isSafe(readAt) && exchange.durable?.confirmation.status !== 'pending';
  }

  #acknowledgesWrite(exchange: Exchange, reply: Reply): boolean {
    return acknowledgesWrite(exchange, reply, this.#session.inTransaction);
  }

  #durabilityFailure(exchange: Exchange, reply: Reply): string | undefined {
    if (!this.#acknowledgesWrite(exchange, reply)) return undefined;
    const confirmation = exchange.durable?.confirmation;
    if (confirmation === undefined)
      return 'the preceding MULTI failed, so the write ran outside the transaction and without WAIT';
    if (confirmation.status === 'failed') return confirmation.reason;
    return confirmation.status === 'pending'
      ? 'the connection ended before replicas confirmed it'
      : undefined;
  }

  #forwardPartial(reply: Reply, { isDurable }: ReplyChecks): void {
    const { exchange } = reply;
    const maxBytes = maxBufferedBytes[this.#session.isStrict ? 'strict' : 'usual'];
    if (exchange?.rewriteReply || (isDurable && exchange?.sent.command.effect === 'write')) return;
    const isDue = reply.length >= maxBytes || reply.lastReadAt - reply.readAt >= maxBufferedMs;
    if (!reply.isStreaming && (!isDue || this.#session.hasQueuedChanges)) return;
    this.#copy(reply);
    reply.markStreamed();
  }

  #copy({ earlier, chunk, from, to }: Reply): void {
    if (earlier) for (const part of earlier) this.#output.add(part);
    this.#output.add(chunk, from, to);
  }
}

/**
 * Whether a reply acknowledges a write. A null reply to `EXEC` or to a blocking command means that nothing was written.
 */
export function acknowledgesWrite(
  { sent: { command } }: Exchange,
  { header }: Reply,
  inTransaction: boolean,
): boolean {
  if (command.effect !== 'write' || header.type === 'error') return false;
  if (command.kind === 'exec') return header.type !== 'null';
  return !inTransaction && !(command.isBlocking && header.type === 'null');
}

function unconfirmed({ command }: Request, reason: string): Buffer {
  const name = command.name.toUpperCase();
  return errorReply('IN_DOUBT', `${name} ran on the master, but may be lost in a failover: ${reason}.`);
}
