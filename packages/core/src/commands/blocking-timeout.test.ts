import { expect, it } from 'vitest';
import { withRemainingTimeout } from './blocking-timeout.ts';

it.each([
  ['BLPOP a b 5', 'BLPOP a b 3.5'],
  ['brpop a 0.5', 'brpop a 0.002'],
  ['BZPOPMIN a 0', 'BZPOPMIN a 0'],
  ['BLMOVE a b LEFT RIGHT 2', 'BLMOVE a b LEFT RIGHT 0.5'],
  ['BLMOVEM a b LEFT RIGHT 2 COUNT 3 BULK', 'BLMOVEM a b LEFT RIGHT 0.5 COUNT 3 BULK'],
  ['BZMOVE a b MIN 2 COUNT 3', 'BZMOVE a b MIN 0.5 COUNT 3'],
  ['BRPOPLPUSH a b 2', 'BRPOPLPUSH a b 0.5'],
  ['BLMPOP 2 1 a LEFT', 'BLMPOP 0.5 1 a LEFT'],
  ['BZMPOP 2 1 a MIN', 'BZMPOP 0.5 1 a MIN'],
  ['WAIT 1 2000', 'WAIT 1 500'],
  ['WAIT 1 100', 'WAIT 1 2'],
  ['WAITAOF 1 0 2000', 'WAITAOF 1 0 500'],
  ['XREAD COUNT 2 BLOCK 5000 STREAMS a $', 'XREAD COUNT 2 BLOCK 3500 STREAMS a $'],
  ['XREADGROUP GROUP g c BLOCK 0 STREAMS a >', 'XREADGROUP GROUP g c BLOCK 0 STREAMS a >'],
  ['XREADGROUP GROUP block 9 BLOCK 5000 STREAMS a >', 'XREADGROUP GROUP block 9 BLOCK 3500 STREAMS a >'],
  [
    'XREADGROUP GROUP streams c COUNT 1 MAXCOUNT 2 MAXSIZE 3 BLOCK 5000 STREAMS a >',
    'XREADGROUP GROUP streams c COUNT 1 MAXCOUNT 2 MAXSIZE 3 BLOCK 3500 STREAMS a >',
  ],
  ['XREADGROUP GROUP g c STREAMS block 5000', undefined],
  ['XREAD STREAMS a 0', undefined],
  ['BLPOP a soon', undefined],
  ['GET a', undefined],
])('%s is resent after 1.5 s as %s', (command, expected) => {
  expect(withRemainingTimeout(command.split(' '), 1500)?.join(' ')).toBe(expected);
});

it('accepts Buffers and numbers as arguments', () => {
  expect(withRemainingTimeout([Buffer.from('BLPOP'), Buffer.from('a'), 5], 2000)).toEqual([
    Buffer.from('BLPOP'),
    Buffer.from('a'),
    '3',
  ]);
});
