import { cursorPosition, ScanCursors } from '../../connection/scan-cursors.ts';
import { blockingTimeout, withRemainingTimeout } from '../../commands/blocking-timeout.ts';
import type { SwitchmasterError } from '../../errors.ts';
import { createExchange, type Batch, type Exchange } from '../exchange.ts';
import { errorReply } from '../protocol/error-reply.ts';
import { argsOf, createRequest, type Args, type Request } from '../protocol/request.ts';
import { digestOf } from '../session/scripts.ts';
import type { Session } from '../session/session.ts';

const ping = createRequest(['PING']);
/** Follows an invalid command, and so acts like `DISCARD`, which the user's permissions may not include. */
export const abortingExec: Request = {
  ...createRequest(['EXEC']),
  command: createRequest(['DISCARD']).command,
};

/**
 * Rewrites requests for one connection. After a failover, the new server lacks the client's scan cursors, scripts and
 * watched keys.
 */
export class Rewriter {
  /** Whether `MULTI` has been sent without a later `EXEC`, `DISCARD` or `RESET`. */
  inTransaction = false;
  readonly #session: Session;
  readonly #cursors: ScanCursors;
  /** The digests of the scripts that were sent in full. */
  readonly #loaded = new Set<string>();
  /** Whether `WATCH` ran on an earlier connection. Changes to the keys are then undetectable, so `EXEC` must abort. */
  #isWatchLost: boolean;

  constructor(session: Session, peer: ConstructorParameters<typeof ScanCursors>[0]) {
    this.#session = session;
    this.#cursors = new ScanCursors(peer);
    this.#isWatchLost = session.isWatching;
  }

  /** Must be called for every request, in order. */
  rewrite(request: Request, batch: Batch): Exchange {
    if (!this.inTransaction) this.#session.unconfirmedWrites.sending(request);
    if (request.command.kind === 'data' && !request.retry) return createExchange(request, batch);
    const exchange = this.#exchangeFor(request, batch);
    this.#track(request);
    return exchange;
  }

  #exchangeFor(request: Request, batch: Batch): Exchange {
    const { command, retry } = request;
    if (retry?.reply) return this.#substitute(request, batch, retry.reply);
    if (command.kind === 'script')
      return createExchange(request, batch, this.#withScriptText(request, batch));
    if (this.inTransaction) {
      const mustAbort = command.kind === 'exec' && this.#isWatchLost;
      return mustAbort ? this.#substitute(request, batch, this.#nullReply) : createExchange(request, batch);
    }
    if (command.kind === 'scan') return this.#scan(request, batch);
    if (retry && command.isBlocking) return this.#resume(request, batch, batch.sentAt - retry.firstSentAt);
    return createExchange(request, batch);
  }

  #track({ command: { kind } }: Request): void {
    const ends = kind === 'reset' || (this.inTransaction && (kind === 'exec' || kind === 'discard'));
    if (ends || (kind === 'unwatch' && !this.inTransaction)) this.#isWatchLost = false;
    if (ends || kind === 'multi') this.inTransaction = !ends;
  }

  /**
   * Sends `PING` (or `abortingExec` for `EXEC`) instead of the request and replaces its reply with `reply`, which preserves
   * the order of replies.
   */
  #substitute(request: Request, batch: Batch, reply: Buffer): Exchange {
    const substitute = request.command.kind === 'exec' ? abortingExec : ping;
    return { ...createExchange(request, batch, substitute), rewriteReply: () => reply };
  }

  get #nullReply(): Buffer {
    return Buffer.from(this.#session.settings.isResp3 ? '_\r\n' : '*-1\r\n');
  }

  #resume(request: Request, batch: Batch, elapsedMs: number): Exchange {
    const args = argsOf(request);
    const timeoutMs = blockingTimeout(args)?.timeoutMs;
    if (!timeoutMs) return createExchange(request, batch);
    if (elapsedMs > timeoutMs + this.#session.blockingGraceMs && request.command.kind !== 'wait')
      return this.#substitute(request, batch, this.#nullReply);
    return createExchange(
      request,
      batch,
      createRequest(withRemainingTimeout(args, elapsedMs)?.map(String) ?? args),
    );
  }

  /** Turns `EVALSHA` into `EVAL` if the server may lack the script. */
  #withScriptText(request: Request, { server }: Batch): Request {
    const { name } = request.command;
    if (name === 'script' && !this.inTransaction) this.#noteLoad(argsOf(request, 3));
    const script = name.startsWith('evalsha') && this.#session.scripts.get(argsOf(request, 2)[1] ?? '');
    if (!script || this.#loaded.has(script.digest)) return request;
    if (script.server === server && !this.#session.hasMoved) return request;
    // A queued EVAL loads nothing if its transaction is discarded.
    if (!this.inTransaction) this.#loaded.add(script.digest);
    return createRequest([name.replace('sha', ''), script.text, ...argsOf(request).slice(2)]);
  }

  #noteLoad([, subcommand, text]: Args): void {
    if (subcommand?.toLowerCase() === 'load' && text !== undefined) this.#loaded.add(digestOf(text));
  }

  #scan(request: Request, batch: Batch): Exchange {
    const args = argsOf(request);
    const index = 1 + (cursorPosition(request.command.name) ?? 0);
    const clientCursor = args[index];
    if (clientCursor === undefined) return createExchange(request, batch);
    try {
      const sent = createRequest(args.with(index, this.#cursors.toServer(clientCursor)));
      const rewriteReply: Exchange['rewriteReply'] = (reply) =>
        this.#markCursor(reply.toBuffer(), clientCursor);
      return { ...createExchange(request, batch, sent), rewriteReply };
    } catch (error) {
      const { code, message } = error as SwitchmasterError;
      return this.#substitute(request, batch, errorReply(code, message));
    }
  }

  #markCursor(reply: Buffer, clientCursor: string): Buffer {
    const [head, cursor] = /^\*2\r\n\$\d+\r\n(\d+)\r\n/.exec(reply.toString('latin1', 0, 48)) ?? [];
    if (head === undefined || cursor === undefined) return reply;
    const marked = this.#cursors.toClient(cursor, clientCursor);
    return Buffer.concat([
      Buffer.from(`*2\r\n$${marked.length}\r\n${marked}\r\n`),
      reply.subarray(head.length),
    ]);
  }
}
