import { openNode, type NodeEndpoint } from '../nodes/node.ts';
import type { RespConnection } from '../wire/resp-connection.ts';
import { CommandFallbacks } from '../wire/command-fallbacks.ts';

/** Whether a server answers `PING`, but closes the connection at a command that it does not know, as twemproxy does. */
export async function closesOnRole(endpoint: NodeEndpoint, signal: AbortSignal): Promise<boolean> {
  const afterPing = async (check: (connection: RespConnection) => Promise<boolean>): Promise<boolean> => {
    const connection = await openNode(endpoint, signal);
    try {
      return (await connection.request('PING')) === 'PONG' && (await check(connection));
    } finally {
      connection.destroy();
    }
  };
  const closes = (connection: RespConnection): Promise<boolean> =>
    connection.requestAll([['ROLE']]).then(() => false, isDisconnect);
  // The second connection rules out a server that crashed between the two commands.
  return await afterPing(closes)
    .then((hasClosed) => hasClosed && afterPing(closes))
    .catch(() => false);
}

/** Whether a query failed because the server closed the connection. A timeout has another code. */
export function isDisconnect(error: unknown): boolean {
  return (error as { code?: unknown }).code === 'MASTER_UNREACHABLE';
}

/** Sends no query but `PING` while `isActive()` returns true. */
export class PingOnlyFallbacks extends CommandFallbacks {
  readonly #base: CommandFallbacks;
  readonly #isActive: () => boolean;

  constructor(base: CommandFallbacks, isActive: () => boolean) {
    super();
    this.#base = base;
    this.#isActive = isActive;
  }

  override commandFor(
    ...args: Parameters<CommandFallbacks['commandFor']>
  ): ReturnType<CommandFallbacks['commandFor']> {
    const command = this.#base.commandFor(...args);
    return this.#isActive() && command?.[0] !== 'PING' ? undefined : command;
  }

  override markDenied(...args: Parameters<CommandFallbacks['markDenied']>): void {
    this.#base.markDenied(...args);
  }
}
