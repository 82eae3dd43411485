import { expect, test } from 'vitest';
import { type Cell, type WriteOutcome, strip } from '../src/demo/strip.ts';

const symbols: Readonly<Record<Cell, string>> = {
  persisted: '=',
  stale: '?',
  lost: 'x',
  noReply: '.',
  future: ' ',
};
const window = { from: -10, to: 40 };

/** Five columns of 10 ms each. */
function draw(marks: readonly (readonly [number, WriteOutcome])[], now?: number): string {
  const cells = strip(
    marks.map(([at, outcome]) => ({ at, outcome })),
    window,
    5,
    now,
  );
  return cells.map((cell) => symbols[cell]).join('');
}

test.each<[string, readonly (readonly [number, WriteOutcome])[], number | undefined, string]>([
  ['no replies', [], undefined, '.....'],
  [
    'a reply in every column',
    [
      [-10, 'persisted'],
      [0, 'persisted'],
      [19, 'persisted'],
      [20, 'persisted'],
      [39, 'persisted'],
    ],
    undefined,
    '=====',
  ],
  [
    'a gap without replies',
    [
      [-5, 'persisted'],
      [35, 'persisted'],
    ],
    undefined,
    '=...=',
  ],
  [
    'one lost write marks its whole column',
    [
      [1, 'persisted'],
      [2, 'lost'],
      [3, 'persisted'],
    ],
    undefined,
    '.x...',
  ],
  [
    'a lost write outranks a stale one',
    [
      [1, 'stale'],
      [11, 'stale'],
      [12, 'lost'],
    ],
    undefined,
    '.?x..',
  ],
  [
    'writes outside the window are ignored',
    [
      [-11, 'persisted'],
      [40, 'persisted'],
      [400, 'lost'],
    ],
    undefined,
    '.....',
  ],
  [
    'future columns are blank',
    [
      [-5, 'persisted'],
      [21, 'persisted'],
    ],
    22,
    '=..= ',
  ],
  ['a column counts as having no reply only after it has ended', [[-5, 'persisted']], 15, '=.   '],
])('%s', (_, marks, now, expected) => {
  expect(draw(marks, now)).toBe(expected);
});
