import { Duplex } from 'node:stream';
import type { Options } from '../programs/scenario.ts';
import { reader, type Args } from '../resp.ts';
import type { Servers } from '../servers/servers.ts';
import { clock, type Job } from '../time.ts';
import type { Facts } from './facts.ts';
import type { Node, Relay } from './node.ts';
import { translate, type Translation } from './translation.ts';

/** What a connection needs of its deployment. */
export interface Surroundings {
  readonly step: number;
  readonly servers: Pick<Servers, 'commandFlags'>;
  readonly options: Pick<Options, 'split'>;
  readonly resolver: { readonly isHeld: boolean };
  readonly facts: Facts;
  readonly trace: ((text: string) => void) | undefined;
}

/** A command that the server has read and not answered. */
interface Running {
  readonly name: string;
  readonly rewrite: Translation['rewrite'];
  timer?: Job;
  hasTimedOut?: boolean;
}

const push = /^>\d\r\n\$\d+\r\n(p?message|invalidate)/;

/**
 * The socket that a client gets. It relays one command, or one piece of a reply, per step. In both of its queues, `null`
 * is the end of the stream.
 */
export class Connection extends Duplex implements Relay {
  readonly remoteAddress: string;
  readonly remotePort = 6379;
  isSlow = false;
  readonly #world: Surroundings;
  readonly #node: Node;
  readonly #id: number;
  readonly #parse: (chunk: Buffer) => void;
  readonly #inbox: (Args | null)[] = [];
  readonly #outbox: (string | null)[] = [];
  #running: Running | undefined;
  #isOver = false;

  constructor(world: Surroundings, node: Node) {
    super({ allowHalfOpen: false });
    this.#world = world;
    this.#node = node;
    this.#id = node.connections.push(this) - 1;
    this.remoteAddress = node.name;
    this.#parse = reader((args) => {
      world.facts.written(args as Args, { node, step: world.step }, world.resolver.isHeld);
      if (!this.#isOver) this.#inbox.push(args as Args);
    });
    Reflect.set(this, Symbol.for('switchmaster.address'), node.address);
    this.on('error', () => {});
  }

  get isWaitingForReplicas(): boolean {
    return this.#running?.name === 'WAIT';
  }

  get canExecute(): boolean {
    if (this.#isOver || !this.#node.canExecute) return false;
    if (!this.#running) return this.#inbox.length > 0;
    return this.#running.hasTimedOut === true || this.#inbox.includes(null);
  }

  get canDeliver(): boolean {
    return this.#outbox.length > 0 && !this.isSlow && !this.destroyed && this.#node.state !== 'hung';
  }

  execute(): Promise<void> | void {
    const id = this.#id;
    if (this.#running?.hasTimedOut) return this.#node.apply({ kind: 'timeout', id });
    const args = this.#running ? null : this.#inbox.shift();
    this.#world.trace?.(`${this.#name} runs ${args?.join(' ').slice(0, 60) ?? 'EOF'}`);
    if (args) return this.#node.apply({ kind: 'send', id, args: this.#start(args) });
    this.receive(null);
    return this.#node.apply({ kind: 'close', id });
  }

  receive(message: string | null): void {
    if (this.#isOver) return;
    this.#isOver = message === null;
    const text = message !== null && push.test(message) ? message : this.#finish(message);
    const cut = text === null ? 0 : cutOf(text, this.#world.options.split);
    if (text !== null && cut > 0) this.#outbox.push(text.slice(0, cut), text.slice(cut));
    else this.#outbox.push(text);
  }

  deliver(): void {
    let text = this.#outbox.shift() ?? null;
    if (text !== null && this.#world.options.split === 'merge')
      while (this.#outbox[0]) text += this.#outbox.shift();
    this.#world.trace?.(`${this.#name} delivers ${JSON.stringify(text?.slice(0, 70) ?? 'EOF')}`);
    this.push(text === null ? null : Buffer.from(text, 'latin1'));
  }

  reset(): void {
    if (this.destroyed) return;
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
    return `${this.#node.name}${this.#id}`;
  }

  #start(command: Args): Args {
    const name = command[0]?.toUpperCase() ?? '';
    const { args, rewrite, timeoutMs } = translate(
      name,
      command,
      this.#node,
      this.#world.servers.commandFlags,
    );
    const running: Running = (this.#running = { name, rewrite });
    if (timeoutMs) running.timer = clock.after(timeoutMs, () => (running.hasTimedOut = true));
    return args;
  }

  #finish(reply: string | null): string | null {
    const { name, rewrite, timer } = this.#running ?? {};
    this.#running = undefined;
    timer?.cancel();
    if (reply === null) return null;
    const text = rewrite?.(reply) ?? reply;
    if (!this.#node.isReplica) this.#world.facts.replied(name, text, this.#inbox[0]);
    return text;
  }
}

/** Where a message is cut in two. 0 leaves it whole. */
function cutOf({ length }: string, split: Options['split']): number {
  return split === 'first' ? 1 : split === 'middle' ? length >> 1 : split === 'last' ? length - 1 : 0;
}

// The methods of `net.Socket` that have no effect here.
for (const method of ['ref', 'unref', 'setKeepAlive', 'setNoDelay', 'setTimeout'])
  Reflect.set(Connection.prototype, method, function (this: Connection) {
    return this;
  });
