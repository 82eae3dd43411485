import type { Chunk } from './socket.ts';

/** Where a client has its gate. */
export const gateOf: unique symbol = Symbol('switchmaster.gate');

/**
 * The members of a client that this file uses. The two hooks are node-redis' own, for its maintenance; versions
 * before 5.9 lack them.
 */
export interface Pausable {
  readonly _self: Pausable;
  [gateOf]?: Gate;
  readonly isReady: boolean;
  readonly _pause?: (this: Pausable) => void;
  readonly _unpause?: (this: Pausable) => void;
  readonly _getQueue?: (this: Pausable) => { readonly pendingCount?: number | undefined };
  on(event: string, listener: (cause?: unknown) => void): unknown;
}

/** Whether traffic is held, and the gates that are told of a change. */
export interface Traffic {
  readonly isHeld: boolean;
  readonly gates: Set<Gate>;
}

/**
 * Keeps a client from putting commands on the wire while traffic is held, and while it has no connection. node-redis 5
 * would otherwise give commands of the tick in which a connection breaks to the dead socket, go on waiting for their
 * replies, and take those of the next connection for them.
 */
export class Gate {
  readonly #client: Pausable;
  readonly #traffic: Traffic;
  /**
   * The error that ended the last connection. node-redis rejects the commands that were unanswered with the very
   * same error.
   */
  loss: unknown;
  #isClosed = false;
  #isConfirming = false;
  /** The commands that were given since the gate closed. */
  readonly kept: (readonly Chunk[])[] = [];
  readonly #waiting: (() => void)[] = [];

  constructor(client: Pausable, traffic: Traffic) {
    this.#client = client;
    this.#traffic = traffic;
    const { _self: self } = client;
    self[gateOf] = this;
    if (client.isReady) this.#connected();
    client.on('connect', () => this.#connected());
    client.on('ready', () => this.update());
    client.on('error', (cause) => {
      if (client.isReady) return;
      this.loss = cause;
      this.#disconnected();
    });
    client.on('end', () => this.#disconnected());
  }

  /** Whether this version of the client can be kept from writing. */
  get isAble(): boolean {
    const { _pause: pause, _unpause: unpause } = this.#client;
    return pause !== undefined && unpause !== undefined;
  }

  /** Whether a `WAIT` is on the wire. */
  set isConfirming(isConfirming: boolean) {
    this.#isConfirming = isConfirming;
    if (this.#traffic.gates.has(this)) this.update();
  }

  /** The handshake of a new connection is not held: a client that is not ready has nothing else to write. */
  update(): void {
    this.#set(this.#client.isReady && (this.#traffic.isHeld || this.#isConfirming));
  }

  /** How many commands the client has that were not answered, if it says so. */
  get pending(): number | undefined {
    const { _getQueue: queue } = this.#client;
    return queue?.call(this.#client).pendingCount;
  }

  /** To be called with each command. */
  given(command: readonly Chunk[]): void {
    if (this.#isClosed) this.kept.push(command);
  }

  /** Resolves when the client may write. */
  async opened(): Promise<void> {
    if (this.#isClosed) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  #connected(): void {
    this.#traffic.gates.add(this);
    this.update();
  }

  #disconnected(): void {
    this.#traffic.gates.delete(this);
    this.#set(true);
  }

  #set(isClosed: boolean): void {
    if (isClosed === this.#isClosed) return;
    this.#isClosed = isClosed;
    this.kept.length = 0;
    const { _pause: pause, _unpause: unpause } = this.#client;
    (isClosed ? pause : unpause)?.call(this.#client);
    if (!isClosed) for (const resolve of this.#waiting.splice(0)) resolve();
  }
}
