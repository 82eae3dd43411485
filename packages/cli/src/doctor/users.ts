import { createHash } from 'node:crypto';
import { ReplyError, type Reply } from '@switchmaster/core';
import type { Member } from '../deployment.ts';
import { type Row, clientRows } from '../replies.ts';
import { QueryRunner } from './query-runner.ts';

/** The ACL users in `CLIENT LIST`. */
export function usersOf(clients: Reply): string[] {
  return [...new Set(clientRows(clients).flatMap((row) => row.get('user') ?? []))];
}

/** A node's entries for these users, without unknown users. Empty if we may not ask. */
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
 * Equivalent descriptions of a user get the same fingerprint. Servers list rights and passwords in any order, and some
 * list the default check of payloads.
 */
export function fingerprint(reply: Reply): string {
  const fields = Array.isArray(reply) ? reply : [reply];
  const sorted = fields.map((field) => {
    const words =
      typeof field === 'string'
        ? withoutRedundant(field.split(' '))
        : [field].flat().map((one) => JSON.stringify(one));
    return words.filter((word) => word !== '"sanitize-payload"').toSorted();
  });
  return createHash('sha256').update(JSON.stringify(sorted)).digest('hex');
}

/** `+@all +get` is no more than `+@all`. Since 7.2 a server lists what was granted again. */
function withoutRedundant(rules: readonly string[]): readonly string[] {
  const from = rules.findLastIndex((rule) => /^[+-]@all$/.test(rule));
  const [all, ...more] = rules.slice(Math.max(0, from));
  if (from === -1 || all === undefined) return rules;
  const other = more.findIndex((rule) => rule[0] !== all[0]);
  return other === -1 ? [all] : [all, ...more.slice(other)];
}
