import { classifyServerError } from '../../commands/server-errors.ts';
import { SwitchmasterError } from '../../errors.ts';
import { isIdle, type Connection, type Dial } from '../connection.ts';
import type { Args, Request } from '../protocol/request.ts';
import { addInternal, beginBatch, writeBatch, type Draft } from '../sending/batch.ts';
import { addRewritten, endsTransaction, loadScriptsOf } from '../sending/rewrite.ts';
import type { Engine, Restore } from '../state.ts';
import type { Session } from './session.ts';
import { settingCommands, userOf, withOnlyAuth } from './settings.ts';
import { subscriptionCommands } from './subscriptions.ts';
import { sentCommands } from './transaction.ts';

/** Replays the session on a connection. A connection for replica reads needs only the `settings`. */
export function beginRestore(engine: Engine, connection: Connection, scope: 'session' | 'settings'): Restore {
  engine.session = withCurrentCredentials(engine.session, connection);
  connection.credentials = undefined;
  if (engine.lastReady?.end ?? engine.inherited !== 'nothing')
    engine.scripts.forgetServer(connection.peer?.server ?? '');
  const { session } = engine;
  const reopens = scope === 'session' && session.transaction !== undefined;
  const restore: Restore = {
    connection,
    session,
    step: reopens ? 'settings' : 'transaction',
    refusal: undefined,
  };
  const draft = beginBatch(engine, connection);
  const replay = (args: Args): void => addReplayed(draft, restore, args);
  if (!session.sharesCredentials) addLogout(draft, restore);
  settingCommands(session.settings).forEach(replay);
  if (reopens) loadScriptsOf(draft, commandsOfTransaction(engine));
  if (scope === 'session') modeCommands(session).forEach(replay);
  writeBatch(draft, 0);
  return restore;
}

/** The commands of the open transaction that were sent, and those that are queued. */
function* commandsOfTransaction({ session, requests }: Engine): Iterable<Request> {
  yield* sentCommands(session.transaction);
  for (const request of requests) {
    if (endsTransaction(request)) return;
    yield request;
  }
}

/**
 * Returns whether the replay is complete. The commands of an open transaction are sent only when the server has accepted
 * `MULTI`, because they would otherwise run at once.
 */
export function continueRestore(engine: Engine, restore: Restore): boolean {
  const { connection, session, step } = restore;
  if (step === 'settings' && isIdle(connection)) {
    restore.step = 'transaction';
    const draft = beginBatch(engine, connection);
    for (const request of sentCommands(session.transaction))
      addRewritten(draft, request).onReply = (text) =>
        noteError(engine, restore, request.command.name, text, false);
    writeBatch(draft, 0);
  }
  return isIdle(connection);
}

/** How to open a connection on which the replay may succeed after a refusal. */
export function nextAttempt({ connection: { dial }, session, refusal }: Restore): Partial<Dial> | undefined {
  if (refusal?.isTransient) return undefined;
  if (refusal?.name === 'RESET') return dial.login === 'none' ? undefined : { login: 'none' };
  return session.settings.auth && !dial.credentials ? { credentials: 'renew' } : undefined;
}

export function refusedRestoreError({ name, error }: NonNullable<Restore['refusal']>): SwitchmasterError {
  if (name === 'RESET') {
    const message =
      "The server requires no password, so the proxy's certificate would give access to a client that has not authenticated. Set a password on the server, require client certificates with --listen-ca (`tls.ca` and `tls.requestCert`), or allow it with --lend-credentials (`lendCredentials`).";
    return new SwitchmasterError('AUTH_REFUSED', message);
  }
  // Include only the error code: an "unknown command" error echoes the arguments, which may contain a password.
  const message = `Could not restore the connection on the new server: ${name} failed with ${error.split(' ')[0]}.`;
  return new SwitchmasterError(
    /^(?:WRONGPASS|NOAUTH|NOPERM)/.test(error) ? 'AUTH_REFUSED' : 'PROTOCOL_ERROR',
    message,
  );
}

/** Only `NOAUTH` proves that the resolver's credentials are gone: some servers accept `RESET` and keep them. */
function addLogout(draft: Draft, restore: Restore): void {
  const { connection } = restore;
  addInternal(draft, ['RESET'], () => {});
  addInternal(draft, ['PING'], (text) => {
    if (text.startsWith('-NOAUTH')) connection.requiresAuth = true;
    else if (connection.peer?.isAuthenticated)
      restore.refusal ??= { name: 'RESET', error: text, isTransient: false };
  });
}

function modeCommands({ subscriptions, mode, caching, transaction }: Session): Args[] {
  const others = [mode === 'monitor' ? ['MONITOR'] : undefined, caching, transaction && ['MULTI']];
  return [...subscriptionCommands(subscriptions), ...others.filter((args) => args !== undefined)];
}

function addReplayed(draft: Draft, restore: Restore, args: Args): void {
  addInternal(draft, args, (text) =>
    noteError(draft.engine, restore, args[0] ?? '', text, isRequired(args, restore.session)),
  );
}

function noteError(engine: Engine, restore: Restore, name: string, reply: string, isFatal: boolean): void {
  if (!reply.startsWith('-')) return;
  const error = reply.slice(1).trim();
  const refusal = restore.connection.dial.role === 'master' ? classifyServerError(error) : undefined;
  const isTransient =
    /^(?:BUSY|LOADING) /.test(error) ||
    refusal === 'not-master' ||
    (refusal === 'no-replicas' && engine.facts.topology().lacksReplicas === true);
  if (isFatal || isTransient) restore.refusal ??= { name: name.toUpperCase(), error, isTransient };
}

/** Optional are the commands that older servers lack, such as `CLIENT SETINFO`, and the login of an earlier user. */
function isRequired(args: Args, { settings }: Session): boolean {
  const [name, subcommand] = args.slice(0, 2).map((arg) => arg.toLowerCase());
  if (name === 'auth') return args === settings.auth;
  if (name === 'client') return subcommand === 'tracking';
  return name !== 'himport';
}

/** After a refusal, the last user comes first, with its current password. Only `replace` changes the user. */
function withCurrentCredentials(session: Session, { dial, credentials }: Connection): Session {
  const { auth } = session.settings;
  if (!auth || (!credentials && dial.credentials !== 'renew')) return session;
  const user = asBytes(credentials?.username || 'default');
  const applies =
    credentials?.password !== undefined && (dial.credentials === 'replace' || user === userOf(auth));
  const current = ['AUTH', ...(user === 'default' ? [] : [user]), asBytes(credentials?.password ?? '')];
  const isChanged = applies && (user !== userOf(auth) || current.at(-1) !== auth.at(-1));
  if (!isChanged && session.settings.entries[0]?.[1] === auth) return session;
  return { ...session, settings: withOnlyAuth(session.settings, isChanged ? current : auth) };
}

function asBytes(text: string): string {
  return Buffer.from(text).toString('latin1');
}
