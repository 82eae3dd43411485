import type { ClusterNode, Reply } from '@switchmaster/testing';
import type { NodeView } from '../page/messages.ts';

/** The role that a node reports. */
export type Role = Pick<NodeView, 'role' | 'replicates' | 'linkUp'>;

/** The role of a node that does not reply. */
export const unknownRole: Role = { role: null, replicates: null, linkUp: false };

/** Queries a running node's role directly, bypassing any simulated partition. */
export async function queryRole(node: ClusterNode): Promise<Role> {
  if (node.state !== 'running') return unknownRole;
  try {
    // A short timeout, because the node may be frozen mid-query. The next poll tries again.
    using client = await node.client({ timeoutMs: 1000 });
    return parseRole(await client.command('ROLE'));
  } catch {
    return unknownRole;
  }
}

/** Parses a `ROLE` reply. */
export function parseRole(reply: Reply): Role {
  const [kind, host, port, link] = Array.isArray(reply) ? reply.map(String) : [];
  if (kind === 'master') return { role: 'master', replicates: null, linkUp: false };
  if (kind !== 'slave') return unknownRole;
  return { role: 'replica', replicates: `${host}:${port}`, linkUp: link === 'connected' };
}
