// Writes the packages' version where Changesets does not: into the root package.json, for installations from git, and into core.

import { readFileSync, writeFileSync } from 'node:fs';

const read = (url) => JSON.parse(readFileSync(url, 'utf8'));
const root = new URL('../../package.json', import.meta.url);
const { version } = read(new URL('packages/core/package.json', root));
writeFileSync(root, `${JSON.stringify({ ...read(root), version }, null, 2)}\n`);

const source = new URL('packages/core/src/version.ts', root);
writeFileSync(source, readFileSync(source, 'utf8').replace(/(?<=version: string = ')[^']+/, version));
