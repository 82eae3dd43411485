import { randomUUID } from 'node:crypto';
import { formatAddress, ReplyError } from '@switchmaster/core';
import { query, type Deployment, type Member } from '../deployment.ts';
import type { Diagnosis } from '../doctor/run-rules.ts';
import { list } from '../doctor/format.ts';

type Probe = readonly [right: string, ...command: (string | number)[]];

/** These commands need the rights of a failover, but do nothing: no master has such a name or address. */
const probes = (kind: Member['kind']): readonly Probe[] =>
  kind === 'node'
    ? [['+info', 'INFO', 'replication']]
    : [
        ['+sentinel|failover', 'SENTINEL', 'FAILOVER', randomUUID()],
        ['+sentinel|is-master-down-by-addr', 'SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', '127.0.0.1', 1, 0, '*'],
        ['+info', 'INFO', 'sentinel'],
      ];

/** What the guard would not be allowed to do. */
export async function checkGuardPermissions({ sentinels, nodes }: Deployment): Promise<Diagnosis[]> {
  const missing = await Promise.all(
    [...sentinels, ...nodes].map(async (member) => ({ member, rights: await missingAt(member) })),
  );
  return missing.flatMap(({ member: { kind, address }, rights: aclRules }): Diagnosis[] => {
    if (aclRules.length === 0) return [];
    const where = formatAddress(address);
    return [
      {
        rule: 'guard-rights',
        severity: 'problem',
        what: `The guard may not do what it has to at ${kind} ${where}: ${list(aclRules)} ${aclRules.length > 1 ? 'are' : 'is'} missing.`,
        why: 'It could not have a master replaced that is gone.',
        todo: `Run it as a ${kind} user that has ${aclRules.join(' ')}.`,
        about: [where],
      },
    ];
  });
}

async function missingAt({ kind, connection }: Member): Promise<string[]> {
  if (!connection) return [];
  const replies = await Promise.all(
    probes(kind).map(async ([right, ...command]) => {
      const reply = await query(connection, ...command).catch(() => null);
      return reply instanceof ReplyError && reply.code === 'NOPERM' ? [right] : [];
    }),
  );
  return replies.flat();
}
