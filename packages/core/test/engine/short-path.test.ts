import { expect, test } from 'vitest';
import { Pipeline, resp } from './support.ts';

test('plain commands and their replies are only counted', () => {
  const pipeline = new Pipeline();
  const { engine, main } = pipeline;
  const progress = (): number[] => [engine.answered, main.reader.answered, main.plain.length];
  pipeline.send(['SET a 1', 'GET a']);
  pipeline.send(['GET b', 'GET c']);
  expect(pipeline.receive(resp('+OK'))).toBe(resp('+OK'));
  expect(progress()).toEqual([1, 1, 2]);
  expect(pipeline.receive(resp('$1|1|$-1'))).toBe(resp('$1|1|$-1'));
  expect(progress()).toEqual([3, 3, 1]);
});

test("a split reply on one stream does not affect the count of another's", () => {
  const [first, second] = [new Pipeline(), new Pipeline()];
  first.send(['GET a']);
  first.receive('$2\r\n');
  second.send(['GET a', 'GET b']);
  second.receive(resp('$1|x'));
  expect(second.engine.answered).toBe(1);
});

test('a message that answers no command is not counted', () => {
  const pipeline = new Pipeline();
  pipeline.send(['GET a', 'GET b']);
  pipeline.receive(resp('$-1'));
  pipeline.receive(resp('$-1|+unexpected'));
  expect(pipeline.engine.answered).toBe(2);
});

test.each([
  ['SET a 1', /^:1\r\n$/],
  ['GET a', /^-IN_DOUBT /],
])('after a move and %s, WAIT without the channel permission returns %s', (command, reply) => {
  const pipeline = new Pipeline();
  pipeline.move();
  pipeline.send([command]);
  pipeline.receive(resp('+OK'));
  pipeline.send(['WAIT 1 0']);
  expect(pipeline.receive(resp('-NOPERM no|:1'))).toMatch(reply);
});
