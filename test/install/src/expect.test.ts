import { expect, test } from 'vitest';
import { expectWholeLines } from './expect.ts';

test.each([
  ['a\nother\nb\n', ['a', 'b']],
  ['1\n1\n', ['1', '1']],
  ['\u001B[33m1\u001B[39m\n', ['1']],
])('the output %j has the lines %j', (output, lines) => {
  expect(() => expectWholeLines(output, lines)).not.toThrow();
});

test.each([
  ['10\n', ['0']],
  ['-1\n', ['1']],
  ['tea { euros: 3 }\n', ['tea']],
  ['b\na\n', ['a', 'b']],
  ['1\n', ['1', '1']],
])('the output %j does not have the lines %j', (output, lines) => {
  expect(() => expectWholeLines(output, lines)).toThrow('Expected the lines');
});
