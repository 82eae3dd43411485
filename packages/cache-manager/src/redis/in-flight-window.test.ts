import { expect, it } from 'vitest';
import { InFlightWindow } from './in-flight-window.ts';

const mebi = 1024 * 1024;
const short = Array.from({ length: 12 }, () => 'value');

it.each<[string, readonly unknown[], number]>([
  ['starts small', [], 8],
  ['grows by one per reply', ['value', null, 1, 'OK'], 12],
  ['grows by the size of a batch', [Array.from({ length: 8 }, () => 'value')], 16],
  ['stops growing at the maximum', Array.from({ length: 100 }, () => short), 1000],
  ['shrinks for large values', [...short, 'x'.repeat(mebi)], 4],
  ['shrinks to one for very large values', [Buffer.alloc(5 * mebi)], 1],
  ['grows again after a large value', ['x'.repeat(5 * mebi), 'value', 'value'], 3],
])('%s', (_, replies, expected) => {
  const window = new InFlightWindow();
  for (const reply of replies) window.recordReply(Array.isArray(reply) ? reply.length : 1, reply);
  expect(window.values).toBe(expected);
});
