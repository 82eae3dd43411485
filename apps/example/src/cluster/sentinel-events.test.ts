import { expect, test } from 'vitest';
import { parseObservation } from './sentinel-events.ts';

const master = '127.0.0.1:1';

test.each([
  { event: '+sdown master mymaster 127.0.0.1 1', expected: { phase: 'down', node: master } },
  { event: '+odown master mymaster 127.0.0.1 1 #quorum 2/2', expected: { phase: 'down', node: master } },
  { event: '+sdown master mymaster 127.0.0.1 9', expected: undefined },
  { event: '+sdown slave 127.0.0.1:2 127.0.0.1 2 @ mymaster 127.0.0.1 1', expected: undefined },
  {
    event: '+selected-slave slave 127.0.0.1:2 127.0.0.1 2 @ mymaster 127.0.0.1 1',
    expected: { phase: 'elected', node: '127.0.0.1:2' },
  },
  { event: '+selected-slave slave 127.0.0.1:2 127.0.0.1 2 @ mymaster 127.0.0.1 9', expected: undefined },
  {
    event: '+switch-master mymaster 127.0.0.1 1 127.0.0.1 2',
    expected: { phase: 'announced', node: '127.0.0.1:2' },
  },
  {
    event: '+convert-to-slave slave 127.0.0.1:2 127.0.0.1 2 @ mymaster 127.0.0.1 1',
    expected: { phase: 'demoted', node: '127.0.0.1:2' },
  },
  { event: '+new-epoch 3', expected: undefined },
])('$event', ({ event, expected }) => {
  const [channel = '', ...fields] = event.split(' ');
  const message = fields.join(' ');
  const seen = parseObservation({ type: 'sentinel-event', at: 5, sentinel: 's', channel, message }, master);
  expect(seen).toEqual(expected && { at: 5, ...expected });
});
