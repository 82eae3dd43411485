// `pnpm install-lines` updates the install commands in all Markdown files. `published` in the root
// package.json selects tarballs or the registry.

import { readFileSync, writeFileSync } from 'node:fs';
import { withInstallLines } from './install-lines.ts';
import { currentRelease, markdownFiles } from './pages.ts';

const release = currentRelease();
for (const path of markdownFiles())
  writeFileSync(path, withInstallLines(readFileSync(path, 'utf8'), release));
