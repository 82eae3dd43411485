import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { commandsIn, Pipeline, resp } from './support.ts';

test('plain commands and their replies are only counted', () => {
  const pipeline = new Pipeline();
  const { engine, main } = pipeline;
  const progress = (): number[] => [engine.answered, main.reader.answered, main.shortPath.runs.length];
  pipeline.send(['SET a 1', 'GET a']);
  pipeline.send(['GET b', 'GET c']);
  expect(pipeline.receive(resp('+OK'))).toBe(resp('+OK'));
  expect(progress()).toEqual([1, 1, 2]);
  expect(pipeline.receive(resp('$1|1|$-1'))).toBe(resp('$1|1|$-1'));
  expect(progress()).toEqual([3, 3, 1]);
});

const digest = createHash('sha1').update('return').digest('hex');

test.each([
  ['MULTI, INCR a, EXEC, GET a', true],
  [`EVALSHA ${digest} 0`, true],
  [`EVALSHA ${'0'.repeat(40)} 0`, false],
  ['MULTI, INCR a', false],
  ['MULTI, SELECT 1, EXEC', false],
  ['EXEC', false],
])('%s takes the short path: %s', (lines, isShort) => {
  const pipeline = new Pipeline();
  pipeline.send(['EVAL return 0']);
  pipeline.receive(resp(':1'));
  pipeline.send(lines.split(', '));
  expect(pipeline.main.shortPath.runs.length > 0).toBe(isShort);
});

test('a transaction whose WATCH was lost does not take the short path', () => {
  const pipeline = new Pipeline();
  pipeline.send(['WATCH a']);
  pipeline.receive(resp('+OK'));
  pipeline.move();
  expect(pipeline.send(['MULTI', 'EXEC'])).toEqual(['MULTI', 'GET', 'EXEC']);
});

test('a script that the new master lacks does not take the short path', () => {
  const pipeline = new Pipeline();
  pipeline.send(['EVAL return 0']);
  pipeline.receive(resp(':1'));
  pipeline.move();
  expect(pipeline.send([`EVALSHA ${digest} 0`])).toEqual(['eval return 0']);
});

test('a transaction of which the client has the first replies is restored', () => {
  const pipeline = new Pipeline({ reconnect: true, inFlight: 'resend' });
  pipeline.send(['MULTI', 'INCR a', 'EXEC', 'MULTI', 'INCR b', 'INCR c', 'EXEC']);
  pipeline.receive(resp('+OK|+QUEUED|*1|:1|+OK|+QUEUED'));
  pipeline.dispatch({ type: 'closed', connection: pipeline.main, error: undefined, isOrderly: false });
  pipeline.open('B');
  for (const reply of ['+OK', '+QUEUED']) pipeline.read(pipeline.connection('B'), resp(reply));
  const sent = pipeline.take().flatMap((effect) => (effect.type === 'write' ? effect.chunks : []));
  expect(commandsIn(sent)).toEqual(['MULTI', 'INCR b', 'INCR c', 'EXEC']);
});

test.each([
  ['the short path', 'c\r\n:1\r\n'],
  ['an error', 'c\r\n-ERR no\r\n'],
])('a reply that is split between chunks is completed by %s', (_, rest) => {
  const pipeline = new Pipeline();
  pipeline.send(['GET a', 'GET b', 'INCR c']);
  expect(pipeline.receive('$-1\r\n$3\r\nab')).toBe('$-1\r\n');
  expect(pipeline.main.shortPath.runs.length).toBe(1);
  expect([pipeline.receive(rest), pipeline.engine.answered]).toEqual([`$3\r\nab${rest}`, 3]);
});

test('replies stay on the short path wherever the second one is split', () => {
  const [first, second] = [resp(':1'), resp('*2|$2|--|:-1')];
  for (let at = 1; at < second.length; at++) {
    const pipeline = new Pipeline();
    pipeline.send(['GET a', 'GET b', 'GET c']);
    const passed = [pipeline.receive(first + second.slice(0, at)), pipeline.receive(second.slice(at))];
    expect([...passed, pipeline.main.shortPath.runs.length]).toEqual([first, second, 1]);
  }
});

test('a large reply that is split between chunks arrives whole', () => {
  const pipeline = new Pipeline();
  const reply = resp(`$80000|${'x'.repeat(80_000)}`);
  pipeline.send(['GET a', 'GET b']);
  pipeline.receive(resp(':1') + reply.slice(0, 20_000));
  expect(pipeline.receive(reply.slice(20_000))).toBe(reply);
});

test('an offset that is split between chunks is recorded and hidden', () => {
  const pipeline = new Pipeline();
  const info = (offset: number): string =>
    resp(`$53|role:master|master_replid:A|master_repl_offset:${offset}|`);
  pipeline.send(Array.from({ length: 201 }, () => 'INCR a'));
  pipeline.receive(info(10) + resp(':1').repeat(200) + info(20).slice(0, -5));
  expect(pipeline.receive(info(20).slice(-5))).toBe('');
  pipeline.dispatch({ type: 'hold', connection: pipeline.main });
  expect(pipeline.main.reader.inFlight.peek()?.offsets?.before).toEqual({ id: 'A', offset: 20 });
});

test('the offsets of a large batch are recorded and hidden, and none is queried inside a transaction', () => {
  const pipeline = new Pipeline();
  const lines = [...Array.from({ length: 199 }, () => 'INCR a'), 'MULTI', 'INCR a', 'EXEC', 'INCR b'];
  const info = (offset: number): string =>
    resp(`$53|role:master|master_replid:A|master_repl_offset:${offset}|`);
  expect(pipeline.send(lines).slice(-4)).toEqual(['EXEC', 'INFO replication', 'INCR b', 'INFO replication']);
  const replies = resp(`${':1|'.repeat(199)}+OK|+QUEUED|*1|:1`);
  expect(pipeline.receive(info(10) + replies + info(20))).toBe(replies);
  pipeline.dispatch({ type: 'hold', connection: pipeline.main });
  expect(pipeline.main.reader.inFlight.peek()?.offsets?.before).toEqual({ id: 'A', offset: 20 });
});

test('a strict stream keeps at most about 16 MiB in flight', () => {
  const pipeline = new Pipeline({ inFlight: 'close' });
  const sent = Array.from({ length: 40 }, () => pipeline.send([`SET a ${'x'.repeat(512 * 1024)}`]));
  expect(sent.flat()).toHaveLength(32);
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
