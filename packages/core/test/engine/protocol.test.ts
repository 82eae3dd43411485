import { expect, test } from 'vitest';
import { commandNamed } from '../../src/engine/protocol/command-name.ts';
import { splitArray } from '../../src/engine/protocol/elements.ts';
import { errorReply, restoreError } from '../../src/engine/protocol/error-reply.ts';
import { parseHeader } from '../../src/engine/protocol/header.ts';
import { isSwitchmasterError } from '../../src/errors.ts';
import { resp } from './support.ts';

test.each<[bytes: string, type: string | undefined, text?: string]>([
  ['+0.5 [0 lua]', 'monitor', ''],
  ['+9.5 [0 lua]', 'monitor', ''],
  ['+/', 'other', ''],
  ['+OK', 'other', ''],
  ['-ERR no|', 'error', 'ERR no'],
  ['-ERR n', undefined],
  ['*3|$7|messag', undefined],
  ['*3|$7|message', 'array', 'message'],
  ['>3|$1', undefined],
  ['>3|$12|punsubscribe|', 'push', 'punsubscribe'],
  ['*0|', 'array', ''],
  ['*1|:7|', 'array', ''],
  ['*1|$-1|', 'array', ''],
  ['*1|$13|', 'array', ''],
  [`*1|+${'x'.repeat(40)}`, 'array', ''],
])('a header is parsed as soon as the bytes decide it: %s is %s', (bytes, type, text) => {
  const earlier = resp(`+${'x'.repeat(40)}`);
  const header = parseHeader(Buffer.from(earlier + bytes.replaceAll('|', '\r\n')), earlier.length, true);
  expect([header?.type, header?.text]).toEqual([type, text]);
});

test('an array is split into its first line and its elements', () => {
  expect(splitArray(Buffer.from(resp('*2|*1|:1|+OK'))).map(String)).toEqual(['*2', '*1|:1', '+OK'].map(resp));
});

test('a command is not mistaken for another one of the same length', () => {
  const nameOf = (name: string): string => commandNamed(Buffer.from(name), 0, name.length).name;
  // These names have the same hash.
  expect(['get', 'hFt', 'get'].map(nameOf)).toEqual(['get', 'hft', 'get']);
});

test('an error reply is one line', () => {
  expect(String(errorReply('IN_DOUBT', 'one\r\ntwo'))).toBe(resp('-IN_DOUBT switchmaster: one two'));
});

test.each(['IN_DOUBT switchmaster: Check it.', 'An error was signalled - IN_DOUBT: switchmaster: Check it.'])(
  'the error %j gets its code back',
  (text) => {
    const error = new Error(text);
    expect([restoreError(error), isSwitchmasterError(error)]).toEqual([true, true]);
    expect([error.name, Reflect.get(error, 'code'), error.message]).toEqual([
      'SwitchmasterError',
      'IN_DOUBT',
      'Check it.',
    ]);
  },
);

test.each([new Error('WRONGTYPE no'), { message: 'IN_DOUBT switchmaster: no' }, undefined])(
  'any other error is left alone: %s',
  (error) => {
    expect([restoreError(error), isSwitchmasterError(error)]).toEqual([false, false]);
  },
);

test('restoreError() ignores an error whose message is no string', () => {
  expect(restoreError(Object.assign(new Error(), { message: Object.create(null) as string }))).toBe(false);
});
