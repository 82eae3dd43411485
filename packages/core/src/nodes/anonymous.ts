import { asSwitchmasterError } from '../errors.ts';
import { RespConnection } from '../wire/resp-connection.ts';
import type { DialFailure, DialSuccess } from './dial-context.ts';

/** Replaces a connection whose role has been checked by another one to the same server, on which no password is sent. */
export async function withoutLogin(
  checked: DialSuccess,
  signal: AbortSignal,
): Promise<DialSuccess | DialFailure> {
  if (!checked.connection.login.hasPassword) return checked;
  const { peer } = checked.connection;
  try {
    const connection = await RespConnection.open({ ...checked.endpoint, credentials: {} }, signal);
    await connection.skipEarlierReplies();
    if (connection.peer === peer) return { ...checked, connection };
    // The host name has resolved to another server this time.
    connection.destroy();
    return {};
  } catch (error) {
    checked.connection.release();
    return { error: asSwitchmasterError(error, 'MASTER_UNREACHABLE') };
  } finally {
    checked.connection.destroy();
  }
}
