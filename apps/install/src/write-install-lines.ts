// `pnpm install-lines` updates the install commands in all Markdown files. `published` in the root
// package.json selects tarballs or the registry.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { withInstallLines, type Release } from './install-lines.ts';

const root = new URL('../../../', import.meta.url);
const release = JSON.parse(readFileSync(new URL('package.json', root), 'utf8')) as Release;
const pages = execFileSync('git', ['ls-files', '*.md'], { cwd: root, encoding: 'utf8' }).trim().split('\n');
for (const page of pages) {
  const path = new URL(page, root);
  writeFileSync(path, withInstallLines(readFileSync(path, 'utf8'), release));
}
