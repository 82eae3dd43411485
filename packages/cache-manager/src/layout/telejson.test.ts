import { expect, it } from 'vitest';
import { revive } from './telejson.ts';

// As telejson 7.2 writes them.
it.each<[string, string, unknown]>([
  ['plain JSON', '{"a":[1,"_",null],"b":"_dated"}', { a: [1, '_', null], b: '_dated' }],
  ['a date', '"_date_1970-01-01T00:00:00.000Z"', '1970-01-01T00:00:00.000Z'],
  ['undefined and functions', '{"a":"_undefined_","b":"_function_f|function(){}","c":1}', { c: 1 }],
  ['non-finite numbers', '["_NaN_","_Infinity_","_-Infinity_"]', [null, null, null]],
  ['a bigint', '"_bigint_10"', '10'],
  ['an instance of a class', '{"id":1,"_constructor-name_":"User"}', { id: 1 }],
  [
    'a shared reference',
    String.raw`{"a":{"b":{"x":"_bigint_7"}},"c":"_duplicate_[\"v\",\"a\",\"b\"]"}`,
    { a: { b: { x: '7' } }, c: { x: '7' } },
  ],
  ['a shared reference in an array', String.raw`[{"x":1},"_duplicate_[\"v\",\"0\"]"]`, [{ x: 1 }, { x: 1 }]],
])('%s', (_, stored, expected) => {
  expect(revive(JSON.parse(stored))).toEqual(expected);
});

it('throws on a circular reference', () => {
  expect(() => revive(JSON.parse(String.raw`{"self":"_duplicate_[\"v\"]"}`))).toThrow(RangeError);
});

it.each([
  '_date_desc',
  '_bigint_id',
  '_duplicate_name',
  '_undefined_x',
  '_function_call',
  '_regexp_a',
  '_NaN_s',
])('keeps the string %s', (text) => {
  expect(revive(text)).toBe(text);
});
