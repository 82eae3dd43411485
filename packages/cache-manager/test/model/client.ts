import { EventEmitter } from 'node:events';
import type { Random } from '../../../testing/src/random.ts';

interface Call {
  readonly args: readonly string[];
  readonly resolve: (reply: unknown) => void;
  readonly reject: (error: unknown) => void;
}

export interface Route {
  /** Whether this command has to wait, and with it all later ones of the connection. */
  blocks(args: readonly string[]): boolean;
  run(args: readonly string[]): unknown;
}

/** A node-redis client without an offline queue. Commands and replies keep their order, and take a few milliseconds. */
export class Client extends EventEmitter {
  readonly isOpen = true;
  isReady = true;
  readonly #route: Route;
  readonly #random: Random;
  #sent: Call[] = [];
  #executed: { readonly call: Call; readonly reply: unknown }[] = [];
  #isScheduled = false;

  constructor(route: Route, random: Random) {
    super();
    this.#route = route;
    this.#random = random;
  }

  sendCommand(args: readonly string[]): Promise<unknown> {
    if (!this.isReady) return Promise.reject(new Error('The client is offline'));
    return new Promise((resolve, reject) => {
      this.#sent.push({ args, resolve, reject });
      this.resume();
    });
  }

  async connect(): Promise<void> {}

  destroy(): void {}

  /** Continues after a change of the route. */
  resume(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setTimeout(() => this.#step(), 1 + this.#random.below(3));
  }

  /** @param runsSent Whether the server has received the commands that it has not run yet, and runs them later. */
  drop(runsSent = false): void {
    if (!this.isReady) return;
    this.isReady = false;
    const calls = [...this.#executed.map(({ call }) => call), ...this.#sent];
    [this.#executed, this.#sent] = [[], runsSent ? this.#sent : []];
    for (const { reject } of calls) reject(new Error('Socket closed unexpectedly'));
    this.emit('reconnecting');
  }

  reconnect(): void {
    if (this.isReady) return;
    this.isReady = true;
    this.emit('ready');
  }

  /** Our adapters emit `ready` again when they have followed a move. */
  moved(): void {
    setTimeout(() => this.isReady && this.emit('ready'), this.#random.below(20));
  }

  #step(): void {
    this.#isScheduled = false;
    for (const { call, reply } of this.#executed.splice(0)) {
      if (reply instanceof Error) call.reject(reply);
      else call.resolve(reply);
    }
    while (this.#sent[0] && !this.#route.blocks(this.#sent[0].args)) {
      const call = this.#sent.shift() as Call;
      this.#executed.push({ call, reply: this.#route.run(call.args) });
    }
    if (this.#executed.length > 0) this.resume();
  }
}
