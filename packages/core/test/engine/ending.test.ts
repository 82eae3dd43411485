import { expect, test } from 'vitest';
import { cancelBlockedAt, mayWaitAfterEnd } from '../../src/engine/ending.ts';
import { RequestQueue } from '../../src/engine/sending/request-queue.ts';
import { exchangeOf, request } from './support.ts';

test.each([
  [[], false],
  [['SET a 1', 'WAIT 1 0', 'XREAD STREAMS s 0'], true],
  [['SET a 1', 'BLPOP jobs 1'], false],
])('after end(), %j may wait for a server: %s', (lines, mayWait) => {
  const queue = new RequestQueue();
  for (const line of lines) queue.append(request(line).source);
  expect(mayWaitAfterEnd(queue)).toBe(mayWait);
});

test.each([
  ['BLPOP jobs 5', false, -Infinity],
  ['BLPOP jobs 5', true, 45],
  ['WAIT 1 0', false, -Infinity],
  ['WAIT 1 2000', false, Infinity],
])('%s, durable: %s, is cancelled at %d', (line, isDurable, at) => {
  const durable = isDurable ? ({ confirmation: { status: 'pending' } } as const) : undefined;
  expect(cancelBlockedAt({ ...exchangeOf(line), durable }, 10)).toBe(at);
});
