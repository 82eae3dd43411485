import { expect, test, it } from 'vitest';
import { encodePipeline } from '../wire/resp/encoder.ts';
import { endsInWait, isBlockingCommand, withRemainingTimeout } from './commands.ts';

const commands: readonly (readonly [command: string, waits: boolean])[] = [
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

test.each(commands)('%s', (command, waits) => {
  const args = command.split(' ');
  expect(isBlockingCommand(encodePipeline([args]))).toBe(waits);
  expect(endsInWait(encodePipeline([['SET', 'key', 'value'], args]))).toBe(waits);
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
])('%s, after 1.5 s: %s', (command, rest) => {
  expect(withRemainingTimeout(command.split(' '), 1500)?.join(' ')).toBe(rest);
});

it('reads bytes and numbers', () => {
  expect(withRemainingTimeout([Buffer.from('BLPOP'), Buffer.from('a'), 5], 2000)).toEqual([
    Buffer.from('BLPOP'),
    Buffer.from('a'),
    '3',
  ]);
});
