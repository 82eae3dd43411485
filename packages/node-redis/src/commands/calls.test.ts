import { describe, expect, test } from 'vitest';
import type { Batch } from '../internals.ts';
import { CommandCall, PipelineCall, transactionCall, type Args, type SentPipeline } from './calls.ts';

/** Each reply is the text of its command, and so shows what was sent. */
const echo = async (args: Args): Promise<string> => args.join(' ');

test.each([
  ['INCR a', 'in-flight', false, 'INCR a'],
  ['INCR a', 'in-flight', true, undefined],
  ['INCR a', 'never-sent', true, 'INCR a'],
  ['BLPOP a 5', 'in-flight', false, 'BLPOP a 4'],
  ['WAIT 1 0', 'never-sent', false, 0],
  ['WAITAOF 1 1 0', 'in-flight', false, [0, 0]],
] as const)(
  '%s (%s, in a transaction: %s) continues as %j',
  async (line, progress, isInTransaction, reply) => {
    const call = new CommandCall(line.split(' '), echo, isInTransaction, undefined);
    expect(await call.resume(progress, 1000)?.send()).toEqual(reply);
  },
);

test.each([
  ['in-flight', true, undefined],
  ['in-flight', false, 'EXEC'],
  ['never-sent', true, 'EXEC'],
] as const)('a transaction (%s, watched: %s) continues as %s', async (progress, isWatched, reply) => {
  const next = await transactionCall(() => echo(['EXEC']), isWatched).resume(progress, 0);
  expect(await next?.send()).toBe(reply);
});

describe('a pipeline', () => {
  const batchOf = (lines: readonly string[]): Batch => lines.map((line) => ({ args: line.split(' ') }));

  /** Each connection is lost after its number of `replies`. A reply begins with the number of its connection. */
  async function interrupt(
    lines: readonly string[],
    replies: number[],
    needsConnection = false,
  ): Promise<PipelineCall> {
    let connection = 0;
    const send = (commands: Batch): SentPipeline => {
      const count = replies[connection++] ?? Infinity;
      const parts = commands.map(({ args }, at) =>
        at < count ? echo([connection, ...args]) : Promise.reject(new Error('lost')),
      );
      return { replies: Promise.all(parts), parts };
    };
    const call = new PipelineCall(batchOf(lines), send, needsConnection);
    await expect(call.send()).rejects.toThrow('lost');
    return call;
  }

  test.each([
    [['INCR a', 'WAIT 1 0'], 'in-flight', ['1 INCR a', 0]],
    [['INCR a', 'SELECT 1'], 'in-flight', ['1 INCR a', '2 SELECT 1']],
    [['EVAL script 0', 'INCR a'], 'never-sent', ['1 EVAL script 0', '2 INCR a']],
    [['INCR a', 'BLPOP a 5', 'BLPOP b 5'], 'in-flight', ['1 INCR a', '2 BLPOP a 4', '2 BLPOP b 5']],
    [['INCR a', 'SHUTDOWN'], 'never-sent', ['1 INCR a', '2 SHUTDOWN']],
    [['INCR a', 'INCR b', 'SHUTDOWN'], 'in-flight', undefined],
    [['MULTI', 'INCR a'], 'never-sent', undefined],
  ] as const)('%j with one reply, and the rest %s, returns %j', async (lines, progress, replies) => {
    const call = await interrupt(lines, [1]);
    const next = await call.resume(progress, 1000);
    expect(await next?.send()).toEqual(replies);
  });

  test('runs each command once across two lost connections', async () => {
    const first = await interrupt(['INCR a', 'INCR b', 'INCR c'], [1, 1]);
    const second = await first.resume('in-flight', 0);
    await expect(second?.send()).rejects.toThrow('lost');
    const third = await second?.resume('in-flight', 0);
    expect(await third?.send()).toEqual(['1 INCR a', '2 INCR b', '3 INCR c']);
  });

  test.each([
    ['follows MULTI or WATCH', ['INCR a', 'INCR b', 'INCR c'], true],
    ['has changed the database', ['INCR a', 'SELECT 1', 'INCR c'], false],
  ])('is not resent if it %s', async (_, lines, needsConnection) => {
    const call = await interrupt(lines, [2], needsConnection);
    expect(await call.resume('in-flight', 0)).toBeUndefined();
  });

  test('does not continue if it is unknown which of its commands have had a reply', async () => {
    const call = new PipelineCall(
      batchOf(['INCR a']),
      () => ({ replies: echo([]), parts: undefined }),
      false,
    );
    await call.send();
    expect(await call.resume('never-sent', 0)).toBeUndefined();
  });

  test.each([
    [['GET a', 'GET b'], undefined],
    [['GET a', 'incr a'], 'INCR'],
    [['GET a', 'PUBLISH news text'], 'PUBLISH'],
  ])('%j can be in doubt because of %s', async (lines, name) => {
    expect((await interrupt(lines, [0])).sideEffect).toBe(name);
  });

  test.each([
    [0, false],
    [1, true],
  ])('with %i replies has run in part: %s', async (replies, hasRun) => {
    const call = await interrupt(['INCR a', 'INCR b'], [replies]);
    expect(await call.hasReplies()).toBe(hasRun);
  });

  test.each([
    [0, false],
    [1, true],
  ])('with %i replies on its second connection has run in part: %s', async (replies, hasRun) => {
    const first = await interrupt(['INCR a', 'INCR b'], [0, replies]);
    const second = await first.resume('never-sent', 0);
    await expect(second?.send()).rejects.toThrow('lost');
    expect(await second?.hasReplies?.()).toBe(hasRun);
  });
});
