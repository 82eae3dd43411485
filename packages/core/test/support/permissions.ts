import { readFile } from 'node:fs/promises';

const page: string = await readFile(
  new URL('../../../../docs/reference/security.md', import.meta.url),
  'utf8',
);

/** The ACL rules that docs/reference/security.md recommends for a sentinel or a node: `on`, a password, channels and commands. */
export function aclRulesOf(kind: 'sentinel' | 'node'): readonly string[] {
  const line = page.split(`<!-- acl: ${kind} -->\n\n`)[1]?.split('\n')[1] ?? '';
  const [user, name, ...rules] = line.split(' ');
  if (user !== 'user' || name !== 'app')
    throw new Error(`docs/reference/security.md has no ACL rules for a ${kind}: ${line}`);
  return rules;
}

/** The `user` line from docs/reference/security.md, with a different username and password. */
export function userLine(kind: 'sentinel' | 'node', username: string, password: string): string {
  const rules = aclRulesOf(kind).map((rule) => (rule.startsWith('>') ? `>${password}` : rule));
  return `user ${username} ${rules.join(' ')}`;
}
