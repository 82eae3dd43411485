import { exportsOf } from '@switchmaster/test-support/exports';
import { expect, test } from 'vitest';

/** A released name must never be removed. */
const entries: [file: string, released: string[], added: string[]][] = [
  ['index.ts', ['GlideOptions', 'createGlideClient'], []],
];

test.each(entries)('%s exports the released names and the listed additions', (file, released, added) => {
  expect(exportsOf(new URL(`../src/${file}`, import.meta.url))).toEqual([...released, ...added].sort());
});
