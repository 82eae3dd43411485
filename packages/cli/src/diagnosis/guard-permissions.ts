import { randomUUID } from 'node:crypto';
import { formatAddress } from '@switchmaster/core';
import { ReplyError } from '@switchmaster/core/internal/cli';
import type { Deployment } from '../servers/deployment.ts';
import { query, type Member } from '../servers/member.ts';
import type { Diagnosis } from './run-rules.ts';
import { list } from '../terminal/format.ts';

type Probe = readonly [aclRule: string, ...command: (string | number)[]];

/**
 * Harmless commands that need the same ACL permissions as the guard's real ones. They have no effect, because they use
 * a master name and an address that do not exist.
 */
const probes = (kind: Member['kind']): readonly Probe[] =>
  kind === 'node'
    ? [['+info', 'INFO', 'replication']]
    : [
        ['+sentinel|failover', 'SENTINEL', 'FAILOVER', randomUUID()],
        ['+sentinel|is-master-down-by-addr', 'SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', '127.0.0.1', 1, 0, '*'],
        ['+info', 'INFO', 'sentinel'],
      ];

/** Finds ACL permissions that the guard needs and the configured users lack. */
export async function checkGuardPermissions({ sentinels, nodes }: Deployment): Promise<Diagnosis[]> {
  const missing = await Promise.all(
    [...sentinels, ...nodes].map(async (member) => ({ member, aclRules: await missingAt(member) })),
  );
  return missing.flatMap(({ member: { kind, address }, aclRules }): Diagnosis[] => {
    if (aclRules.length === 0) return [];
    const where = formatAddress(address);
    return [
      {
        rule: 'guard-rights',
        severity: 'problem',
        what: `The guard lacks ACL permissions on ${kind} ${where}: ${list(aclRules)}.`,
        why: 'Without them, it cannot start a failover when the master crashes.',
        todo: `Grant ${aclRules.join(' ')} to the guard's ${kind} user.`,
        about: [where],
      },
    ];
  });
}

async function missingAt({ kind, connection }: Member): Promise<string[]> {
  if (!connection) return [];
  const replies = await Promise.all(
    probes(kind).map(async ([aclRule, ...command]) => {
      const reply = await query(connection, ...command).catch(() => null);
      return reply instanceof ReplyError && reply.code === 'NOPERM' ? [aclRule] : [];
    }),
  );
  return replies.flat();
}
