import { SwitchmasterError } from '../../errors.ts';
import type { Credentials } from '../../wire/credentials.ts';
import type { Args } from '../protocol/request.ts';
import type { Session } from '../session/session.ts';
import type { Upstream } from '../upstream.ts';

/** Returns the credentials that the client would use for a new connection. */
export type CurrentCredentials = () => Credentials | undefined | Promise<Credentials | undefined>;

/**
 * Restores a session on a new connection. Closes the connection if a timeout has meanwhile rejected a command of the
 * open transaction, because the server would otherwise run the transaction without that command.
 *
 * @throws SwitchmasterError If the server rejects a required command, such as `AUTH` or `SELECT`.
 */
export async function replaySession(
  upstream: Upstream,
  session: Session,
  credentials: CurrentCredentials | undefined,
): Promise<void> {
  const { transactionVersion } = session;
  let refusal = await replay(upstream, session);
  if (refusal?.name === 'AUTH' && (await renewPassword(session, credentials)))
    refusal = await replay(upstream, session);
  if (refusal) throw replayError(refusal);
  const error = await upstream.reopenTransaction();
  if (error !== undefined) throw replayError({ name: 'MULTI', error });
  if (session.transactionVersion === transactionVersion) return;
  upstream.close();
  throw new Error('The transaction changed while it was being restored.');
}

interface ReplayRefusal {
  readonly name: string;
  readonly error: string;
}

async function replay(upstream: Upstream, session: Session): Promise<ReplayRefusal | undefined> {
  const commands = session.toCommands();
  const replies = await upstream.request(commands);
  const index = commands.findIndex((command, at) => replies[at]?.startsWith('-') && isRequired(command));
  const name = commands[index]?.[0]?.toUpperCase();
  return name === undefined ? undefined : { name, error: replies[index]?.slice(1).trim() ?? '' };
}

/**
 * Whether the replay fails if this command fails. Commands that older servers lack, such as `CLIENT SETINFO`, are
 * optional.
 */
function isRequired([name = '', subcommand = '']: Args): boolean {
  return /^client$/i.test(name) ? /^tracking$/i.test(subcommand) : !/^himport$/i.test(name);
}

/**
 * Updates the session's password, which may have been rotated. Returns `false` if there is no password or the username
 * has changed.
 */
async function renewPassword(
  { settings }: Session,
  credentials: CurrentCredentials | undefined,
): Promise<boolean> {
  const { username, password } = (await credentials?.()) ?? {};
  const user = asBytes(username || 'default');
  const previous = settings.auth?.length === 3 ? settings.auth[1] : 'default';
  if (password === undefined || user !== previous) return false;
  settings.apply(user === 'default' ? ['AUTH', asBytes(password)] : ['AUTH', user, asBytes(password)]);
  return true;
}

function asBytes(text: string): string {
  return Buffer.from(text).toString('latin1');
}

function replayError({ name, error }: ReplayRefusal): SwitchmasterError {
  if (name === 'RESET') {
    const message =
      'The server refused RESET, which the proxy needs so that clients do not inherit its permissions.';
    return new SwitchmasterError(
      'AUTH_REFUSED',
      `${message} Use Redis 6.2 or later, or set \`lendCredentials\`.`,
    );
  }
  // Include only the error code: an "unknown command" error echoes the arguments, which may contain a password.
  const message = `Could not restore the connection on the new server: ${name} failed with ${error.split(' ')[0]}.`;
  return new SwitchmasterError(
    /^(?:WRONGPASS|NOAUTH|NOPERM)/.test(error) ? 'AUTH_REFUSED' : 'PROTOCOL_ERROR',
    message,
  );
}
