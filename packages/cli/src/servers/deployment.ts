import {
  addressKey,
  createServers,
  formatAddress,
  isSwitchmasterError,
  ReplyError,
  SwitchmasterError,
  type NodeAddress,
  type Reply,
  type ServerConnection,
  type ServerKind,
  type Servers,
} from '@switchmaster/core';
import type { ConnectionOptions } from './connection-options.ts';
import { parseInfo, toAddress, toRow, toRows, toStrings } from './replies.ts';

/** A sentinel or node, with either a connection or the error that prevented one. */
export interface Member {
  readonly kind: ServerKind;
  /** The configured or announced address. */
  readonly address: NodeAddress;
  readonly connection: ServerConnection | undefined;
  readonly error: Error | undefined;
}

/** All servers of one master name, with an open connection to each reachable one. */
export interface Deployment extends Disposable {
  readonly name: string;
  readonly servers: Servers;
  readonly sentinels: readonly Member[];
  /** Every node that a sentinel reports, masters first. */
  readonly nodes: readonly Member[];
}

/** Bounds discovery if a sentinel keeps reporting new servers. */
const maxMembers = 256;

/**
 * The timeout errors of one run, by address key. The map is shared between master names, so that the command waits only
 * once for a server that hangs.
 */
export type TimedOutServers = Map<string, Error>;

/** Adds an error to `timedOut` if it is a timeout. */
export function recordTimeout(timedOut: TimedOutServers, address: NodeAddress, error: unknown): void {
  if (isSwitchmasterError(error) && error.code === 'TIMED_OUT') timedOut.set(addressKey(address), error);
}

/** @throws SwitchmasterError `INVALID_OPTION` if the options point to a standalone node. */
export function serversWithSentinels(options: ConnectionOptions): Servers {
  const servers = createServers(options);
  if (servers.sentinels.length > 0) return servers;
  const message = '`sentinels`: this command needs sentinels, but the address is that of a standalone node';
  throw new SwitchmasterError('INVALID_OPTION', message);
}

/**
 * Connects to the configured sentinels, to the sentinels that those report, and to every node that any of them
 * reports. Throws if no sentinel responds or none monitors the name.
 */
export async function openDeployment(
  options: ConnectionOptions,
  signal: AbortSignal,
  timedOut: TimedOutServers = new Map(),
): Promise<Deployment> {
  const servers = serversWithSentinels(options);
  const opened: Member[] = [];
  const open = async (kind: ServerKind, addresses: readonly NodeAddress[]): Promise<Member[]> => {
    const members = await Promise.all(
      addresses.map(async (address): Promise<Member> => {
        const error = timedOut.get(addressKey(address));
        return error
          ? { kind, address, connection: undefined, error }
          : await openMember(servers, kind, address, signal);
      }),
    );
    opened.push(...members);
    return members;
  };
  const close = (): void => opened.forEach(({ connection }) => connection?.close());
  try {
    const { sentinels, nodeAddresses } = await findSentinels(servers, open);
    const nodes = await open('node', nodeAddresses);
    for (const { address, error } of [...sentinels, ...nodes]) recordTimeout(timedOut, address, error);
    return { name: servers.name, servers, sentinels, nodes, [Symbol.dispose]: close };
  } catch (error) {
    close();
    throw error;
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

type Open = (kind: ServerKind, addresses: readonly NodeAddress[]) => Promise<Member[]>;

/** Each round queries the sentinels that the previous round discovered. */
async function findSentinels(
  servers: Servers,
  open: Open,
): Promise<{ sentinels: Member[]; nodeAddresses: NodeAddress[] }> {
  const known = new Map<string, Member>();
  const visited = new Set<string>();
  const ids = new Set<string>();
  const processes = new Set<string>();
  const nodes = new Map<string, NodeAddress>();
  let next: readonly NodeAddress[] = servers.sentinels;
  let isMonitored = false;
  let rejection: Rejection | undefined;
  while (next.length > 0) {
    const opened = await open('sentinel', unique(next));
    for (const { address } of opened) visited.add(addressKey(address));
    const found = await Promise.all(opened.map((member) => querySentinelReport(member, servers.name)));
    const members = opened.map((member, i) => {
      const error = found[i]?.error;
      return error ? { ...member, connection: undefined, error } : member;
    });
    members.forEach((member, i) => {
      const { id, process } = found[i] ?? {};
      // Skip a sentinel that is already known under another address (its configured or its announced one).
      if (process !== undefined && processes.has(process)) member.connection?.close();
      else known.set(addressKey(member.address), member);
      if (process !== undefined) processes.add(process);
      if (id !== undefined) ids.add(id);
    });
    isMonitored ||= found.some(({ masters }) => masters.length > 0);
    members.forEach(({ address }, i) => {
      const reply = found[i]?.rejection;
      if (reply) rejection ??= { address, reply };
    });
    for (const address of found.flatMap(({ masters, replicas }) => [...masters, ...replicas]))
      if (nodes.size < maxMembers) nodes.set(addressKey(address), address);
    next = found
      .flatMap(({ peers }) => peers)
      .filter(({ id, address }) => !ids.has(id) && !visited.has(addressKey(address)))
      .map(({ address }) => address)
      .slice(0, Math.max(0, maxMembers - visited.size));
  }
  const sentinels = [...known.values()];
  if (!isMonitored) throw await noMasterError(sentinels, servers.name, rejection);
  return { sentinels, nodeAddresses: [...nodes.values()] };
}

/** An error reply, and the server that sent it. */
interface Rejection {
  readonly address: NodeAddress;
  readonly reply: ReplyError;
}

interface SentinelReport {
  /** Why the sentinel could not be queried. */
  readonly error?: Error;
  readonly id: string | undefined;
  /** Distinguishes sentinels that share an ID because their `sentinel.conf` was copied. */
  readonly process: string | undefined;
  readonly rejection: ReplyError | undefined;
  readonly masters: readonly NodeAddress[];
  readonly replicas: readonly NodeAddress[];
  readonly peers: readonly { readonly id: string; readonly address: NodeAddress }[];
}

const emptyReport: SentinelReport = {
  id: undefined,
  process: undefined,
  rejection: undefined,
  masters: [],
  replicas: [],
  peers: [],
};

/** The servers that a sentinel reports. Empty if it is unreachable or rejects the commands. */
async function querySentinelReport({ connection }: Member, name: string): Promise<SentinelReport> {
  if (!connection) return emptyReport;
  const replies = await Promise.all([
    query(connection, 'SENTINEL', 'MYID'),
    query(connection, 'INFO', 'server'),
    query(connection, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name),
    query(connection, 'SENTINEL', 'MASTER', name),
    query(connection, 'SENTINEL', 'REPLICAS', name),
    query(connection, 'SENTINEL', 'SENTINELS', name),
  ]).catch((error: unknown) => error as Error);
  if (replies instanceof Error) return { ...emptyReport, error: replies };
  const [id, info, address, master, replicas, peers] = replies;
  const [host, port] = toStrings(address ?? null);
  const row = toRow(master ?? null);
  const masters = [toAddress(host, port), toAddress(row.get('ip'), row.get('port'))];
  return {
    id: typeof id === 'string' ? id : undefined,
    process: typeof id === 'string' ? `${id} ${parseInfo(info ?? null).get('run_id')}` : undefined,
    rejection: address instanceof ReplyError ? address : undefined,
    masters: masters.filter((one) => one !== undefined),
    replicas: toRows(replicas ?? null).flatMap((one) => toAddress(one.get('ip'), one.get('port')) ?? []),
    peers: toRows(peers ?? null).flatMap((one) => {
      const peer = toAddress(one.get('ip'), one.get('port'));
      return peer ? [{ id: one.get('runid') ?? '', address: peer }] : [];
    }),
  };
}

/** Connects to a server. Sends `PING`, because a server at `maxclients` reports that only in its first reply. */
export async function openMember(
  servers: Servers,
  kind: ServerKind,
  address: NodeAddress,
  signal: AbortSignal,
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

async function noMasterError(
  sentinels: readonly Member[],
  name: string,
  rejection: Rejection | undefined,
): Promise<Error> {
  const connected = sentinels.find(({ connection }) => connection);
  if (!connected)
    return sentinels.find(({ error }) => error)?.error ?? new Error('No sentinel is configured.');
  if (rejection) return rejectionError(rejection);
  const rows = await connected.connection?.request('SENTINEL', 'MASTERS').catch(() => null);
  const others = toRows(rows ?? null).map((row) => `'${row.get('name')}'`);
  const known =
    others.length > 0
      ? `${formatAddress(connected.address)} monitors ${others.join(', ')}.`
      : 'Check the "sentinel monitor" line in sentinel.conf.';
  const message = `No responding sentinel monitors a master named '${name}'. ${known}`;
  return new SwitchmasterError('NAME_UNKNOWN', message);
}

/** The error for a server that has rejected a `SENTINEL` command. */
export function rejectionError({ address, reply }: Rejection): SwitchmasterError {
  if (/unknown command/i.test(reply.message)) {
    const hint = "Use a sentinel's port (26379 by default).";
    const message = `${formatAddress(address)} is a data node, not a sentinel. ${hint}`;
    return new SwitchmasterError('PROTOCOL_ERROR', message);
  }
  const hint = 'Check `sentinel.username` and `sentinel.password`.';
  const message = `Sentinel ${formatAddress(address)} rejected the connection: ${reply.code}. ${hint}`;
  return new SwitchmasterError('AUTH_REFUSED', message);
}

function unique(addresses: readonly NodeAddress[]): NodeAddress[] {
  return [...new Map(addresses.map((address) => [addressKey(address), address])).values()];
}
