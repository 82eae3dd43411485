import type { Reply } from '@switchmaster/core/internal/cli';
import type { Member } from '../servers/member.ts';
import { toStrings } from '../servers/replies.ts';
import { QueryRunner } from './query-runner.ts';
import type { AclUser } from './snapshot.ts';

/** Reads those users that the node knows. The result is empty if `ACL GETUSER` is denied. */
export async function queryUsers(member: Member, names: readonly string[]): Promise<Map<string, AclUser>> {
  const replies = await new QueryRunner(member).run(names.map((name) => ['ACL', 'GETUSER', name] as const));
  return new Map(
    names.flatMap((name, i) => {
      const user = parseUser(replies[i] ?? null);
      return user ? [[name, user] as const] : [];
    }),
  );
}

/** Flags that are not permissions. Only some servers list the default flag `sanitize-payload`. */
const otherFlags = new Set(['on', 'off', 'nopass', 'sanitize-payload']);

/** Parses the reply to `ACL GETUSER`. `undefined` if the user does not exist, or the command has failed. */
export function parseUser(reply: Reply): AclUser | undefined {
  if (!Array.isArray(reply)) return undefined;
  const valuesOf = (field: string): string[] => toStrings(reply[reply.indexOf(field) + 1] ?? null);
  const flags = valuesOf('flags');
  return {
    isEnabled: !flags.includes('off'),
    passwords: flags.includes('nopass') ? 'nopass' : new Set(valuesOf('passwords')),
    permissions: new Set(rulesOf(reply)).difference(otherFlags),
  };
}

/** Redis 6.2 lists patterns in an array, without their prefix. */
const prefixes: ReadonlyMap<Reply | undefined, string> = new Map([
  ['keys', '~'],
  ['channels', '&'],
]);

/** The rules of a user or of a selector, without the passwords, in the syntax of `ACL SETUSER`. */
function rulesOf(fields: readonly Reply[]): string[] {
  return fields.flatMap((value, i) => {
    const field = fields[i - 1];
    if (i % 2 === 0 || field === 'passwords') return [];
    if (typeof value === 'string') return withoutRedundant(value.split(' ').filter(Boolean));
    if (!Array.isArray(value)) return [];
    if (field === 'selectors') return value.map((selector) => `(${rulesOf([selector].flat()).join(' ')})`);
    return toStrings(value).map((one) => `${prefixes.get(field) ?? ''}${one}`);
  });
}

/** `+@all +get` equals `+@all`. Since Redis 7.2, redundant rules are listed too. */
function withoutRedundant(rules: readonly string[]): readonly string[] {
  const from = rules.findLastIndex((rule) => /^[+-]@all$/.test(rule));
  const [all, ...more] = rules.slice(Math.max(0, from));
  if (from === -1 || all === undefined) return rules;
  const other = more.findIndex((rule) => rule[0] !== all[0]);
  return other === -1 ? [all] : [all, ...more.slice(other)];
}
