import { readFile } from 'node:fs/promises';

const page: string = await readFile(new URL('../../../docs/security.md', import.meta.url), 'utf8');

/**
 * The words that the page on security gives a user of ours on servers of a kind: `on`, a password, channels,
 * commands.
 */
export function aclRulesOf(kind: 'sentinel' | 'node'): readonly string[] {
  const line = page.split(`<!-- rights: ${kind} -->\n\n`)[1]?.split('\n')[1] ?? '';
  const [user, name, ...rules] = line.split(' ');
  if (user !== 'user' || name !== 'app')
    throw new Error(`the page on security has no rights on a ${kind}: ${line}`);
  return rules;
}

/** The page's line with another name and password. */
export function userLine(kind: 'sentinel' | 'node', username: string, password: string): string {
  const rules = aclRulesOf(kind).map((rule) => (rule.startsWith('>') ? `>${password}` : rule));
  return `user ${username} ${rules.join(' ')}`;
}
