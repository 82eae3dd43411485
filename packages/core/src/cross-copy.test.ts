import { expect, test } from 'vitest';
import { shared } from './cross-copy.ts';

/** Clients may run briefly after a test file ends. An error in them would abort the whole Jest run. */
test('shared state survives when Jest deletes the properties of global objects', () => {
  const state = shared('test', () => ({ count: 0 }));
  for (const key of Reflect.ownKeys(state)) Reflect.deleteProperty(state, key);
  state.count++;
  expect(shared('test', () => ({ count: 100 }))).toEqual({ count: 1 });
});
