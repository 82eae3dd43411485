import { expect, test } from 'vitest';
import { isHeld } from '../../src/engine/state.ts';
import { Pipeline, TestDriver } from './support.ts';

test('a stream is held in a hold, but not while replicas answer for a crashed master', () => {
  const pipeline = new Pipeline({ readReplicas: true });
  const { engine, main: connection } = pipeline;
  expect(isHeld(engine)).toBe(false);
  pipeline.dispatch({ type: 'hold', connection });
  expect(isHeld(engine)).toBe(true);
  pipeline.dispatch({ type: 'closed', connection, error: undefined, isOrderly: false });
  expect([engine.state.kind, isHeld(engine)]).toEqual(['connecting', false]);
});

test('WAIT covers a write in doubt even if a stream in between never connected', () => {
  const first = new Pipeline();
  first.send(['SADD a 1']);
  const second = new TestDriver({ previous: first.engine });
  expect(new Pipeline({ previous: second.engine }).send(['WAIT 1 0'])).toEqual([
    'PUBLISH __switchmaster__:wait ',
    'WAIT 1 0',
  ]);
});

test.each([
  [true, 'keep'],
  [false, 'reset'],
])('with `shareCredentials: %s`, the login of a new connection is %s', (shareCredentials, login) => {
  expect(new TestDriver({ shareCredentials }).takeDial('master').dial.login).toBe(login);
});
