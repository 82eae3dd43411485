import { Keyv } from 'keyv';
import { expect, test } from 'vitest';
import { readEntry, writeEntry } from './keyv-entry.ts';

const leaves = [
  1,
  null,
  '',
  'a',
  ':',
  ':a',
  '::a',
  'a:',
  '":',
  ',":',
  ':base64:AA==',
  Buffer.from('ü'),
  Buffer.of(),
];
const values = leaves.flatMap((leaf) => [leaf, [leaf], [0, leaf], { a: leaf }, { ':a': [{ 'b,': leaf }] }]);

test('entries survive a round trip', () => {
  expect(values.map((value) => readEntry(writeEntry(value, 5) ?? ''))).toEqual(
    values.map((value) => ({ value, expires: 5 })),
  );
});

test.each([
  '":a"',
  ' ":a"',
  '{"value" :\n ":base64:AA=="}',
  '{"value":[1,\t"::a"]}',
  String.raw`{"value":"\u003Abase64:AA=="}`,
  '{"value":{"__proto__":{"a":1}}}',
])('parses %j like Keyv', (text) => {
  expect(readEntry(text)).toEqual(new Keyv().deserialize?.(text));
});
