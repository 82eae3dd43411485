import { expect, test } from 'vitest';
import { shared } from './cross-copy.ts';

/** Clients may go on for a moment after a file of tests. Writing to what is left would end the whole run. */
test('shared state outlives Jest, which deletes what global objects have after each file of tests', () => {
  const state = shared('test', () => ({ count: 0 }));
  for (const key of Reflect.ownKeys(state)) Reflect.deleteProperty(state, key);
  state.count++;
  expect(shared('test', () => ({ count: 100 }))).toEqual({ count: 1 });
});
