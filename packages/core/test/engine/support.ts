import { createExchange, type Batch, type Exchange } from '../../src/engine/exchange.ts';
import { argsOf, createRequest, type Request } from '../../src/engine/protocol/request.ts';
import { ReplyQueue, type ReplyChecks } from '../../src/engine/receiving/reply-queue.ts';
import { ReplyReader } from '../../src/engine/receiving/reply-reader.ts';
import { BatchBuilder, type BatchOptions } from '../../src/engine/sending/batch-builder.ts';
import { Scripts } from '../../src/engine/session/scripts.ts';
import { Session } from '../../src/engine/session/session.ts';

export const request = (line: string): Request => createRequest(line.split(' '));

export const lineOf = ({ sent }: Exchange): string => argsOf(sent).join(' ');

export function batchAt(server: string, sentAt: number = 0): Batch {
  return { server, isReplica: false, sentAt, yieldedAt: sentAt, before: undefined, after: undefined };
}

export function exchangeOf(line: string): Exchange {
  return createExchange(request(line), batchAt('a'));
}

/** RESP from a short form, with `|` for CRLF. */
export const resp = (text: string): string => `${text.replaceAll('|', '\r\n')}\r\n`;

export function createSession(isStrict: boolean = false, scripts: Scripts = new Scripts()): Session {
  return new Session({ scripts, sharesCredentials: true, isStrict });
}

const passAll: ReplyChecks = {
  isSafe: () => true,
  willResend: () => false,
  isDurable: false,
  isPassthrough: false,
};

/** The engine's path for one connection, without a socket: the test plays the client and the server. */
export class Pipeline {
  readonly session: Session;
  readonly replies: ReplyQueue;
  readonly reader: ReplyReader;
  readonly #builder: BatchBuilder;
  readonly #server: string;

  constructor(session: Session = createSession(), server: string = '10.0.0.1') {
    this.session = session;
    this.replies = new ReplyQueue(session);
    this.reader = new ReplyReader(this.replies.add);
    this.#builder = new BatchBuilder(session, { remoteAddress: server, remotePort: 6379 });
    this.#server = server;
  }

  get isPassthrough(): boolean {
    return this.#builder.isPassthrough;
  }

  /** Returns the commands that the server gets. */
  send(
    commands: readonly (string | Request)[],
    options: Partial<BatchOptions> = {},
    sentAt: number = 0,
  ): string[] {
    const requests = commands.map((command) => (typeof command === 'string' ? request(command) : command));
    const batch = batchAt(this.#server, sentAt);
    const exchanges = this.#builder.build(requests, batch, {
      wait: undefined,
      recordsOffsets: false,
      ...options,
    });
    for (const exchange of exchanges) this.reader.expect(exchange);
    return exchanges.map(lineOf);
  }

  /** Returns the bytes that the client gets. */
  receive(text: string, checks: Partial<ReplyChecks> = {}, chunkSize: number = Infinity): string {
    const bytes = Buffer.from(text, 'latin1');
    for (let at = 0; at < bytes.length; at += chunkSize)
      this.reader.read(bytes.subarray(at, at + chunkSize), 0);
    this.replies.release({ ...passAll, ...checks });
    return this.replies.takeOutput()?.toString('latin1') ?? '';
  }

  /** Continues the session on another server. Returns its pipeline, and the commands that restore the session there. */
  move(server: string = '10.0.0.2'): [next: Pipeline, replayed: string[]] {
    const { session } = this;
    session.hasMoved = true;
    const next = new Pipeline(session, server);
    const transaction = next.#builder.reopenTransaction(batchAt(server), () => {});
    return [next, [...session.toCommands().map((args) => args.join(' ')), ...transaction.map(lineOf)]];
  }
}
