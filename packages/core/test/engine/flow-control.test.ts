import { expect, test } from 'vitest';
import { enqueue, handle } from '../../src/engine/engine.ts';
import { Pipeline, request, resp, TestDriver } from './support.ts';

const sets = (count: number): string[] => Array<string>(count).fill('SET a 1');

/** Writes once per millisecond, with the given round trips for two seconds each. Returns the longest queue. */
function longestQueue(pipeline: Pipeline, roundTripsMs: readonly number[]): number {
  const replies: { readonly at: number; readonly text: string }[] = [];
  let longest = 0;
  for (const roundTripMs of roundTripsMs.flatMap((ms) => Array<number>(2000).fill(ms))) {
    const at = Math.max(pipeline.now + roundTripMs, replies.at(-1)?.at ?? 0);
    for (const line of pipeline.send(sets(1)))
      replies.push({ at, text: resp(line === 'SET a 1' ? '+OK' : '$0|') });
    longest = Math.max(longest, pipeline.engine.requests.held.commands);
    pipeline.pass(1);
    while ((replies[0]?.at ?? Infinity) <= pipeline.now) pipeline.receive(replies.shift()?.text ?? '');
  }
  return longest;
}

test('no command is queued when the round trip steps between 0, 25 and 100 ms', () => {
  expect(longestQueue(new Pipeline(), [0, 100, 100, 25, 0, 100])).toBe(0);
});

test.each([
  [false, 5000],
  [true, 1000],
])('with a promotion expected (%s), %i of 5,000 commands are sent without a reply', (isExpected, count) => {
  const pipeline = new Pipeline();
  pipeline.isPromotionExpected = isExpected;
  expect(pipeline.send(sets(5000)).filter((line) => line === 'SET a 1')).toHaveLength(count);
});

test.each([
  ['close', 16],
  ['reject', 64],
] as const)('with `inFlight: %j`, %i MiB may be in flight', (inFlight, mebibytes) => {
  const pipeline = new Pipeline({ inFlight });
  const { source } = request(`SET a ${'x'.repeat(1024 * 1024)}`);
  for (let count = 0; count < 70; count++) pipeline.write(source);
  expect(pipeline.engine.sent).toBe(mebibytes);
});

test('a large batch is sent between queries for the offset', () => {
  expect([199, 200].map((count) => new Pipeline().send(sets(count)).length)).toEqual([199, 202]);
});

test.each<[line: string, count: number, queries: number]>([
  ['SET a 1', 1000, 6],
  ['EVAL return 0', 999, 6],
  ['EVAL return 0', 1000, 1001],
])('a pipeline of %s, %i times, has %i queries for the offset', (line, count, queries) => {
  const sent = new Pipeline().send(Array.from({ length: count }, () => line));
  expect(sent.filter((one) => one.startsWith('INFO'))).toHaveLength(queries);
});

test('a command that loses its connection again and again is rejected in the end', () => {
  const pipeline = new Pipeline({ reconnect: true, inFlight: 'resend' });
  pipeline.send(['INCR a']);
  const replies = Array.from({ length: 17 }, () => {
    pipeline.dispatch({ type: 'closed', connection: pipeline.main, error: undefined, isOrderly: false });
    pipeline.open('A');
    return pipeline.receive('');
  });
  expect(replies.findIndex((reply) => reply.startsWith('-IN_DOUBT'))).toBe(16);
});

test('a client that writes as soon as it is connected does not bypass a hold', () => {
  const driver = new TestDriver({ database: 1 });
  driver.open('A');
  const connection = driver.connection('A');
  driver.dispatch({ type: 'hold', connection });
  const { engine, now } = driver;
  const effects = handle(engine, { type: 'data', connection, bytes: Buffer.from(resp('+OK')) }, now);
  enqueue(engine, [request('SET a 1').source], false, now);
  expect([...effects, ...handle(engine, { type: 'flush' }, now)].map(({ type }) => type)).toEqual(['ready']);
});
