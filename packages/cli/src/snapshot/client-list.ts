import { addressKey } from '@switchmaster/core/internal';
import type { Servers } from '@switchmaster/core/internal/cli';
import { type Member, openMember } from '../servers/member.ts';
import { clientRows, type Row } from '../servers/replies.ts';
import { QueryRunner } from './query-runner.ts';
import type { ConnectionFailure } from './snapshot.ts';

/*
 * `CLIENT LIST` grows with the number of connections, and blocks the server meanwhile. It gets its own connection, so that
 * a reply that is too large or too slow does not make the server count as down.
 */

/** What the rules need from `CLIENT LIST`. */
export interface ClientList {
  /** The ACL users of all connections. */
  readonly users: readonly string[];
  readonly sentinelUsers: readonly string[];
  readonly hasBlockedPublish: boolean;
  readonly deniedCommands: readonly string[];
  /** Why the reply could not be read. */
  readonly failure: ConnectionFailure | undefined;
}

export type ClientListReader = (servers: Servers, member: Member, signal: AbortSignal) => Promise<ClientList>;

export const emptyClientList: ClientList = {
  users: [],
  sentinelUsers: [],
  hasBlockedPublish: false,
  deniedCommands: [],
  failure: undefined,
};

export const readClientList: ClientListReader = async (servers, { kind, address }, signal) => {
  const member = await openMember(servers, kind, address, signal);
  using _ = member.connection;
  const queries = new QueryRunner(member);
  const [reply = null] = await queries.run([['CLIENT', 'LIST']]);
  const rows = clientRows(reply);
  return {
    users: usersOf(rows),
    sentinelUsers: sentinelUsers(rows),
    hasBlockedPublish: rows.some((row) => row.get('cmd') === 'publish' && row.get('flags')?.includes('b')),
    deniedCommands: queries.deniedCommands,
    failure: queries.failure,
  };
};

export const skipClientList: ClientListReader = () => Promise.resolve(emptyClientList);

/** A reader that queries each server only once, for sentinels that monitor several masters. */
export function sharedClientListReader(): ClientListReader {
  const lists = new Map<string, Promise<ClientList>>();
  return (servers, member, signal) =>
    lists.getOrInsertComputed(addressKey(member.address), () => readClientList(servers, member, signal));
}

/** The users that sentinels are logged in as. Sentinels give their connections a recognizable name. */
function sentinelUsers(clients: readonly Row[]): string[] {
  return usersOf(clients.filter((row) => /^sentinel-[0-9a-f]{8}-cmd$/.test(row.get('name') ?? '')));
}

function usersOf(clients: readonly Row[]): string[] {
  return [...new Set(clients.flatMap((row) => row.get('user') ?? []))];
}
