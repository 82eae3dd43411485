import { createHash } from 'node:crypto';
import type { Reply } from '@switchmaster/core/internal/cli';
import type { Member } from '../servers/member.ts';
import { toStrings } from '../servers/replies.ts';
import { QueryRunner } from './query-runner.ts';
import type { Login, NodeSnapshot } from './snapshot.ts';

/** Reads those users that the node knows. The result is empty if `ACL GETUSER` is denied. */
export async function queryUsers(
  member: Member,
  names: readonly string[],
): Promise<Pick<NodeSnapshot, 'users' | 'logins'>> {
  const replies = await new QueryRunner(member).run(names.map((name) => ['ACL', 'GETUSER', name] as const));
  const known = names.flatMap((name, i) => {
    const reply = replies[i];
    return Array.isArray(reply) ? [{ name, reply }] : [];
  });
  return {
    users: new Map(known.map(({ name, reply }) => [name, fingerprint(reply)])),
    logins: new Map(known.map(({ name, reply }) => [name, parseLogin(reply)])),
  };
}

function parseLogin(fields: readonly Reply[]): Login {
  const valuesOf = (field: string): string[] => toStrings(fields[fields.indexOf(field) + 1] ?? null);
  const flags = valuesOf('flags');
  if (flags.includes('off')) return { kind: 'disabled' };
  if (flags.includes('nopass')) return { kind: 'nopass' };
  return { kind: 'password', hashes: new Set(valuesOf('passwords')) };
}

/**
 * Equivalent ACL entries get the same fingerprint. Servers list rules and passwords in any order, and some list the
 * default flag `sanitize-payload`.
 */
export function fingerprint(reply: Reply): string {
  const fields = Array.isArray(reply) ? reply : [reply];
  const sorted = fields.map((field) => {
    const values =
      typeof field === 'string'
        ? withoutRedundant(field.split(' '))
        : [field].flat().map((one) => JSON.stringify(one));
    return values.filter((value) => value !== '"sanitize-payload"').toSorted();
  });
  return createHash('sha256').update(JSON.stringify(sorted)).digest('hex');
}

/** `+@all +get` equals `+@all`. Since Redis 7.2, redundant rules are listed too. */
function withoutRedundant(rules: readonly string[]): readonly string[] {
  const from = rules.findLastIndex((rule) => /^[+-]@all$/.test(rule));
  const [all, ...more] = rules.slice(Math.max(0, from));
  if (from === -1 || all === undefined) return rules;
  const other = more.findIndex((rule) => rule[0] !== all[0]);
  return other === -1 ? [all] : [all, ...more.slice(other)];
}
