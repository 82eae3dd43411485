import { createHash } from 'node:crypto';
import { ReplyError, type Reply } from '@switchmaster/core';
import type { Member } from '../deployment.ts';
import type { Row } from '../replies.ts';
import { clientRows } from './client-list.ts';
import { Questions } from './questions.ts';

/** The ACL users in `CLIENT LIST`. */
export function usersOf(clients: Reply): string[] {
  return [...new Set(clientRows(clients).flatMap((row) => row.get('user') ?? []))];
}

/** A node's entries for these users, without unknown users. Empty if we may not ask. */
export async function askForUsers(member: Member, names: readonly string[]): Promise<Row> {
  const replies = await new Questions(member).ask(names.map((name) => ['ACL', 'GETUSER', name] as const));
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
        ? withoutRepeats(field.split(' '))
        : [field].flat().map((one) => JSON.stringify(one));
    return words.filter((word) => word !== '"sanitize-payload"').toSorted();
  });
  return createHash('sha256').update(JSON.stringify(sorted)).digest('hex');
}

/** `+@all +get` is no more than `+@all`. Since 7.2 a server lists what was granted again. */
function withoutRepeats(rights: readonly string[]): readonly string[] {
  const from = rights.findLastIndex((right) => /^[+-]@all$/.test(right));
  const [all, ...more] = rights.slice(Math.max(0, from));
  if (from === -1 || all === undefined) return rights;
  const other = more.findIndex((right) => right[0] !== all[0]);
  return other === -1 ? [all] : [all, ...more.slice(other)];
}
