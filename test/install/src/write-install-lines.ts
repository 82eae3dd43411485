// `pnpm install-lines` updates the install commands in all Markdown files and Containerfiles. `published` in the root
// package.json selects tarballs or the registry.

import { readFileSync, writeFileSync } from 'node:fs';
import { withInstallLines } from './install-lines.ts';
import { currentRelease, documentFiles } from './pages.ts';

const release = currentRelease();
for (const path of documentFiles())
  writeFileSync(path, withInstallLines(readFileSync(path, 'utf8'), release));
