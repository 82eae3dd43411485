import type { NodeConnection } from './node-connection.ts';

/** How a connection was leased. A `use()` ends by itself, while the application may never release an `acquire()`. */
export type LeaseKind = 'use' | 'acquire';

interface Waiter {
  readonly kind: LeaseKind;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** The pool of exclusive connections for `use()` and `acquire()`. Connections are opened on demand. */
export class LeasePool {
  readonly #size: number;
  readonly #open: () => NodeConnection;
  readonly #discard: (connection: NodeConnection) => void;
  readonly #idle: NodeConnection[] = [];
  readonly #leased = new Map<NodeConnection, LeaseKind>();
  #waiting: Waiter[] = [];
  #available: number;
  #onDrained: (() => void) | undefined;

  constructor(size: number, open: () => NodeConnection, discard: (connection: NodeConnection) => void) {
    this.#size = this.#available = size;
    this.#open = open;
    this.#discard = discard;
  }

  /** Whether a `use()` is running or waits for a connection. */
  get isInUse(): boolean {
    return [...this.#leased.values(), ...this.#waiting.map(({ kind }) => kind)].includes('use');
  }

  acquire(kind: LeaseKind): Promise<NodeConnection> {
    return new Promise((resolve, reject) => {
      const waiter = { kind, resolve: () => resolve(this.#take(kind)), reject };
      if (this.#available === 0) {
        this.#waiting.push(waiter);
        return;
      }
      this.#available--;
      waiter.resolve();
    });
  }

  /** A connection whose state cannot be reset is closed, so that the next user does not inherit a `WATCH` or a database. */
  async release(connection: NodeConnection): Promise<void> {
    if (!this.#leased.has(connection)) return;
    const isReusable = await reset(connection);
    this.#return(connection, isReusable);
  }

  /** Ends every `acquire()`, and resolves when every `use()` has finished. */
  drain(reason: unknown): Promise<void> {
    for (const { kind, reject } of this.#waiting) if (kind === 'acquire') reject(reason);
    this.#waiting = this.#waiting.filter(({ kind }) => kind === 'use');
    return new Promise((resolve) => {
      this.#onDrained = resolve;
      for (const [connection, kind] of this.#leased) if (kind === 'acquire') this.#return(connection, false);
    });
  }

  /** Rejects the calls that wait, and ignores later releases. */
  end(reason: unknown): void {
    for (const { reject } of this.#waiting.splice(0)) reject(reason);
    this.#leased.clear();
    this.#onDrained?.();
  }

  #take(kind: LeaseKind): NodeConnection {
    const connection = this.#idle.pop() ?? this.#open();
    this.#leased.set(connection, kind);
    return connection;
  }

  #return(connection: NodeConnection, isReusable: boolean): void {
    if (!this.#leased.delete(connection)) return;
    if (isReusable) this.#idle.push(connection);
    else this.#discard(connection);
    const next = this.#waiting.shift();
    if (next) next.resolve();
    else if (++this.#available === this.#size) this.#onDrained?.();
  }
}

async function reset({ client, isInTransaction }: NodeConnection): Promise<boolean> {
  if (!client.isReady || isInTransaction) return false;
  try {
    await client.resetIfDirty();
    return true;
  } catch {
    return false;
  }
}
