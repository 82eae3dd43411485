import { isSwitchmasterError } from '../errors.ts';
import { Connection } from '../wire/connection.ts';
import type { Endpoint } from '../wire/dial.ts';
import { ReplyError } from '../wire/resp/reply.ts';
import type { Sign } from './inquiry.ts';
import { isRefused } from './refused.ts';

/** Tries a fresh connection without credentials: even `NOAUTH` shows that the master is alive. */
export async function probe(endpoint: Endpoint, signal: AbortSignal): Promise<Sign> {
  let connection: Connection | undefined;
  try {
    connection = await Connection.open({ ...endpoint, credentials: {} }, signal);
    await connection.request('PING');
    return 'answers';
  } catch (error) {
    if (isRefused(error)) return 'refused';
    const spoke =
      error instanceof ReplyError || (isSwitchmasterError(error) && error.code === 'PROTOCOL_ERROR');
    return spoke ? 'answers' : 'silent';
  } finally {
    connection?.destroy();
  }
}
