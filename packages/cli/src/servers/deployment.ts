import { formatAddress, isSwitchmasterError, SwitchmasterError, type NodeAddress } from '@switchmaster/core';
import { addressKey } from '@switchmaster/core/internal';
import { createServers, type ReplyError, type Servers } from '@switchmaster/core/internal/cli';
import type { ConnectionOptions } from './connection-options.ts';
import { type Member, openMember } from './member.ts';
import { toRows } from './replies.ts';
import { bypassBalancers, KnownBalancers, rediscover } from './sentinels/balancers.ts';
import { discoverSentinels, maxMembers, type Opener, type Sentinel, unique } from './sentinels/discovery.ts';
import { mergeStopped } from './sentinels/host-names.ts';
import { checkingIdentity } from './sentinels/identity.ts';

/** All servers of one master name, with an open connection to each reachable one. */
export interface Deployment extends Disposable {
  readonly name: string;
  /** Opens further connections to these servers, also after the deployment is disposed of. */
  readonly servers: Servers;
  readonly sentinels: readonly Sentinel[];
  /** Every node that a sentinel reports, masters first. */
  readonly nodes: readonly Member[];
}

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

/** What earlier calls of `openDeployment()` have found out. */
interface EarlierResults {
  readonly timedOut?: TimedOutServers;
  readonly balancers?: KnownBalancers | undefined;
}

/**
 * Connects to the configured sentinels, to the sentinels that those report, and to every node that any of them
 * reports. Throws if no sentinel responds or none monitors the name.
 */
export async function openDeployment(
  options: ConnectionOptions,
  signal: AbortSignal,
  { timedOut = new Map(), balancers = new KnownBalancers() }: EarlierResults = {},
): Promise<Deployment> {
  const servers = serversWithSentinels(options);
  const { name } = servers;
  const opened: Member[] = [];
  const open: Opener['open'] = async (kind, address) => {
    const error = timedOut.get(addressKey(address));
    if (error) return { kind, address, connection: undefined, error };
    const member = await openMember(servers, kind, address, signal);
    opened.push(member);
    return member;
  };
  const close = (): void => opened.forEach(({ connection }) => connection?.close());
  try {
    let found = await discoverSentinels({ name, open }, servers.sentinels);
    if (found.every(({ connection }) => !connection))
      found = (await rediscover({ name, open }, balancers)) ?? found;
    if (found.every(({ masters }) => masters.length === 0)) throw await noMasterError(found, name);
    const nodeAddresses = unique(found.flatMap(({ masters, replicas }) => [...masters, ...replicas]));
    const [sentinels, nodes] = await Promise.all([
      mergeStopped(found, options).then((merged) =>
        bypassBalancers(merged, { name, open, options, servers, balancers }),
      ),
      Promise.all(nodeAddresses.slice(0, maxMembers).map((address) => open('node', address))),
    ]);
    for (const { address, error } of [...found, ...nodes]) recordTimeout(timedOut, address, error);
    return { name, servers: checkingIdentity(servers, sentinels), sentinels, nodes, [Symbol.dispose]: close };
  } catch (error) {
    close();
    throw error;
  }
}

async function noMasterError(sentinels: readonly Sentinel[], name: string): Promise<Error> {
  const connected = sentinels.find(({ connection }) => connection);
  if (!connected)
    return sentinels.find(({ error }) => error)?.error ?? new Error('No sentinel is configured.');
  for (const { address, rejection } of sentinels)
    if (rejection) return rejectionError({ address, reply: rejection });
  const rows = await connected.connection?.request('SENTINEL', 'MASTERS').catch(() => null);
  const others = toRows(rows ?? null).map((row) => `'${row.get('name')}'`);
  const known =
    others.length > 0
      ? `${formatAddress(connected.address)} monitors ${others.join(', ')}.`
      : 'Check the "sentinel monitor" line in sentinel.conf.';
  const message = `No responding sentinel monitors a master named '${name}'. ${known}`;
  return new SwitchmasterError('NAME_UNKNOWN', message);
}

/** An error reply, and the server that sent it. */
interface Rejection {
  readonly address: NodeAddress;
  readonly reply: ReplyError;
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
