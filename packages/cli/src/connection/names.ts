import {
  createServers,
  type NodeAddress,
  ReplyError,
  type ServerKind,
  type Servers,
} from '@switchmaster/core';
import { toRows, toTexts } from '../replies.ts';
import type { Reach } from './reach.ts';

/** Every master that the given sentinels watch, in alphabetical order. Throws where none of them answers. */
export async function findNames(options: Reach, signal: AbortSignal): Promise<string[]> {
  const servers = serversOf(options);
  const answers = await Promise.allSettled(
    servers.sentinels.map((sentinel) => namesAt(servers, 'sentinel', sentinel, signal)),
  );
  const names = answers.flatMap((answer) => (answer.status === 'fulfilled' ? (answer.value ?? []) : []));
  const failure = answers.find((answer) => answer.status === 'rejected');
  if (failure && names.length === 0) throw failure.reason;
  return [...new Set(names)].toSorted();
}

/** Whether the scheme of a URL lacks `+sentinel`. */
export function isPlainUrl(url: string | undefined): url is string {
  return url !== undefined && /^(redis|valkey)s?:/i.test(url);
}

/** Whether the server at a plain URL is a sentinel. */
export async function leadsToSentinel(options: Reach, signal: AbortSignal): Promise<boolean> {
  const servers = serversOf(options);
  const [node] = servers.nodes;
  if (!node) return false;
  const names = await namesAt(servers, 'node', node, signal).catch(() => undefined);
  return names !== undefined;
}

/** `redis://s1:26379/0` as `redis+sentinel://s1:26379`. */
export function asSentinelUrl(text: string): string {
  return isPlainUrl(text) ? text.replace(/^(\w+):(\/\/(?:.*@)?[^/?#@]*).*$/s, '$1+sentinel:$2') : text;
}

/** Core needs a name, though only the addresses are used here. */
function serversOf(options: Reach): Servers {
  return createServers({ ...options, name: 'any' });
}

/** A sentinel answers ROLE with the names of its masters. `undefined` for another server. */
async function namesAt(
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
  if (Array.isArray(role)) return role[0] === 'sentinel' ? toTexts(role[1] ?? null) : undefined;
  return toRows(await connection.request('SENTINEL', 'MASTERS')).flatMap((row) => row.get('name') ?? []);
}
