import type { NodeAddress } from '@switchmaster/core';
import {
  ReplyError,
  type Reply,
  type ServerConnection,
  type ServerKind,
  type Servers,
} from '@switchmaster/core/internal/cli';

/** A sentinel or node, with either a connection or the error that prevented one. */
export interface Member {
  readonly kind: ServerKind;
  /** The configured or announced address. */
  readonly address: NodeAddress;
  readonly connection: ServerConnection | undefined;
  readonly error: Error | undefined;
}

/** Connects to a server. Sends `PING`, because a server at `maxclients` reports that only in its first reply. */
export async function openMember(
  servers: Servers,
  kind: ServerKind,
  address: NodeAddress,
  signal?: AbortSignal,
): Promise<Member> {
  try {
    const connection = await servers.connect(kind, address, { signal });
    const greeting = await query(connection, 'PING');
    if (greeting instanceof ReplyError && /max number of clients/i.test(greeting.message)) throw greeting;
    return { kind, address, connection, error: undefined };
  } catch (error) {
    return { kind, address, connection: undefined, error: error as Error };
  }
}

/** Sends one command. Returns an error reply as a value, and throws if the connection breaks. */
export async function query(
  connection: ServerConnection,
  ...command: readonly (string | number)[]
): Promise<Reply> {
  try {
    return await connection.request(...command);
  } catch (error) {
    if (error instanceof ReplyError) return error;
    throw error;
  }
}
