/* oxlint-disable typescript/no-deprecated -- Tests a deprecated export. */
import { expect, test } from 'vitest';
import { encodePipeline } from '../wire/resp/encoder.ts';
import { endsInBlockingCommand, waitsByIntent } from './commands.ts';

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
  expect(waitsByIntent(encodePipeline([args]))).toBe(isBlocking);
  expect(endsInBlockingCommand(encodePipeline([['SET', 'key', 'value'], args]))).toBe(isBlocking);
});
