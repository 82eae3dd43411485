import type { Socket } from 'node:net';
import {
  FollowingConnection,
  type ConnectionOwner,
  type FollowingConnectionOptions,
} from '../connection/following-connection.ts';
import { ReplyGate } from '../connection/reply-gate.ts';
import type { NodeAddress } from '../address.ts';
import { deadline, nextTick, now } from '../clock.ts';
import type { SwitchmasterError } from '../errors.ts';
import { notePollAfter } from '../resolver/poll-clock.ts';
import type { Resolver } from '../resolver/types.ts';
import type { HeldCommands } from '../topology/follower.ts';
import type { History } from '../topology/replication.ts';
import { ByteRanges } from './byte-ranges.ts';
import { cancelBlockedAt } from './ending.ts';
import { internalExchange, type Batch, type Exchange, type Reply } from './exchange.ts';
import { createRequest, type Args, type Request } from './protocol/request.ts';
import { ReplyReader } from './receiving/reply-reader.ts';
import { BatchBuilder } from './sending/batch-builder.ts';
import type { WaitSettings } from './sending/durable.ts';
import { FlowControl } from './sending/flow-control.ts';
import type { Session } from './session/session.ts';

export interface UpstreamOwner {
  readonly held?: () => HeldCommands;
  /** Called when the header of a message for the client has been read. */
  readonly onMessage: (reply: Reply) => void;
  /** Called when replies arrive, capacity changes, sending is paused or resumed, or the connection ends. */
  readonly onChange: () => void;
  readonly onWaiting?: ((reason: SwitchmasterError) => void) | undefined;
}

/** After a chunk of this size, Node.js may read from the socket again without polling the other sockets. */
const fullChunkBytes = 16_384;

/** One connection to one server, from the dial until it is lost or another server replaces it. */
export class Upstream implements ConnectionOwner {
  readonly reader: ReplyReader;
  socket: Socket | undefined;
  /** Another server has taken over. The connection stays open for its last replies. */
  isReplaced = false;
  isClosed = false;
  lastReadAt: number = -Infinity;
  readonly #owner: UpstreamOwner;
  readonly #session: Session;
  readonly #isReplica: boolean;
  readonly #connection: FollowingConnection;
  readonly #flow: FlowControl;
  readonly #gate: ReplyGate;
  #builder: BatchBuilder | undefined;
  #server = '';
  #mayReadAgain = false;
  #isAwaitingGrace = false;
  #failRequest: ((error: Error) => void) | undefined;

  constructor(
    resolver: Resolver,
    session: Session,
    options: FollowingConnectionOptions,
    owner: UpstreamOwner,
  ) {
    this.#owner = owner;
    this.#session = session;
    this.#isReplica = options.role === 'replica';
    this.reader = new ReplyReader(owner.onMessage);
    this.#gate = new ReplyGate(resolver, owner.onChange);
    this.#flow = new FlowControl(owner.onChange);
    this.#connection = new FollowingConnection(resolver, options, this);
  }

  get address(): NodeAddress | undefined {
    return this.#connection.address;
  }

  get isHeld(): boolean {
    return this.#connection.isHeld;
  }

  get hasEnded(): boolean {
    return this.isReplaced || this.isClosed;
  }

  get isIdle(): boolean {
    return this.reader.inFlight.length === 0;
  }

  /** Whether the oldest command in flight is a blocking command of the client that has no reply yet. */
  get isBlocked(): boolean {
    const next = this.reader.inFlight.peek();
    return next !== undefined && next.sent.command.isBlocking && !next.onReply && !next.reply;
  }

  get isPassthrough(): boolean {
    return this.#builder?.isPassthrough === true;
  }

  get hasQuit(): boolean {
    return this.#builder?.hasQuit === true;
  }

  get acceptsCommands(): boolean {
    return !this.hasEnded && !this.isHeld && !this.hasQuit && this.socket?.writable === true;
  }

  /** How many commands may be sent now. */
  get capacity(): number {
    if (!this.acceptsCommands || this.socket?.writableNeedDrain) return 0;
    return this.#flow.capacity(this.reader, this.isPassthrough);
  }

  get slowestMs(): number {
    return this.#flow.slowestMs;
  }

  get waiting(): HeldCommands | undefined {
    return this.socket && !this.isReplaced ? this.#owner.held?.() : undefined;
  }

  /**
   * Whether no replica can have been promoted before `readAt`. Always true on a replica connection, which carries no
   * writes.
   */
  isSafe(readAt: number): boolean {
    return this.#isReplica || this.#gate.passes(readAt);
  }

  /** @throws SwitchmasterError As {@link FollowingConnection.open}. */
  async open(): Promise<void> {
    const socket = await this.#connection.open();
    if (this.isClosed) return void socket.destroy();
    this.socket = socket;
    this.#server = `${socket.remoteAddress} ${socket.remotePort}`;
    socket.on('data', (chunk: Buffer) => this.#receive(chunk)).resume();
    socket.on('drain', this.#owner.onChange).on('close', () => this.#onSocketClose());
  }

  /** Aborts {@link open}, which then rejects with the reason why no server is available. */
  giveUp(): void {
    this.#connection.cancel(new DOMException('no server within the timeout', 'TimeoutError'));
  }

  send(requests: readonly Request[], wait: WaitSettings | undefined): readonly Exchange[] {
    const batch = this.#newBatch();
    const recordsOffsets = !this.#isReplica && this.#flow.shouldRecordOffsets(requests.length, batch.sentAt);
    const exchanges = this.#batchBuilder.build(requests, batch, { wait, recordsOffsets });
    this.#write(exchanges, batch);
    return exchanges;
  }

  /** Runs the engine's own commands, and resolves to their raw replies. */
  request(commands: readonly Args[]): Promise<string[]> {
    return this.#call((batch, onReply) =>
      commands.map((args) => internalExchange(createRequest(args), batch, onReply)),
    );
  }

  /** Resends the open transaction. Resolves to the error text if the server rejects `MULTI`. */
  async reopenTransaction(): Promise<string | undefined> {
    const [reply] = await this.#call((batch, onReply) =>
      this.#batchBuilder.reopenTransaction(batch, onReply),
    );
    return reply?.startsWith('-') ? reply.slice(1) : undefined;
  }

  /** Queries the replication offset after all commands in flight. Does nothing if that is not possible. */
  probe(onOffset: (history: History | undefined) => void): void {
    const batch = this.#newBatch();
    const exchange = this.socket?.writable && this.#batchBuilder.probe(batch, onOffset);
    if (exchange) this.#write([exchange], batch);
  }

  /** Sends `PING`, so that the connection is not idle until all earlier messages have been read. */
  ping(): void {
    const batch = this.#newBatch();
    if (this.socket?.writable && !this.isPassthrough)
      this.#write([internalExchange(createRequest(['PING']), batch, () => {})], batch);
  }

  /** Makes the server cancel the blocked command, and still send all earlier replies. */
  halfClose(): void {
    const next = this.reader.inFlight.peek();
    const graceMs = next ? cancelBlockedAt(next, this.slowestMs) - now() : 0;
    if (this.#isAwaitingGrace || graceMs === Infinity) return;
    if (graceMs <= 0) return void this.socket?.end();
    this.#isAwaitingGrace = true;
    deadline(graceMs, () => {
      this.#isAwaitingGrace = false;
      this.#owner.onChange();
    });
  }

  suspect(error: Error | undefined): void {
    this.#connection.suspect(error);
  }

  close(): void {
    this.#connection.close();
    this.socket?.destroy();
    this.#markClosed();
  }

  hold(): void {
    this.#owner.onChange();
  }

  release(): void {
    this.#owner.onChange();
  }

  onWaiting(reason: SwitchmasterError): void {
    this.#owner.onWaiting?.(reason);
  }

  reconnect(): void {
    if (!this.socket || this.isReplaced) return;
    this.isReplaced = true;
    this.#gate.close();
    this.#failRequest?.(new Error('The server was replaced.'));
    this.#owner.onChange();
  }

  get #batchBuilder(): BatchBuilder {
    const { remoteAddress, remotePort } = this.socket ?? {};
    return (this.#builder ??= new BatchBuilder(this.#session, { remoteAddress, remotePort }));
  }

  #newBatch(): Batch {
    return {
      server: this.#server,
      isReplica: this.#isReplica,
      sentAt: now(),
      yieldedAt: -Infinity,
      before: undefined,
      after: undefined,
    };
  }

  #call(create: (batch: Batch, onReply: (text: string) => void) => Exchange[]): Promise<string[]> {
    return new Promise((resolve, reject) => {
      if (this.hasEnded) throw new Error('The connection has ended.');
      const replies: string[] = [];
      const batch = this.#newBatch();
      const exchanges = create(batch, (text) => replies.push(text) === exchanges.length && resolve(replies));
      this.#failRequest = reject;
      if (exchanges.length === 0) resolve(replies);
      else this.#write(exchanges, batch);
    });
  }

  #write(exchanges: readonly Exchange[], batch: Batch): void {
    const output = new ByteRanges();
    let blocker: Exchange | undefined;
    for (const exchange of exchanges) {
      const { source, from, to, command } = exchange.sent;
      output.add(source, from, to);
      if (command.isBlocking && (!blocker || blocker.onReply)) blocker = exchange;
      this.reader.expect(exchange);
    }
    const bytes = output.take();
    if (bytes) this.socket?.write(bytes);
    this.#flow.sent(exchanges.length, batch.sentAt, blocker);
    nextTick(() => (batch.yieldedAt = now()));
  }

  #receive(chunk: Buffer): void {
    if (this.isClosed) return;
    const readAt = (this.lastReadAt = now());
    const first = this.reader.inFlight.peek();
    const startsMessage =
      this.reader.isBetweenMessages && !this.#mayReadAgain && !this.#session.receivesPushes;
    this.#mayReadAgain = chunk.length >= fullChunkBytes;
    this.reader.read(chunk, readAt);
    // This reply shows that the event loop has polled for I/O since the batch was written.
    if (startsMessage && first?.reply) notePollAfter(first.batch.yieldedAt);
    this.#flow.received(this.reader.answered, readAt, first);
    this.#owner.onChange();
  }

  #onSocketClose(): void {
    if (this.isClosed) return;
    this.#markClosed();
    this.#owner.onChange();
  }

  #markClosed(): void {
    this.isClosed = true;
    this.#failRequest?.(new Error('The connection has ended.'));
  }
}
