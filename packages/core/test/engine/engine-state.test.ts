import { expect, test } from 'vitest';
import { isHeld } from '../../src/engine/state.ts';
import { commandsIn, Pipeline, resp, TestDriver } from './support.ts';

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

test("with `failFast`, a stream's first attempt to connect does not wait for a master", () => {
  expect(new TestDriver({ failFast: true }).takeDial('master').dial.failFast).toBe(true);
});

test.each([
  ['SUBSCRIBE a', '*3|$9|subscribe|$1|a|:1', true],
  ['GET a', '$-1', false],
])(
  'after %s with the reply %s, the next connection is for a subscriber: %s',
  (command, reply, isSubscriber) => {
    const pipeline = new Pipeline();
    pipeline.send([command]);
    pipeline.receive(resp(reply));
    pipeline.dispatch({ type: 'move', connection: pipeline.main });
    expect(pipeline.takeDial('master').dial.isSubscriber).toBe(isSubscriber);
  },
);

test('a stream that replaces another one keeps the name that a command has set', () => {
  const first = new Pipeline();
  first.send(['CLIENT SETNAME me']);
  first.receive(resp('+OK'));
  const second = new TestDriver({ previous: first.engine });
  second.open('B');
  const writes = second.take().flatMap((effect) => (effect.type === 'write' ? effect.chunks : []));
  expect(commandsIn(writes)).toEqual(['CLIENT SETNAME me']);
});
