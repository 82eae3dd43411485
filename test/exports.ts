import { readFileSync } from 'node:fs';

/** The sorted names that a source file exports. Types do not exist at run time, so this reads the source. */
export function exportsOf(file: URL): string[] {
  const source = readFileSync(file, 'utf8');
  const matches = (pattern: RegExp): string[] => [...source.matchAll(pattern)].map(([, text = '']) => text);
  const names = [
    ...matches(/^export (?:async )?(?:function|const|class|interface|type) (\w+)/gm),
    ...matches(/^export (?:type )?\{([^}]*)\}/gm).flatMap((list) => list.match(/\w+(?=\s*(?:,|$))/g) ?? []),
    ...matches(/^export (?:type )?\* from '(\..*)'/gm).flatMap((path) => exportsOf(new URL(path, file))),
  ];
  return [...new Set(names)].sort();
}
