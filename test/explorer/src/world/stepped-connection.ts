import { Duplex } from 'node:stream';
import type { Options } from '../programs/scenario.ts';
import { reader, type Args } from '../resp.ts';
import type { Servers } from '../servers/servers.ts';
import { clock, type Job } from '../time.ts';
import type { Attempt, Facts } from './facts.ts';
import type { Interruption, Node, Relay } from './node.ts';
import { translate, type Translation } from './translation.ts';

/** What a connection needs of its deployment. */
export interface Surroundings {
  readonly step: number;
  readonly servers: Pick<Servers, 'commandFlags'>;
  readonly options: Pick<Options, 'split'>;
  readonly resolver: { readonly isHeld: boolean; readonly lacksReplicas: boolean };
  /** Whether a server closes the connection instead of sending a reply about the key `huge`. */
  readonly limitsReplies: boolean;
  readonly facts: Facts;
  readonly trace: ((text: string) => void) | undefined;
  lose(): void;
}

/** A command that the server has read and not answered. */
interface Running {
  readonly attempt: Attempt;
  readonly rewrite: Translation['rewrite'];
  timer?: Job;
  hasTimedOut?: boolean;
}

/** A part of a message. The last part of a reply names its command. */
interface Piece {
  readonly text: string;
  readonly ends?: Attempt | undefined;
}

const push = /^>\d\r\n\$\d+\r\n(p?message|invalidate)/;

/**
 * The socket that a client gets. It relays one command, or one piece of a reply, per step. In both of its queues, `null`
 * is the end of the stream.
 */
export class SteppedConnection extends Duplex implements Relay {
  readonly node: Node;
  readonly interruptions: Interruption[] = [];
  readonly remoteAddress: string;
  readonly remotePort = 6379;
  isSlow = false;
  readonly #world: Surroundings;
  readonly #id: number;
  readonly #parse: (chunk: Buffer) => void;
  readonly #inbox: (Attempt | null)[] = [];
  readonly #outbox: (Piece | null)[] = [];
  #running: Running | undefined;
  #isOver = false;
  #hasRefused = false;

  constructor(world: Surroundings, node: Node) {
    super({ allowHalfOpen: false });
    this.#world = world;
    this.node = node;
    this.#id = node.connections.push(this) - 1;
    this.remoteAddress = node.name;
    this.#parse = reader((args) => this.#accept(args as Args));
    Reflect.set(this, Symbol.for('switchmaster.address'), node.address);
    this.on('error', () => {});
  }

  get isWaitingForReplicas(): boolean {
    return this.#running?.attempt.name === 'WAIT';
  }

  get canExecute(): boolean {
    if (this.#isOver || !this.node.canExecute) return false;
    if (!this.#running) return this.#inbox.length > 0;
    return this.#running.hasTimedOut === true || this.#inbox.includes(null);
  }

  get canDeliver(): boolean {
    return this.#outbox.length > 0 && !this.isSlow && !this.destroyed && this.node.state !== 'hung';
  }

  execute(): Promise<void> | void {
    const id = this.#id;
    if (this.#running?.hasTimedOut) return this.node.apply({ kind: 'timeout', id });
    const attempt = this.#running ? null : this.#inbox.shift();
    this.#world.trace?.(`${this.#name} runs ${attempt?.args.join(' ').slice(0, 60) ?? 'EOF'}`);
    if (attempt) return this.node.apply({ kind: 'send', id, args: this.#start(attempt) });
    return this.#close();
  }

  receive(message: string | null): void {
    if (this.#isOver) return;
    if (message === null) return this.#endByServer();
    const running = push.test(message) ? undefined : this.#stopRunning();
    const text = running?.rewrite?.(message) ?? message;
    if (running && this.#exceedsLimit(running.attempt, text)) {
      this.#world.lose();
      this.#world.facts.closedByCommand();
      this.interrupt('lost');
      void this.#close();
      return;
    }
    if (running) this.#record(running.attempt, text);
    const cut = cutOf(text, this.#world.options.split);
    if (cut > 0) this.#outbox.push({ text: text.slice(0, cut) });
    this.#outbox.push({ text: text.slice(cut), ends: running?.attempt });
  }

  deliver(): void {
    // The client gives up this connection. It cannot check later replies during a hold, nor wait for a blocked command.
    if (this.#hasRefused && (this.#world.resolver.isHeld || this.#running)) this.interrupt('replaced');
    const pieces = this.#outbox.splice(0, piecesPerRead(this.#outbox, this.#world.options.split));
    for (const piece of pieces) if (piece?.ends) piece.ends.readAt = this.#world.step;
    const text = pieces[0] ? pieces.map((piece) => piece?.text).join('') : undefined;
    this.#world.trace?.(`${this.#name} delivers ${JSON.stringify(text?.slice(0, 70) ?? 'EOF')}`);
    this.push(text === undefined ? null : Buffer.from(text, 'latin1'));
  }

  interrupt(kind: Interruption['kind']): void {
    // After `QUIT` or a half-close, the client may still be holding back the last replies.
    if (!this.destroyed || (kind === 'replaced' && this.readableEnded))
      this.interruptions.push({ kind, step: this.#world.step });
  }

  reset(): void {
    if (this.destroyed) return;
    this.interrupt('lost');
    this.#inbox.length = 0;
    this.destroy(Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' }));
  }

  override _read(): void {}

  override _write(chunk: Buffer, _: string, done: () => void): void {
    this.#parse(chunk);
    done();
  }

  override _final(done: () => void): void {
    this.#inbox.push(null);
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#inbox.push(null);
    done(error);
  }

  get #name(): string {
    return `${this.node.name}${this.#id}`;
  }

  #accept(args: Args): void {
    const { facts, step, resolver } = this.#world;
    const name = args[0]?.toUpperCase() ?? '';
    const attempt = { name, args, link: this, step, now: clock.now, wasHeld: resolver.isHeld };
    facts.attempts.push(attempt);
    if (!this.#isOver) this.#inbox.push(attempt);
  }

  #start(attempt: Attempt): Args {
    const { commandFlags } = this.#world.servers;
    const { args, rewrite, timeoutMs } = translate(attempt.name, attempt.args, this.node, commandFlags);
    const running: Running = (this.#running = { attempt, rewrite });
    if (timeoutMs) running.timer = clock.after(timeoutMs, () => (running.hasTimedOut = true));
    return args;
  }

  #stopRunning(): Running | undefined {
    const running = this.#running;
    this.#running = undefined;
    running?.timer?.cancel();
    return running;
  }

  #record(attempt: Attempt, text: string): void {
    const { facts, step, resolver } = this.#world;
    facts.replied(attempt, text, step);
    this.#hasRefused ||= text.startsWith('-LOADING');
    if (resolver.lacksReplicas && text.includes('NOREPLICAS')) this.interrupt('replaced');
  }

  /** Stands in for `client-output-buffer-limit`, which needs a large reply. */
  #exceedsLimit({ args }: Attempt, reply: string): boolean {
    return this.#world.limitsReplies && args[1] === 'huge' && !/^(-|\+QUEUED)/.test(reply);
  }

  /** A server closes the connection after `QUIT`, and a demoted one closes those that are blocked. */
  #endByServer(): void {
    if (this.node.state === 'demoted') this.interrupt('lost');
    this.#end();
  }

  #close(): Promise<void> | void {
    this.#end();
    return this.node.apply({ kind: 'close', id: this.#id });
  }

  #end(): void {
    this.#isOver = true;
    this.#stopRunning();
    this.#outbox.push(null);
  }
}

/** Where a message is cut in two. 0 leaves it whole. */
function cutOf({ length }: string, split: Options['split']): number {
  if (split === 'middle' || split === 'overlap') return length >> 1;
  return split === 'first' ? 1 : split === 'last' ? length - 1 : 0;
}

/** The end of the stream is always read alone. */
function piecesPerRead(outbox: readonly (Piece | null)[], split: Options['split']): number {
  const available = Math.max(1, outbox.filter((piece) => piece !== null).length);
  // Each message has two pieces, so an odd number begins with the end of one.
  if (split === 'overlap') return Math.min(available, available % 2 === 0 ? 3 : 2);
  return split === 'merge' ? available : 1;
}

// The methods of `net.Socket` that have no effect here.
for (const method of ['ref', 'unref', 'setKeepAlive', 'setNoDelay', 'setTimeout'])
  Reflect.set(SteppedConnection.prototype, method, function (this: SteppedConnection) {
    return this;
  });
