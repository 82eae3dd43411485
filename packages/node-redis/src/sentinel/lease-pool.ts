import type { NodeConnection } from './node-connection.ts';

/** The pool of exclusive connections for `use()` and `acquire()`. Connections are opened on demand. */
export class LeasePool {
  readonly #open: () => NodeConnection;
  readonly #discard: (connection: NodeConnection) => void;
  readonly #idle: NodeConnection[] = [];
  readonly #waiting: { resolve: () => void; reject: (error: unknown) => void }[] = [];
  #available: number;

  constructor(size: number, open: () => NodeConnection, discard: (connection: NodeConnection) => void) {
    this.#available = size;
    this.#open = open;
    this.#discard = discard;
  }

  async acquire(): Promise<NodeConnection> {
    if (this.#available > 0) this.#available--;
    else await new Promise<void>((resolve, reject) => this.#waiting.push({ resolve, reject }));
    return this.#idle.pop() ?? this.#open();
  }

  /** A connection whose state cannot be reset is closed, so that the next user does not inherit a `WATCH` or a database. */
  async release(connection: NodeConnection): Promise<void> {
    if (await reset(connection)) this.#idle.push(connection);
    else this.#discard(connection);
    const next = this.#waiting.shift();
    if (next) next.resolve();
    else this.#available++;
  }

  rejectWaiting(reason: unknown): void {
    for (const { reject } of this.#waiting.splice(0)) reject(reason);
  }
}

async function reset({ client }: NodeConnection): Promise<boolean> {
  if (!client.isReady) return false;
  try {
    await client.resetIfDirty();
    return true;
  } catch {
    return false;
  }
}
