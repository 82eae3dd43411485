import { expect, test, it } from 'vitest';
import { encodePipeline } from '../wire/resp/encoder.ts';
import { endsInBlockingCommand, isBlockingCommand, withRemainingTimeout } from './commands.ts';

const commands: readonly (readonly [command: string, isBlocking: boolean])[] = [
  ['WAIT 1 500', true],
  ['wait 1 500', true],
  ['BLPOP list 0', true],
  ['XREADGROUP GROUP g c COUNT 10 BLOCK 5000 STREAMS s >', true],
  ['XREAD BLOCK 0 STREAMS s $', true],
  ['BRPOPLPUSH from to 0', true],
  ['BLPOP a b c d e f g h i 0', true],
  ['SET WAIT 1', false],
  ['WAITING 1', false],
  ['PING', false],
];

test.each(commands)('detects whether %s blocks', (command, isBlocking) => {
  const args = command.split(' ');
  expect(isBlockingCommand(encodePipeline([args]))).toBe(isBlocking);
  expect(endsInBlockingCommand(encodePipeline([['SET', 'key', 'value'], args]))).toBe(isBlocking);
});

it.each([
  ['BLPOP a b 5', 'BLPOP a b 3.5'],
  ['brpop a 0.5', 'brpop a 0.001'],
  ['BZPOPMIN a 0', 'BZPOPMIN a 0'],
  ['BLMOVE a b LEFT RIGHT 2', 'BLMOVE a b LEFT RIGHT 0.5'],
  ['BRPOPLPUSH a b 2', 'BRPOPLPUSH a b 0.5'],
  ['BLMPOP 2 1 a LEFT', 'BLMPOP 0.5 1 a LEFT'],
  ['BZMPOP 2 1 a MIN', 'BZMPOP 0.5 1 a MIN'],
  ['WAIT 1 2000', 'WAIT 1 500'],
  ['WAIT 1 100', 'WAIT 1 1'],
  ['WAITAOF 1 0 2000', 'WAITAOF 1 0 500'],
  ['XREAD COUNT 2 BLOCK 5000 STREAMS a $', 'XREAD COUNT 2 BLOCK 3500 STREAMS a $'],
  ['XREADGROUP GROUP g c BLOCK 0 STREAMS a >', 'XREADGROUP GROUP g c BLOCK 0 STREAMS a >'],
  ['XREADGROUP GROUP block 9 BLOCK 5000 STREAMS a >', 'XREADGROUP GROUP block 9 BLOCK 3500 STREAMS a >'],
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
