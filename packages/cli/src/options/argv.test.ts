import { expect, it } from 'vitest';
import { normalizeHelpFlag } from './argv.ts';

it.each([
  ['doctor -h s1 -p 26379', 'doctor -h s1 -p 26379'],
  ['doctor -h', 'doctor --help'],
  ['doctor -h --json', 'doctor --help --json'],
  ['-h', '-h'],
  ['complete -- doctor -h', 'complete -- doctor -h'],
])('%s becomes %s', (input, expected) => {
  expect(normalizeHelpFlag(input.split(' ')).join(' ')).toBe(expected);
});
