import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../../src/topology');

/** In the order of docs/internals/architecture.md. */
const folders = [
  'replies',
  'state',
  'identity',
  'replicas',
  'master',
  'holds',
  'loss',
  'polling',
  'reporting',
];

test.each(readdirSync(root).filter((name) => !name.endsWith('.ts')))(
  'topology/%s imports only earlier folders',
  (folder) => {
    const earlier = new Set(folders.slice(0, folders.indexOf(folder)));
    const imported = readdirSync(join(root, folder))
      .filter((file) => !file.endsWith('.test.ts'))
      .flatMap((file) => readFileSync(join(root, folder, file), 'utf8').match(/(?<=from '\.\.\/)\w+/g) ?? []);
    expect(folders).toContain(folder);
    expect(imported.filter((one) => !earlier.has(one))).toEqual([]);
  },
);
