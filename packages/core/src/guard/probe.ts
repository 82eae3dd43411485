import { isSwitchmasterError } from '../errors.ts';
import { RespConnection } from '../wire/resp-connection.ts';
import type { Endpoint } from '../wire/dial.ts';
import { ReplyError } from '../wire/resp/reply.ts';
import { isConnectionRefused, type Liveness } from './queries.ts';

/** Opens a new connection without credentials. Even `NOAUTH` proves that the master is alive. */
export async function probe(endpoint: Endpoint, signal: AbortSignal): Promise<Liveness> {
  let connection: RespConnection | undefined;
  try {
    connection = await RespConnection.open({ ...endpoint, credentials: {} }, signal);
    await connection.request('PING');
    return 'responds';
  } catch (error) {
    if (isConnectionRefused(error)) return 'refused';
    const replied =
      error instanceof ReplyError || (isSwitchmasterError(error) && error.code === 'PROTOCOL_ERROR');
    return replied ? 'responds' : 'silent';
  } finally {
    connection?.release();
  }
}
