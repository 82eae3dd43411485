import { expect, test } from 'vitest';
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
