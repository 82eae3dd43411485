import { learnCommand } from '../../commands/table.ts';
import type { History } from '../../topology/replication.ts';
import { internalExchange, type Batch, type Exchange } from '../exchange.ts';
import { errorReply } from '../protocol/error-reply.ts';
import { argsOf, createRequest, type Request } from '../protocol/request.ts';
import { invalidCommand, type Session } from '../session/session.ts';
import { advanceWaitOffset, withWaits, type WaitSettings } from './durable.ts';
import { abortingExec, Rewriter } from './rewriter.ts';

const infoReplication = createRequest(['INFO', 'replication']);
/** Matches only on a master. A demoted server would report the offset of the new master. */
const masterOffset = /role:master\r\n[^]*master_replid:(\w+)[^]*master_repl_offset:(\d+)/;
const maxLookups = 100;

export interface BatchOptions {
  /** Set for durable writes. */
  readonly wait: WaitSettings | undefined;
  /**
   * Whether to query the replication offset before and after writes. After a failover, the offsets show whether the
   * writes were replicated.
   */
  readonly recordsOffsets: boolean;
}

/**
 * Builds the commands to send on one connection: rewrites the client's requests and adds internal commands such as
 * `INFO` and `WAIT`.
 */
export class BatchBuilder {
  /** Replies can no longer be matched to commands, for example after `CLIENT REPLY OFF`. */
  isPassthrough = false;
  hasQuit = false;
  readonly #rewriter: Rewriter;
  readonly #session: Session;
  readonly #lookedUp = new Set<string>();
  #mayRunInfo = true;
  #isSubscriber: boolean;
  /** `CLIENT CACHING` applies to the next command, which must therefore be the client's. */
  #isAfterCaching: boolean;
  #hasWritten = false;
  #coversEarlierWrites = false;

  constructor(session: Session, peer: ConstructorParameters<typeof Rewriter>[1]) {
    this.#session = session;
    this.#rewriter = new Rewriter(session, peer);
    this.#isSubscriber = !session.subscriptions.isEmpty;
    this.#isAfterCaching = session.isAfterCaching;
  }

  build(requests: readonly Request[], batch: Batch, { wait, recordsOffsets }: BatchOptions): Exchange[] {
    const { inTransaction } = this.#rewriter;
    const mayProbe = recordsOffsets && requests.some(({ command }) => command.effect === 'write');
    const before = mayProbe && this.probe(batch, (history) => (batch.before = history));
    let exchanges: Exchange[] = before ? [before] : [];
    for (const request of requests) this.#add(exchanges, request, batch, wait !== undefined);
    const after = mayProbe && this.probe(batch, (history) => (batch.after = history));
    if (after) exchanges.push(after);
    if (wait && !this.isPassthrough) exchanges = withWaits(exchanges, inTransaction, wait);
    return exchanges;
  }

  /**
   * Resends `MULTI` and the queued commands of the open transaction. The replies go to `onReply`, because the client
   * has already received them once.
   */
  reopenTransaction(batch: Batch, onReply: (text: string) => void): Exchange[] {
    return this.#session.transaction.map((request) => ({
      ...this.#rewriter.rewrite(request, batch),
      onReply,
    }));
  }

  /**
   * Builds a query for the replication offset. Returns `undefined` if the connection cannot run internal commands now.
   */
  probe(batch: Batch, onOffset: (history: History | undefined) => void): Exchange | undefined {
    if (!this.#mayRunInfo || !this.#acceptsInternal) return undefined;
    return internalExchange(infoReplication, batch, (text) => {
      if (/^-(?:NOPERM|ERR unknown)/.test(text)) this.#mayRunInfo = false;
      const [, id, offset] = masterOffset.exec(text) ?? [];
      onOffset(id === undefined ? undefined : { id, offset: Number(offset) });
    });
  }

  get #acceptsInternal(): boolean {
    return (
      !this.#rewriter.inTransaction &&
      !this.isPassthrough &&
      !this.hasQuit &&
      !this.#isSubscriber &&
      !this.#isAfterCaching
    );
  }

  #add(exchanges: Exchange[], request: Request, batch: Batch, isDurable: boolean): void {
    const { kind, isKnown, name, effect } = request.command;
    if (kind !== 'data' && startsPassthrough(request, this.#rewriter.inTransaction)) {
      if (isDurable && kind !== 'invalid') request.retry = { firstSentAt: 0, reply: unsupported(name) };
      else this.isPassthrough = this.#session.isPassthrough = true;
    }
    if (!isKnown) exchanges.push(...this.#lookUp(name, batch));
    const needsOffset =
      kind === 'wait' && this.#session.hasMoved && !this.#coversEarlierWrites && this.#acceptsInternal;
    const exchange = this.#rewriter.rewrite(request, batch);
    if (exchange.sent === abortingExec) exchanges.push(internalExchange(invalidCommand, batch, () => {}));
    if (needsOffset && exchange.sent.command.kind === 'wait')
      exchanges.push(this.#coverEarlierWrites(exchange));
    exchanges.push(
      this.isPassthrough ? { ...exchange, sent: { ...request, command: passthrough(request) } } : exchange,
    );
    this.#hasWritten ||= effect === 'write';
    this.#isAfterCaching = kind === 'client' && /^caching$/i.test(argsOf(request, 2)[1] ?? '');
    if (kind === 'quit') this.hasQuit = true;
    if (kind === 'subscription') this.#isSubscriber = !this.#session.settings.isResp3;
  }

  /** Makes `wait` cover the writes on earlier connections. A write on this connection has the same effect. */
  #coverEarlierWrites(wait: Exchange): Exchange {
    const hasWritten = this.#hasWritten;
    return advanceWaitOffset(wait.batch, (failure) => {
      if (failure === undefined) this.#coversEarlierWrites = true;
      else if (!hasWritten) failWait(wait, failure);
    });
  }

  #lookUp(name: string, batch: Batch): Exchange[] {
    if (!this.#acceptsInternal || this.#lookedUp.has(name) || this.#lookedUp.size >= maxLookups) return [];
    this.#lookedUp.add(name);
    return [
      internalExchange(createRequest(['COMMAND', 'INFO', name]), batch, (text) => learnCommand(name, text)),
    ];
  }
}

/** Whether the server's messages cannot be matched to commands after this request. */
function startsPassthrough(request: Request, inTransaction: boolean): boolean {
  const { kind } = request.command;
  if (kind === 'subscription') return inTransaction;
  if (kind === 'client') return /^reply,(?:off|skip)$/i.test(argsOf(request, 3).slice(1).join());
  return kind === 'replication' || kind === 'invalid';
}

function passthrough({ command }: Request): Request['command'] {
  return { ...command, kind: 'invalid' };
}

function unsupported(name: string): Buffer {
  return errorReply('INVALID_OPTION', `This use of ${name.toUpperCase()} is not supported with \`durable\`.`);
}

function failWait(exchange: Exchange, reason: string): void {
  const message = `WAIT cannot confirm writes from before the failover: ${reason}`;
  exchange.rewriteReply = () => errorReply('IN_DOUBT', message);
}
