import type { NodeAddress } from '@switchmaster/core';
import { createServers, ReplyError, type ServerKind, type Servers } from '@switchmaster/core/internal/cli';
import { recordTimeout, rejectionError, type TimedOutServers } from '../servers/deployment.ts';
import { toRows, toStrings } from '../servers/replies.ts';
import type { UnnamedConnectionOptions } from '../servers/connection-options.ts';

/** The names of all masters that the configured sentinels monitor, sorted. Throws if none of them responds. */
export async function discoverMasterNames(
  options: UnnamedConnectionOptions,
  signal: AbortSignal,
  timedOut: TimedOutServers,
): Promise<string[]> {
  const servers = serversOf(options);
  const results = await Promise.allSettled(
    servers.sentinels.map((sentinel) =>
      queryMasterNames(servers, 'sentinel', sentinel, signal).catch((error: unknown) => {
        recordTimeout(timedOut, sentinel, error);
        throw error instanceof ReplyError ? rejectionError({ address: sentinel, reply: error }) : error;
      }),
    ),
  );
  const names = results.flatMap((result) => (result.status === 'fulfilled' ? (result.value ?? []) : []));
  const failure = results.find((result) => result.status === 'rejected');
  if (failure && names.length === 0) throw failure.reason;
  return [...new Set(names)].toSorted();
}

/** Whether the server at a plain URL is a sentinel. */
export async function pointsToSentinel(
  options: UnnamedConnectionOptions,
  signal: AbortSignal,
): Promise<boolean> {
  const servers = serversOf(options);
  const [node] = servers.nodes;
  if (!node) return false;
  const names = await queryMasterNames(servers, 'node', node, signal).catch(() => undefined);
  return names !== undefined;
}

/** `createServers()` requires a master name, so a placeholder is passed. Only the addresses are used here. */
function serversOf(options: UnnamedConnectionOptions): Servers {
  return createServers({ ...options, name: 'any' });
}

/** A sentinel's reply to `ROLE` lists its master names. Returns `undefined` for a data node. */
async function queryMasterNames(
  servers: Servers,
  kind: ServerKind,
  address: NodeAddress,
  signal: AbortSignal,
): Promise<string[] | undefined> {
  using connection = await servers.connect(kind, address, { signal });
  const role = await connection.request('ROLE').catch((error: unknown) => {
    if (error instanceof ReplyError) return undefined;
    throw error;
  });
  if (Array.isArray(role)) return role[0] === 'sentinel' ? toStrings(role[1] ?? null) : undefined;
  return toRows(await connection.request('SENTINEL', 'MASTERS')).flatMap((row) => row.get('name') ?? []);
}
