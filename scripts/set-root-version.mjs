// Gives the root package.json the version of the packages. An installation from git has that version, and Changesets skips the root.

import { readFileSync, writeFileSync } from 'node:fs';

const read = (url) => JSON.parse(readFileSync(url, 'utf8'));
const root = new URL('../package.json', import.meta.url);
const { version } = read(new URL('packages/core/package.json', root));
writeFileSync(root, `${JSON.stringify({ ...read(root), version }, null, 2)}\n`);
