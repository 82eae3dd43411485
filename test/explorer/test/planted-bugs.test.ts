import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

const bugs = JSON.parse(read('test/explorer/planted-bugs.json')) as Record<
  string,
  { file: string; find: string }
>;

test.for(Object.entries(bugs))('%s can still be planted', ([, { file, find }]) => {
  const count = read(file).split(find).length - 1;

  expect(count, `${file} must contain \`${find}\` once. Update test/explorer/planted-bugs.json`).toBe(1);
});
