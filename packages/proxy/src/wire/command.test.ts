import { expect, it } from 'vitest';
import { encode, nameOf } from './command.ts';

it('tells more names apart than it remembers', () => {
  const different = [...Array.from({ length: 600 }, (_, n) => `c${n}`), 'get', 'GET', '', 'x'.repeat(40)];
  const names = different.flatMap((name) => [name, name]);
  expect(names.map((name) => nameOf(encode([name, 'key']), 0))).toEqual(names);
});
