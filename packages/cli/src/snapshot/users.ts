import { createHash } from 'node:crypto';
import { ReplyError, type Reply } from '@switchmaster/core/internal/cli';
import type { Member } from '../servers/member.ts';
import type { Row } from '../servers/replies.ts';
import { QueryRunner } from './query-runner.ts';

/** Fingerprints of those users that the node knows. Empty if `ACL GETUSER` is denied. */
export async function queryUsers(member: Member, names: readonly string[]): Promise<Row> {
  const replies = await new QueryRunner(member).run(names.map((name) => ['ACL', 'GETUSER', name] as const));
  return new Map(
    names.flatMap((name, i) => {
      const reply = replies[i] ?? null;
      return reply === null || reply instanceof ReplyError ? [] : [[name, fingerprint(reply)] as const];
    }),
  );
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
