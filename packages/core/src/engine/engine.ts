import { after, nextTick } from '../clock.ts';
import { asSwitchmasterError, SwitchmasterError } from '../errors.ts';
import { diagnose } from '../resolver/diagnose.ts';
import { applyDueHolds } from '../resolver/due-holds.ts';
import type { Resolver } from '../resolver/types.ts';
import type { HeldCommands } from '../topology/follower.ts';
import { endTimeoutMs, mayWaitAfterEnd } from './ending.ts';
import { Link, type LinkOwner } from './link.ts';
import type { EngineOptions } from './options.ts';
import { errorReply } from './protocol/error-reply.ts';
import { ReplyQueue } from './receiving/reply-queue.ts';
import { ReplicaReads } from './sending/replica-reads.ts';
import { RequestQueue } from './sending/request-queue.ts';
import { Sender } from './sending/sender.ts';
import { processScripts } from './session/scripts.ts';
import { Session } from './session/session.ts';
import type { EngineClient } from './types.ts';
import type { Upstream } from './upstream.ts';

const ok = Buffer.from('+OK\r\n');
/**
 * A push message that flushes a client-side cache. Needed because the new server does not track the keys that the
 * client has cached.
 */
const invalidateAll = Buffer.from('>2\r\n$10\r\ninvalidate\r\n_\r\n');

/** Forwards the commands of one client to the current master (or a replica), and returns the replies in order. */
export class Engine {
  readonly session: Session;
  readonly requests: RequestQueue;
  readonly #resolver: Resolver;
  readonly #options: EngineOptions;
  readonly #client: EngineClient;
  readonly #replies: ReplyQueue;
  readonly #link: Link;
  readonly #reads: ReplicaReads | undefined;
  readonly #sender: Sender;
  #state: 'open' | 'ending' | 'closed' = 'open';
  /** Whether commands had to wait for a server at the last attempt to send them. */
  #wasHeld = false;
  #advancing: 'no' | 'yes' | 'again' = 'no';
  /**
   * With `readReplicas`, reads continue after the master has crashed. The stream closes with this error when a command
   * needs the master.
   */
  #deferredLoss: Error | undefined;
  #cancelTimeout: (() => void) | undefined;

  constructor(resolver: Resolver, options: EngineOptions, client: EngineClient, previous?: Engine) {
    this.#resolver = resolver;
    this.#options = options;
    this.#client = client;
    const { shareCredentials: sharesCredentials = true, inFlight, afterWriteMs, blockingGraceMs } = options;
    this.session = new Session({
      scripts: processScripts,
      sharesCredentials,
      isStrict: inFlight === 'close',
      blockingGraceMs,
    });
    if (previous) this.session.inherit(previous.session);
    this.requests = new RequestQueue(blockingGraceMs !== undefined);
    this.#replies = new ReplyQueue(this.session);
    const owner = this.#linkOwner();
    this.#link = new Link(resolver, options, owner);
    const { onMessage, onChange } = owner;
    const recentWrites = options.recentWrites ?? (previous && previous.#reads?.recentWrites);
    this.#reads =
      afterWriteMs === undefined
        ? undefined
        : new ReplicaReads(resolver, this.session, { ...options, recentWrites }, { onMessage, onChange });
    this.#sender = new Sender(resolver, options, this.requests, this.#reads);
    void this.#link.start();
  }

  /** Whether new commands would have to wait for a server. */
  get isHeld(): boolean {
    return !this.#deferredLoss && (this.#link.ready?.isHeld ?? true);
  }

  get readsFromReplicas(): boolean {
    return this.#reads !== undefined;
  }

  get master(): Upstream | undefined {
    return this.#link.current;
  }

  get replica(): Upstream | undefined {
    return this.#reads?.upstream;
  }

  /** The size of the replies that are held back. */
  get heldReplyBytes(): number {
    return this.#replies.bytes;
  }

  /** How many commands have no reply yet. */
  get pending(): number {
    const inFlight = [this.master, this.replica].flatMap(
      (upstream) => upstream?.reader.inFlight.toArray() ?? [],
    );
    const unanswered = inFlight.filter(({ onReply, reply }) => !onReply && !reply);
    return (
      this.requests.held.commands +
      unanswered.length +
      this.#replies.toArray().filter(({ exchange }) => exchange).length
    );
  }

  /**
   * Delivers replies, checks the connection and sends queued commands. Called after every state change. A reentrant
   * call schedules another pass.
   */
  readonly advance = (): void => {
    if (this.#advancing !== 'no') return void (this.#advancing = 'again');
    try {
      do {
        this.#advancing = 'yes';
        if (this.#state !== 'closed') this.#step();
      } while ((this.#advancing as string) === 'again');
    } finally {
      this.#advancing = 'no';
    }
  };

  /** Sends what the client has just written. No reply or event reaches the client before its `write()` has returned. */
  send(): void {
    if (this.#advancing !== 'no') return void (this.#advancing = 'again');
    this.#advancing = 'yes';
    try {
      if (this.#state !== 'closed') this.#send();
      if ((this.#advancing as string) === 'again' || this.requests.bytes > 0) nextTick(this.advance);
    } finally {
      this.#advancing = 'no';
    }
  }

  /** Handles a half-close by the client. The engine closes after the last reply. */
  end(): void {
    if (this.#state !== 'open') return;
    this.#state = 'ending';
    this.#stopTimeout();
    this.advance();
  }

  close(error?: Error, isLoss: boolean = false): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    this.#stopTimeout();
    this.#link.close();
    this.#reads?.close();
    this.#flush();
    this.#client.onClose(error, isLoss);
  }

  #step(): void {
    this.#replies.release(this.#link);
    if (this.#reads) this.#checkReplica(this.#reads);
    if (this.session.hasQuit) return this.close();
    this.#link.check();
    if (this.requests.bytes > 0) this.#send();
    this.#flush();
    if (this.#state === 'ending') this.#finish();
    if (this.#state !== 'closed' && (this.requests.bytes > 0 || this.#cancelTimeout)) this.#checkWaiting();
    this.#client.onAdvanced();
  }

  #send(): void {
    applyDueHolds();
    const { isHeld } = this;
    if (this.#wasHeld && !isHeld) this.requests.backdateBlocking();
    this.#wasHeld = isHeld;
    this.#sender.send(this.#link.ready, this.#isMasterDrained);
  }

  #flush(): void {
    const output = this.#replies.takeOutput();
    if (output) this.#client.onData(output);
  }

  get #isMasterDrained(): boolean {
    return this.master?.isIdle !== false && (this.#replies.length === 0 || this.#reads?.isBusy === true);
  }

  get #isDrained(): boolean {
    return this.master?.isIdle !== false && this.#replies.length === 0 && !this.#reads?.isBusy;
  }

  /** If the replica connection has ended, requeues its in-flight reads for the master. */
  #checkReplica(reads: ReplicaReads): void {
    reads.endWrite();
    const lost = reads.takeLost();
    if (!lost || lost.length === 0) return;
    if (this.#replies.take(true).some(({ isStreaming }) => isStreaming)) return this.close();
    this.requests.requeue(lost.map(({ request }) => Object.assign(request, { masterOnly: true })));
  }

  #finish(): void {
    const { master } = this;
    // The server runs these if the blocking command returns at once.
    if (master?.isBlocked && master === this.#link.ready) this.#sender.flush(master);
    const hasQueued = this.requests.peek() !== undefined;
    if (master?.isBlocked || (master?.isPassthrough && !hasQueued)) master.halfClose();
    else if (this.#isDrained && (!hasQueued || (this.isHeld && !this.#mayWaitAfterEnd))) this.close();
  }

  get #mayWaitAfterEnd(): boolean {
    return mayWaitAfterEnd(this.requests.toArray());
  }

  /** Limits how long queued commands wait for a server. */
  #checkWaiting(): void {
    const first = this.requests.peek();
    const isWaiting =
      first !== undefined && (this.#link.ready?.isHeld ?? true) && !this.#reads?.accepts(first);
    if (!isWaiting) return this.#stopTimeout();
    if (this.#isDrained && first.command.kind === 'quit') {
      this.#replies.reject(this.requests.shift() ?? first, ok);
      return this.close();
    }
    if (this.#isDrained && this.#deferredLoss) return this.close(this.#deferredLoss, true);
    const timeoutMs = this.#state === 'ending' ? endTimeoutMs : this.#options.masterTimeoutMs;
    if (timeoutMs !== undefined) this.#cancelTimeout ??= after(timeoutMs, () => this.#timeOut(timeoutMs));
  }

  #stopTimeout(): void {
    this.#cancelTimeout?.();
    this.#cancelTimeout = undefined;
  }

  #timeOut(timeoutMs: number): void {
    this.#cancelTimeout = undefined;
    if (this.#state === 'ending') return this.close();
    // If a connection attempt is in progress, abort it and report its error, which is more specific than a timeout.
    if (this.#link.dialer.giveUp()) return;
    const reason =
      diagnose(this.#resolver) ??
      new SwitchmasterError('TIMED_OUT', `No server accepted commands within ${timeoutMs} ms.`);
    this.#rejectQueued(reason);
    // Replace the connection: its state no longer matches the session if a rejected command was, for example, MULTI.
    this.#link.abandon();
  }

  #rejectQueued(error: Error): void {
    if (this.#options.inFlight === 'close') return this.close(error);
    const { code, message } = asSwitchmasterError(error, 'MASTER_UNREACHABLE');
    const reply = errorReply(code, message);
    const takeNext = () => (this.#isDrained ? this.requests.shift() : undefined);
    for (let request = takeNext(); request; request = takeNext()) {
      // A client that waits for the reply to MULTI learns that there is no transaction, and will not end one.
      if (request.command.kind === 'multi' && this.requests.bytes === 0) this.#replies.inject(reply);
      else this.#replies.reject(request, request.retry?.reply ?? reply);
    }
    this.advance();
  }

  #ready({ address }: Upstream, hasMoved: boolean): void {
    const { isTracking, isResp3 } = this.session.settings;
    this.#deferredLoss = undefined;
    if (isTracking && isResp3) this.#replies.inject(invalidateAll);
    this.#flush();
    this.#client.onConnect(address, hasMoved);
    this.advance();
  }

  #held(): HeldCommands {
    const own = this.requests.held;
    const { commands = 0, bytes = 0 } = this.#options.waiting?.() ?? {};
    return { commands: own.commands + commands, bytes: own.bytes + bytes };
  }

  #linkOwner(): LinkOwner {
    const { reconnect, onWaiting, inFlight } = this.#options;
    return {
      session: this.session,
      requests: this.requests,
      replies: this.#replies,
      held: () => this.#held(),
      onMessage: this.#replies.add,
      onChange: this.advance,
      onWaiting,
      isEnding: () => this.session.hasQuit || (this.#state !== 'open' && !this.#mayWaitAfterEnd),
      staysOpenAfterDisconnect: () =>
        this.#reads !== undefined && inFlight !== 'close' && this.session.isPlain && this.#isMasterDrained,
      onDisconnect: (error) =>
        reconnect ? this.#client.onDisconnect(error) : void (this.#deferredLoss = error),
      onDialError: (error, isFinal) => (isFinal ? this.close(error) : this.#rejectQueued(error)),
      onReady: (upstream, hasMoved) => this.#ready(upstream, hasMoved),
      onSettled: () => {
        this.#reads?.endWrite(true);
        this.advance();
      },
      onClose: (error) => this.close(error, true),
    };
  }
}
