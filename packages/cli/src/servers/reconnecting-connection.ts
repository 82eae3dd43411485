import { formatAddress, type NodeAddress } from '@switchmaster/core';
import {
  ReplyError,
  type Reply,
  type ServerConnection,
  type ServerKind,
  type Servers,
} from '@switchmaster/core/internal/cli';

/** A connection to one server that reconnects on demand, because a role change closes all client connections. */
export class ReconnectingConnection implements Disposable {
  readonly address: NodeAddress;
  /** `host:port`, for messages. */
  readonly label: string;
  readonly #servers: Servers;
  readonly #kind: ServerKind;
  #connection: ServerConnection | undefined;
  #closed = false;

  constructor(servers: Servers, kind: ServerKind, address: NodeAddress) {
    this.#servers = servers;
    this.#kind = kind;
    this.address = address;
    this.label = formatAddress(address);
  }

  /** Sends one command. Throws on an error reply. */
  async request(...command: readonly (string | number)[]): Promise<Reply> {
    const connection = (this.#connection ??= await this.#connect());
    return await connection.request(...command).catch((error: unknown) => {
      throw this.#kind === 'sentinel' ? explainSaveError(error) : error;
    });
  }

  /** Runs commands in `MULTI`/`EXEC` and returns their replies. Throws if any of them fails. */
  async transaction(...commands: readonly (readonly (string | number)[])[]): Promise<readonly Reply[]> {
    const connection = (this.#connection ??= await this.#connect());
    const queue = [['MULTI'], ...commands, ['EXEC']].map((command) => connection.request(...command));
    const replies = await Promise.allSettled(queue);
    const failure = replies.find((reply) => reply.status === 'rejected');
    if (failure) throw failure.reason;
    const last = replies.at(-1);
    const results = last?.status === 'fulfilled' && Array.isArray(last.value) ? last.value : [];
    for (const result of results) if (result instanceof ReplyError) throw result;
    return results;
  }

  close(): void {
    this.#closed = true;
    this.#connection?.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  async #connect(): Promise<ServerConnection> {
    const connection = await this.#servers.connect(this.#kind, this.address);
    connection.onClose(() => {
      if (this.#connection === connection) this.#connection = undefined;
    });
    if (this.#closed) connection.close();
    return connection;
  }
}

/** A sentinel applies a change in memory first, and replies with an error if it then cannot save it. */
export class NotSavedError extends ReplyError {}

function explainSaveError(error: unknown): unknown {
  if (!(error instanceof ReplyError) || !/Failed to save config/i.test(error.message)) return error;
  return new NotSavedError(
    'ERR sentinel.conf or its directory is read-only, or the disk is full. The change is active, but is lost when the sentinel restarts',
  );
}
