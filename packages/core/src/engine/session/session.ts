import { argsOf, subcommandOf, type Args, type Request } from '../protocol/request.ts';
import { noSettings, withSetting, type Settings } from './settings.ts';
import { hasChannel, noSubscriptions, withSubscription, type Subscriptions } from './subscriptions.ts';
import {
  emptyTransaction,
  invalidCommand,
  queuedCommands,
  withCommand,
  type Transaction,
} from './transaction.ts';

/**
 * The state of a connection. The engine applies {@link nextSession} at three points: to predict the state when it sends
 * a command, to confirm it when the reply is read, and to record what the client knows when the reply is delivered. The
 * last one is restored after a failover.
 */
export interface Session {
  readonly settings: Settings;
  readonly subscriptions: Subscriptions;
  readonly transaction: Transaction | undefined;
  /** `lost`: `WATCH` ran on an earlier connection. Changes to its keys are undetectable, so `EXEC` must abort. */
  readonly watch: 'none' | 'active' | 'lost';
  /** `passthrough`: replies can no longer be matched to commands, for example after `CLIENT REPLY OFF`. */
  readonly mode: 'commands' | 'monitor' | 'passthrough' | 'quit';
  /** `CLIENT CACHING`, which applies to the next command or transaction only. */
  readonly caching: Args | undefined;
  /** Whether the client has the permissions of the resolver's user until it authenticates. */
  readonly sharesCredentials: boolean;
  /**
   * What the client would notice on another server. `client-id`: it has asked for its ID, which matters only once
   * others have a reason to use that ID. `server`: some state cannot be restored.
   */
  readonly tiedTo: 'nothing' | 'client-id' | 'server';
  /** The client is not notified of a failover, so the session moves only if all of its state can be restored. */
  readonly isStrict: boolean;
}

/**
 * What became of a command. `failed`: the server answered with an error, or with null for `EXEC`. `rejected`: the engine
 * answered with an error. An array says which of the commands in a successful `EXEC` have failed.
 */
export type Result = 'succeeded' | 'failed' | 'rejected' | readonly boolean[];

/** A strict session that exceeds these limits is not restored on another server. */
const limits = { transactionBytes: 1024 * 1024, subscriptionBytes: 4 * 1024 * 1024, settings: 1000 } as const;

export function createSession(options: Pick<Session, 'sharesCredentials' | 'isStrict'>): Session {
  return {
    settings: noSettings,
    subscriptions: noSubscriptions,
    transaction: undefined,
    watch: 'none',
    mode: 'commands',
    caching: undefined,
    sharesCredentials: options.sharesCredentials,
    tiedTo: 'nothing',
    isStrict: options.isStrict,
  };
}

/** Returns the state after a command. */
export function nextSession(session: Session, request: Request, result: Result): Session {
  const { kind, isBlocking } = request.command;
  if (kind === 'data' && !isBlocking && !session.transaction && !session.caching) return session;
  if (session.mode === 'passthrough' || session.mode === 'quit') return session;
  if (result === 'succeeded' && startsPassthrough(session, request))
    return { ...session, mode: 'passthrough' };
  if (result === 'succeeded' && kind === 'quit') return { ...session, mode: 'quit' };
  if (result === 'succeeded' && kind === 'reset')
    return { ...createSession(session), sharesCredentials: false };
  if (session.transaction) return inTransaction(session, session.transaction, request, result);
  // The commands behind a rejected MULTI are on their way, and must not run on their own.
  if (result === 'rejected' && kind === 'multi')
    return { ...session, transaction: withCommand(emptyTransaction, invalidCommand, false) };
  const current = session.caching && kind !== 'multi' ? { ...session, caching: undefined } : session;
  return result === 'succeeded' ? afterSuccess(current, request) : current;
}

/** Whether the server's messages cannot be matched to commands after this request. */
export function startsPassthrough({ transaction }: Session, request: Request): boolean {
  const { kind } = request.command;
  if (kind === 'subscription') return transaction !== undefined;
  if (kind === 'client') return /^reply,(?:off|skip)$/i.test(argsOf(request, 3).slice(1).join());
  return kind === 'replication' || kind === 'invalid';
}

export function canMove({ isStrict, tiedTo, transaction, subscriptions, settings }: Session): boolean {
  if (!isStrict) return true;
  // With RESP2, other connections send their invalidations to the ID of a subscriber.
  const isTied =
    tiedTo === 'server' || (tiedTo === 'client-id' && hasChannel(subscriptions, '__redis__:invalidate'));
  const isTooLarge =
    (transaction?.bytes ?? 0) > limits.transactionBytes ||
    subscriptions.bytes > limits.subscriptionBytes ||
    settings.entries.length > limits.settings;
  return !isTied && !isTooLarge;
}

/** Whether the server may send messages that answer no command. */
export function receivesPushes({ mode, subscriptions, settings }: Session): boolean {
  return mode === 'monitor' || mode === 'passthrough' || subscriptions.size > 0 || settings.isTracking;
}

/** Such a connection accepts only Pub/Sub commands, and its messages look like replies. */
export function isResp2Subscriber({ subscriptions, settings }: Session): boolean {
  return subscriptions.size > 0 && !settings.isResp3;
}

function inTransaction(
  session: Session,
  transaction: Transaction,
  request: Request,
  result: Result,
): Session {
  const { kind } = request.command;
  if (kind === 'exec' || (kind === 'discard' && result !== 'failed'))
    return afterTransaction(session, kind === 'exec' ? result : 'failed');
  // Servers disagree on whether these two errors abort the transaction, so the next server is sent the same command.
  const isNested = (kind === 'multi' || kind === 'watch') && result !== 'rejected';
  const isQueued = result === 'succeeded' && !isNested;
  if (session.isStrict && transaction.bytes > limits.transactionBytes)
    return kind === 'data' ? session : { ...session, tiedTo: 'server' };
  return {
    ...session,
    transaction: withCommand(transaction, isQueued || isNested ? request : invalidCommand, isQueued),
  };
}

function afterTransaction(session: Session, result: Result): Session {
  const ended: Session = { ...session, transaction: undefined, watch: 'none', caching: undefined };
  if (!session.transaction?.hasSettings || result === 'failed' || result === 'rejected') return ended;
  const succeeded = queuedCommands(session.transaction).filter(
    (_, at) => result === 'succeeded' || !result[at],
  );
  return succeeded.reduce(afterSuccess, ended);
}

function afterSuccess(session: Session, request: Request): Session {
  switch (request.command.kind) {
    case 'client':
      return afterClient(session, request);
    case 'setting':
      return afterSetting(session, request);
    case 'subscription':
      return { ...session, subscriptions: withSubscription(session.subscriptions, argsOf(request)) };
    case 'multi':
      return { ...session, transaction: emptyTransaction };
    case 'watch':
      if (request.retry?.isOvertaken) return { ...session, watch: 'lost' };
      return session.watch === 'none' ? { ...session, watch: 'active' } : session;
    case 'unwatch':
      return { ...session, watch: 'none' };
    case 'monitor':
      return { ...session, mode: 'monitor' };
    default:
      // Another client may cancel a blocking command with CLIENT UNBLOCK and the ID.
      return request.command.isBlocking && session.tiedTo === 'client-id'
        ? { ...session, tiedTo: 'server' }
        : session;
  }
}

function afterClient(session: Session, request: Request): Session {
  const subcommand = subcommandOf(request);
  if (subcommand === 'caching') return { ...session, caching: argsOf(request) };
  if (subcommand === 'id' || subcommand === 'info')
    return session.tiedTo === 'nothing' ? { ...session, tiedTo: 'client-id' } : session;
  return afterSetting(subcommand === 'tracking' ? { ...session, tiedTo: 'server' } : session, request);
}

function afterSetting(session: Session, request: Request): Session {
  if (session.isStrict && session.settings.entries.length > limits.settings) return session;
  const settings = withSetting(session.settings, argsOf(request));
  return settings === session.settings ? session : { ...session, settings };
}
