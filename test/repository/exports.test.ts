import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<Record<string, { readonly '@switchmaster/source'?: string }>>;
}

const packages = new URL('../../packages/', import.meta.url);

/** The sorted names that a source file exports. Types do not exist at run time, so this reads the source. */
function exportsOf(file: URL): string[] {
  const source = readFileSync(file, 'utf8');
  const matches = (pattern: RegExp): string[] => [...source.matchAll(pattern)].map(([, text = '']) => text);
  const names = [
    ...matches(/^export (?:async )?(?:function|const|class|interface|type|\* as) (\w+)/gm),
    ...matches(/^export (?:type )?\{([^}]*)\}/gm).flatMap((list) => list.match(/\w+(?=\s*(?:,|$))/g) ?? []),
    ...matches(/^export (?:type )?\* from '(\..*)'/gm).flatMap((path) => exportsOf(new URL(path, file))),
  ];
  return [...new Set(names)].sort();
}

/** One line for each name of each entry point of a package. */
function exportLines(folder: string): string[] {
  const root = new URL(`${folder}/`, packages);
  const { name, exports } = JSON.parse(readFileSync(new URL('package.json', root), 'utf8')) as Manifest;
  return Object.entries(exports).flatMap(([path, { '@switchmaster/source': source }]) =>
    source === undefined
      ? []
      : exportsOf(new URL(source, root)).map((exported) => `${posix.join(name, path)} ${exported}\n`),
  );
}

const isInternal = (line: string): boolean => line.includes('/internal');
const libraries = readdirSync(packages).filter((folder) => folder !== 'cli');

test.each(libraries)('%s exports the names in its snapshot', async (folder) => {
  const lines = exportLines(folder).filter((line) => !isInternal(line));
  await expect(lines.join('')).toMatchFileSnapshot(`exports/${folder}.txt`);
});

// These may change in any release. The snapshot makes each addition show in a diff.
test('the internal entry points export the names in their snapshot', async () => {
  const lines = libraries.flatMap(exportLines).filter(isInternal);
  await expect(lines.join('')).toMatchFileSnapshot('exports/internal.txt');
});
