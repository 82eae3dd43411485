// `pnpm release:freeze` creates the frozen folder of the current version, with the exports that no earlier folder has.

import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { exportsOf } from '@switchmaster/test-support/exports';
import { readDoc, root, version } from '../docs.ts';
import { readReleases } from './releases.ts';

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<Record<string, { readonly '@switchmaster/source'?: string }>>;
}

const frozen = join(root, 'apps/install/released');
const folder = join(frozen, version);
if (existsSync(folder)) throw new Error(`${version} is already frozen. Run this once after each release.`);

const releases = readReleases(frozen);
const lists: Record<string, object> = {};
for (const [entry, source] of readdirSync(join(root, 'packages')).flatMap(publicEntryPoints)) {
  const earlier = releases.flatMap(({ exports }) => exports[entry] ?? []);
  const known = new Set(earlier.flatMap(({ values, types }) => `${values} ${types}`.split(' ')));
  const names = exportsOf(source).filter((name) => !known.has(name));
  if (earlier.length > 0 && names.length === 0) continue;
  const loaded = (await import(source.href)) as object;
  lists[entry] = {
    values: names.filter((name) => name in loaded).join(' '),
    types: names.filter((name) => !(name in loaded)).join(' '),
  };
}

mkdirSync(folder);
writeFileSync(join(folder, 'exports.json'), `${JSON.stringify(lists, null, 2)}\n`);
writeFileSync(join(folder, 'examples.md'), `# Examples of ${version}\n`);
console.log(`Created ${folder}. Add the README examples and type tests that are new in this version.`);

function publicEntryPoints(packageFolder: string): [entry: string, source: URL][] {
  const { name, exports } = JSON.parse(readDoc(`packages/${packageFolder}/package.json`)) as Manifest;
  return Object.entries(exports).flatMap(([path, { '@switchmaster/source': source }]) =>
    source === undefined || path === './internal'
      ? []
      : [[posix.join(name, path), pathToFileURL(join(root, 'packages', packageFolder, source))]],
  );
}
