import { isSwitchmasterError, SwitchmasterError } from '@switchmaster/core';
import { SwapRemoveSet, type Indexed } from './swap-remove-set.ts';
import type { Connection } from './client.ts';
import { InFlightWindow } from './in-flight-window.ts';
import { Queue } from './queue.ts';
import { isServerError, isPermanentServerError } from './server-errors.ts';
import { InactivityTimer } from './inactivity-timer.ts';

export interface RequestQueueListener {
  /** The client connected or reconnected. */
  ready(): void;
  /** The client lost its connection. */
  lost(): void;
  /** A reply arrived after its request had timed out. */
  late(): void;
}

/** The command was never sent, so the server still has the old value. */
export class NotSentError extends SwitchmasterError {}

/** The number of values in flight to one master. Replaced when the connection is lost or the master changes. */
interface ConnectionLoad {
  inFlightValues: number;
}

type Command = readonly string[];

interface Request extends Indexed {
  readonly id: number;
  readonly command: Command | readonly Command[];
  /** The number of values in the reply. */
  readonly values: number;
  readonly timeoutMs: number;
  readonly isUrgent: boolean;
  readonly resolve: (reply: unknown) => void;
  readonly reject: (error: unknown) => void;
  wasSent: boolean;
  wasInDoubt: boolean;
  /**
   * The first reply to a write that is being resent. The caller gets this reply, because a second `UNLINK`
   * finds no keys.
   */
  firstReply: unknown;
  isSettled: boolean;
}

/**
 * Queues commands in front of the client. A request times out when the server has sent no reply at all for its timeout,
 * regardless of its position in the queue. The client receives only commands that it can send at once, so it never
 * sends one whose caller has already timed out.
 */
export class RequestQueue {
  readonly #listener: RequestQueueListener;
  readonly #connection: Promise<Connection>;
  readonly #inactivity: InactivityTimer;
  readonly #window = new InFlightWindow();
  readonly #minTimeoutMs: number;
  readonly #urgent = new Queue<Request>();
  readonly #waiting = new Queue<Request>();
  readonly #inFlight = new SwapRemoveSet<Request>();
  #load: ConnectionLoad = { inFlightValues: 0 };
  #current: Connection | undefined;
  #unlisten: () => void = () => {};
  #wasReady = false;
  #isHeld = false;
  #closed = false;
  #ready: Deferred = createDeferred();
  #count = 0;

  constructor(
    source: Connection | Promise<Connection>,
    minTimeoutMs: number,
    listener: RequestQueueListener,
  ) {
    this.#listener = listener;
    this.#minTimeoutMs = minTimeoutMs;
    this.#inactivity = new InactivityTimer(minTimeoutMs, () => this.#expire());
    this.#connection = Promise.resolve(source);
    if ('then' in source) source.then((connection) => this.#use(connection)).catch(() => {});
    else this.#use(source);
  }

  get keyPrefix(): string {
    return this.#current?.keyPrefix ?? '';
  }

  /** An opaque token that is replaced whenever the master may have changed. Compare it by identity. */
  get generation(): object {
    return this.#load;
  }

  /** The number of values per batch that leaves capacity for a second batch. */
  get batchSize(): number {
    return Math.ceil(this.#window.values / 2);
  }

  /** Whether requests have been waiting for `timeoutMs` without any reply. */
  hasNoReplyFor(timeoutMs: number): boolean {
    return this.#inactivity.ms >= timeoutMs;
  }

  /**
   * Sends a command as soon as the connection can take it. An urgent command skips the queue and ignores a hold.
   *
   * @throws NotSentError if it timed out before it was sent.
   * @throws SwitchmasterError `TIMED_OUT` if it timed out after it was sent. Errors of the client are passed on.
   */
  request(command: Command, timeoutMs: number, isUrgent = false): Promise<unknown> {
    return this.#request(command, command[0] === 'MGET' ? command.length - 1 : 1, timeoutMs, isUrgent);
  }

  /** Pipelines the commands and returns their replies in order. Error replies are returned, not thrown. */
  async requestAll(commands: readonly Command[], timeoutMs: number): Promise<readonly unknown[]> {
    return (await this.#request(commands, commands.length, timeoutMs, false)) as readonly unknown[];
  }

  /** Pauses or resumes all commands that are not urgent. */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    if (!isHeld) this.#drain();
  }

  /** Marks the writes in flight as unconfirmed: their replies may come from the old master, so they are sent again. */
  masterChanged(): void {
    this.#load = { inFlightValues: 0 };
  }

  /** Resolves once the client is connected. */
  async ready(): Promise<void> {
    const connection = await this.#connection;
    if (!connection.isReady) await this.#ready.promise;
  }

  /** Unsubscribes from the client. Commands in flight still get their replies. */
  close(): void {
    this.#closed = true;
    this.#unlisten();
  }

  /** Destroys the client, as soon as it exists. */
  destroy(): void {
    this.#connection.then((connection) => connection.destroy()).catch(() => {});
  }

  #request(
    command: Request['command'],
    values: number,
    timeoutMs: number,
    isUrgent: boolean,
  ): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const id = this.#count++;
      const request = {
        id,
        command,
        values,
        timeoutMs,
        isUrgent,
        resolve,
        reject,
        wasSent: false,
        wasInDoubt: false,
        firstReply: undefined,
        isSettled: false,
        index: -1,
      };
      if (!isUrgent && !this.#canSend() && this.hasNoReplyFor(timeoutMs))
        return reject(timeoutError(request));
      (isUrgent ? this.#urgent : this.#waiting).push(request);
      this.#drain();
    });
  }

  /** Sends queued commands until the in-flight window is full. */
  #drain(): void {
    const connection = this.#current;
    if (connection?.isReady === true) {
      while (this.#urgent.size > 0) this.#send(connection, this.#urgent);
      while (this.#waiting.size > 0 && this.#canSend()) this.#send(connection, this.#waiting);
    } else if (connection) this.#lost();
    this.#inactivity.setWaiting(this.#inFlight.items.length + this.#urgent.size + this.#waiting.size > 0);
  }

  #canSend(): boolean {
    const { inFlightValues } = this.#load;
    if (this.#isHeld || this.#current?.isReady !== true) return false;
    if (inFlightValues > 0) return inFlightValues < this.#window.values && !this.#inactivity.isStalled;
    this.#inactivity.reset();
    return true;
  }

  #send(connection: Connection, from: Queue<Request>): void {
    const request = from.shift();
    if (!request) return;
    const load = this.#load;
    load.inFlightValues += request.values;
    request.wasSent = true;
    this.#inFlight.add(request);
    const { command } = request;
    const pending = isSingle(command)
      ? connection.send(command)
      : sendAll(connection, command, () => this.#inactivity.reset());
    pending.then(
      (reply) => this.#onReply(request, load, reply),
      (error: unknown) => this.#onError(request, load, error),
    );
  }

  #onReply(request: Request, load: ConnectionLoad, reply: unknown): void {
    load.inFlightValues -= request.values;
    // The command's size counts as well as the reply's, because a value that was just written may be read
    // next.
    this.#window.recordReply(request.values, [request.command, reply]);
    this.#inactivity.reset();
    if (request.isSettled) this.#listener.late();
    else if (load !== this.#load && isWrite(request) && !this.#closed) {
      request.firstReply ??= reply;
      this.#requeue(request);
    } else this.#finish(request).resolve(isSingle(request.command) ? (request.firstReply ?? reply) : reply);
    this.#drain();
  }

  #onError(request: Request, load: ConnectionLoad, error: unknown): void {
    load.inFlightValues -= request.values;
    if (isPermanentServerError(error)) this.#inactivity.reset();
    if (request.isSettled) return;
    // An IN_DOUBT error (outcome unknown) can arrive after the client has reconnected. With `durable`, every
    // retry may fail the same way, so the command is retried only once.
    const isFirstInDoubt = isSwitchmasterError(error) && error.code === 'IN_DOUBT' && !request.wasInDoubt;
    request.wasInDoubt ||= isFirstInDoubt;
    // The command may have run, but cache commands are idempotent, so it is resent while its caller is still waiting.
    const isDisconnected = !isServerError(error) && this.#current?.isReady !== true;
    const shouldResend = (isDisconnected || isFirstInDoubt) && !this.#closed;
    if (shouldResend) this.#requeue(request);
    else this.#finish(request).reject(error);
    this.#drain();
  }

  #requeue(request: Request): void {
    this.#inFlight.delete(request);
    (request.isUrgent ? this.#urgent : this.#waiting).putBack(request, isOlder);
  }

  #finish(request: Request): Request {
    request.isSettled = true;
    this.#inFlight.delete(request);
    return request;
  }

  /** Rejects the requests that have timed out. */
  #expire(): void {
    if (!this.hasNoReplyFor(this.#minTimeoutMs)) return;
    const isDue = ({ timeoutMs }: Request): boolean => this.hasNoReplyFor(timeoutMs);
    const due = this.#inFlight.items.filter(isDue);
    due.push(...this.#urgent.take(isDue), ...this.#waiting.take(isDue));
    for (const request of due) this.#finish(request).reject(timeoutError(request));
    this.#drain();
  }

  #use(connection: Connection): void {
    if (this.#closed) return;
    this.#current = connection;
    this.#unlisten = connection.listen({ ready: () => this.#becameReady(), lost: () => this.#lost() });
    if (connection.isReady) this.#becameReady();
    else connection.open();
  }

  #becameReady(): void {
    // A client can move to another master without reporting a lost connection.
    this.#lost();
    this.#wasReady = true;
    this.#inactivity.reset();
    this.#ready.resolve();
    this.#listener.ready();
    this.#drain();
  }

  /** Can be called twice, because a request may notice the lost connection before the client emits its event. */
  #lost(): void {
    // Before the first connection, commands wait instead of opening the breaker.
    if (!this.#wasReady) return;
    this.#wasReady = false;
    this.masterChanged();
    this.#ready = createDeferred();
    this.#listener.lost();
  }
}

function isOlder(one: Request, other: Request): boolean {
  return one.id < other.id;
}

function isSingle(command: Request['command']): command is Command {
  return typeof command[0] === 'string';
}

/** Rejects if any command fails without a reply. */
function sendAll(
  connection: Connection,
  commands: readonly Command[],
  onReply: () => void,
): Promise<unknown[]> {
  const replied = (reply: unknown): unknown => {
    onReply();
    return reply;
  };
  const failed = (error: unknown): unknown => {
    if (isServerError(error)) return replied(error);
    throw error;
  };
  return Promise.all(commands.map((command) => connection.send(command).then(replied, failed)));
}

function nameOf({ command }: Request): string | undefined {
  return (isSingle(command) ? command : command[0])?.[0];
}

function isWrite(request: Request): boolean {
  const name = nameOf(request);
  return name === 'SET' || name === 'UNLINK';
}

function timeoutError(request: Request): SwitchmasterError {
  const { timeoutMs, wasSent } = request;
  const name = nameOf(request);
  return wasSent
    ? new SwitchmasterError('TIMED_OUT', `Redis did not reply to ${name} within ${timeoutMs} ms`)
    : new NotSentError('TIMED_OUT', `${name} could not be sent within ${timeoutMs} ms`);
}

interface Deferred {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
}

function createDeferred(): Deferred {
  let resolve = (): void => {};
  const promise = new Promise<void>((settle) => {
    resolve = settle;
  });
  return { promise, resolve };
}
