import { expect, test } from 'vitest';
import { encodePipeline } from '../wire/resp/encoder.ts';
import { endsInWait, waitsByIntent } from './waits.ts';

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
  expect(waitsByIntent(encodePipeline([args]))).toBe(waits);
  expect(endsInWait(encodePipeline([['SET', 'key', 'value'], args]))).toBe(waits);
});
