import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../..', import.meta.url));
const gitArgs = ['ls-files', '--cached', '--others', '--exclude-standard', '*.md'];
const pages = execFileSync('git', gitArgs, { cwd: root, encoding: 'utf8' })
  .split('\n')
  .filter((page) => page !== '' && !page.startsWith('.changeset/') && existsSync(join(root, page)));

/** The anchor that GitHub generates for a heading. */
function anchorOf(heading: string): string {
  const text = heading.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1').toLowerCase();
  return text.replaceAll(/[^\p{L}\p{N}\s_-]/gu, '').replaceAll(' ', '-');
}

const proseOf = (page: string): string => readFileSync(page, 'utf8').replaceAll(/^```[^]*?^```/gm, '');

function anchorsOf(page: string): readonly string[] {
  const prose = proseOf(page);
  const headings = [...prose.matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) => anchorOf(heading));
  return [...headings, ...(prose.match(/(?<=<a id=")[^"]+/g) ?? [])];
}

/** The links of a page whose target file or heading does not exist. */
function brokenLinks(page: string): string[] {
  const links = [...proseOf(join(root, page)).matchAll(/\]\(([^)\s]+)\)/g)].map(([, link = '']) => link);
  return links.filter((link) => {
    if (/^\w+:/.test(link)) return false;
    const [path = '', anchor] = link.split('#');
    const target = path === '' ? join(root, page) : join(root, dirname(page), path);
    if (!existsSync(target)) return true;
    return anchor !== undefined && target.endsWith('.md') && !anchorsOf(target).includes(anchor);
  });
}

test('the manuals of all clients have the same headings, in the same order', () => {
  const [first = [], ...others] = ['ioredis', 'node-redis', 'valkey-glide'].map(
    (name) => proseOf(join(root, 'packages', name, 'README.md')).match(/^## .*/gm) ?? [],
  );
  expect(first).toContain('## Options');
  expect(others).toEqual([first, first]);
});

test('every link between the pages has a target', () => {
  expect(pages.length).toBeGreaterThan(20);
  const broken = pages.flatMap((page) => brokenLinks(page).map((link) => `${relative('', page)}: ${link}`));
  expect(broken).toEqual([]);
});
