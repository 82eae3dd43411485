import { expect, test, vi } from 'vitest';
import { heldBackBytes } from '../../src/engine/connection.ts';
import { Pipeline, resp, type TestOptions } from './support.ts';

const size = 1024 * 1024;
const value = resp(`$${size}|${'x'.repeat(size)}`);
const reads = Array.from({ length: 10 }, () => 'GET a');

/** Returns how many values the client gets now, and after each further poll, until it has them all. */
function parts(pipeline: Pipeline): number[] {
  const counts: number[] = [];
  for (let poll = 0; poll < 5; poll++) {
    const chunks = pipeline.receive('');
    if (chunks.length >= size) counts.push(Math.floor(chunks.length / size));
    // Only a poll releases the next part.
    expect(pipeline.receive('')).toBe('');
    pipeline.pass(1);
  }
  return counts;
}

/** Late reads, whose replies a hold has delayed. The hold has just ended, and the first part has been passed on. */
function afterRelease(options: TestOptions = {}): Pipeline {
  const pipeline = new Pipeline(options);
  pipeline.stall(200);
  pipeline.send(reads);
  pipeline.safeUntil = pipeline.now - 1;
  pipeline.dispatch({ type: 'hold', connection: pipeline.main });
  pipeline.poll();
  expect(pipeline.receive(value.repeat(reads.length))).toBe('');
  pipeline.safeUntil = Infinity;
  pipeline.dispatch({ type: 'release', connection: pipeline.main });
  return pipeline;
}

function reset(pipeline: Pipeline): void {
  pipeline.dispatch({ type: 'closed', connection: pipeline.main, error: undefined, isOrderly: false });
}

function move(pipeline: Pipeline): void {
  pipeline.countMove();
  pipeline.dispatch({ type: 'move', connection: pipeline.main });
}

test.each<[string, (pipeline: Pipeline) => void, TestOptions, string]>([
  ['nothing', () => {}, {}, 'ready'],
  ['the end of the input', (pipeline) => pipeline.dispatch({ type: 'end' }), {}, 'closed'],
  ['a reset', reset, {}, 'closed'],
  ['a move', move, {}, 'connecting'],
  ["a move of the proxy's stream", move, { inFlight: 'close' }, 'connecting'],
])('held replies are passed on in parts if %s comes in between', (_, happen, options, state) => {
  const pipeline = afterRelease(options);
  happen(pipeline);
  expect(parts(pipeline)).toEqual([4, 4, 2]);
  expect(pipeline.engine).toMatchObject({ state: { kind: state }, answered: 10, requests: { bytes: 0 } });
});

test.each([
  ['a reset', reset],
  ['a move', move],
])('replies behind a durable write are passed on in parts if %s ends its wait', (_, happen) => {
  const pipeline = new Pipeline({ durable: { replicas: 1, timeoutMs: 500 } });
  pipeline.send(['SET b 1', ...reads]);
  expect(pipeline.receive(resp('+OK') + value.repeat(reads.length) + resp(':0'))).toBe('');
  happen(pipeline);
  if (happen === move) pipeline.read(pipeline.main, resp(':0|-NOPERM'));
  expect(parts(pipeline)).toEqual([4, 4, 2]);
});

test('a backlog behind a write in doubt is resent', () => {
  const pipeline = new Pipeline();
  pipeline.stall(200);
  pipeline.send(['INCR b', ...reads]);
  move(pipeline);
  pipeline.poll();
  expect(pipeline.receive(resp('-NOPERM|:1') + value.repeat(reads.length) + resp('-NOPERM'))).toBe('');
  pipeline.pass(2000);
  expect(pipeline.receive('')).toMatch(/^-IN_DOUBT [^\n]*\n$/);
  expect([...pipeline.engine.requests]).toHaveLength(10);
});

test.each([
  ['with the first part', 0],
  ['while a part waits', 6],
])('writes that were confirmed %s keep their replies in a later failover', (_, earlier) => {
  const pipeline = new Pipeline({ durable: { replicas: 1, timeoutMs: 500 } });
  const pops = reads.map(() => 'LPOP a');
  if (earlier > 0) {
    pipeline.send(pops.slice(0, earlier));
    pipeline.stall(1);
    pipeline.receive(value.repeat(earlier) + resp(':0|:1'));
  }
  pipeline.send([...pops.slice(0, 5), 'LPOP string', ...pops.slice(5)]);
  let received = '';
  // The check of one reply covers all that were read at the same time.
  for (const replies of [value.repeat(5), resp('-WRONGTYPE'), value.repeat(5), resp(':0|:1')]) {
    pipeline.stall(1);
    received += pipeline.receive(replies);
  }
  move(pipeline);
  pipeline.poll();
  for (let poll = 0; poll < 5; poll++) {
    pipeline.pass(1000);
    received += pipeline.receive('');
  }
  expect(received.replaceAll(value, 'value ')).toMatch(/^(?:value ){5,7}-WRONGTYPE\r\n(?:value ){5}$/);
});

test.each<[string, (pipeline: Pipeline) => void]>([
  ['the engine', move],
  ['the old master', reset],
])('a reply is resent if %s closes its connection in the middle, behind a backlog', (_, close) => {
  const pipeline = new Pipeline({ inFlight: 'close', reconnect: true });
  pipeline.send(['INCR b', ...reads]);
  // A reset is followed by a wait for the promotion.
  pipeline.safeUntil = pipeline.now + 100;
  pipeline.dispatch({ type: 'hold', connection: pipeline.main });
  pipeline.read(pipeline.main, resp(':1') + value.repeat(reads.length).slice(0, -10));
  close(pipeline);
  // The connection's time for its last replies ends within one iteration of the event loop.
  pipeline.now += 1000;
  if (close === move) pipeline.dispatch({ type: 'timer' });
  for (let poll = 0; poll < 5; poll++) {
    pipeline.pass(1);
    pipeline.receive('');
  }
  if (close === reset) move(pipeline);
  expect(pipeline.engine).toMatchObject({ state: { kind: 'connecting' }, isInsideMessage: false });
  expect([...pipeline.engine.requests]).toHaveLength(1);
});

test('the timeout after end() does not run while a backlog is passed on', () => {
  const pipeline = afterRelease({ partBytes: size });
  move(pipeline);
  pipeline.send(['INCR last']);
  pipeline.dispatch({ type: 'end' });
  while (pipeline.engine.state.kind === 'verifying') {
    pipeline.now += 200;
    pipeline.receive('');
  }
  pipeline.open('B');
  expect(pipeline.engine.answered).toBe(10);
  expect(pipeline.send([])).toEqual(['INCR last']);
});

test('the size of the held replies is known without reading each of them', () => {
  const pipeline = new Pipeline({ durable: { replicas: 1, timeoutMs: 500 }, partBytes: 10 });
  const { main } = pipeline;
  pipeline.send(['INCR a', 'INCR a', 'INCR a', 'GET a']);
  pipeline.receive(resp(':100|:101|:102|$5|ab').slice(0, -2));
  const lengths = main.reader.messages.toArray().map((reply) => vi.spyOn(reply, 'length', 'get'));
  expect(heldBackBytes(main)).toBe(24);
  expect(lengths.filter(({ mock }) => mock.calls.length > 0).length).toBeLessThanOrEqual(1);
  expect(pipeline.receive(resp('cde|:0|:1'))).toBe(resp(':100|:101'));
  expect(heldBackBytes(main)).toBe(17);
  pipeline.pass(1);
  pipeline.receive('');
  expect(heldBackBytes(main)).toBe(0);
});

test('a message behind the held replies of a transaction survives a move', () => {
  const pipeline = new Pipeline({ durable: { replicas: 1, timeoutMs: 500 } });
  const message = resp('>3|$7|message|$1|c|$1|x');
  pipeline.send(['HELLO 3', 'SUBSCRIBE c']);
  pipeline.receive(resp('%0|>3|$9|subscribe|$1|c|:1'));
  pipeline.send(['INCR a', 'MULTI', 'INCR a', 'EXEC']);
  expect(pipeline.receive(resp(':1|+OK|+QUEUED|*1|:2') + message)).toBe('');
  move(pipeline);
  pipeline.pass(3000);
  expect(pipeline.receive('')).toContain(message);
});
