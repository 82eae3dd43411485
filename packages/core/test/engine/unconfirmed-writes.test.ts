import { expect, test } from 'vitest';
import { UnconfirmedWrites } from '../../src/engine/session/unconfirmed-writes.ts';
import { Pipeline, request, resp } from './support.ts';

const list = (lines: string): string[] => lines.split(', ').filter(Boolean);

/** Runs `before`, and loses its writes in a failover while `pending` is queued. Returns what the new master gets. */
function lose(pipeline: Pipeline, before: string, pending: string): string[] {
  for (const line of list(before)) {
    pipeline.send([line]);
    pipeline.receive(resp(':1'));
  }
  pipeline.dispatch({ type: 'hold', connection: pipeline.main });
  pipeline.send(list(pending));
  pipeline.countMove({ isLossy: true });
  return pipeline.move();
}

test.each<[before: string, pending: string, later: string, sent: string]>([
  ['SET a 1', 'WAIT 1 0, WAITAOF 1 0 0', 'WAIT 1 0', 'PING, PING, WAIT 1 0'],
  ['SET a 1', 'SET b 1, WAIT 1 0', '', 'SET b 1, PING'],
  ['GET a', 'SET a 1, WAIT 1 0', '', 'SET a 1, WAIT 1 0'],
  ['SET a 1, WAIT 1 0', 'WAIT 1 0', '', 'WAIT 1 0'],
  ['SET a 1, WAIT 2 9', 'WAIT 2 9', '', 'PING'],
  ['SET a 1', 'MULTI, WAIT 1 0, EXEC, WAIT 1 0', '', 'MULTI, WAIT 1 0, EXEC, PING'],
  ['SET a 1', '', 'GET a, WAIT 1 0, WAIT 1 0', 'GET a, PING, WAIT 1 0'],
  ['SET a 1', '', 'SET a 2, WAIT 1 0', 'SET a 2, WAIT 1 0'],
])(
  'after %s and a loss with [%s] pending, and then [%s], the server gets %s',
  (before, pending, later, sent) => {
    const pipeline = new Pipeline();
    const lines = [...lose(pipeline, before, pending), ...pipeline.send(list(later))];
    expect(lines.filter((line) => !line.startsWith('PUBLISH'))).toEqual(list(sent));
  },
);

test('a WAIT or WAITAOF that must fail reports no replicas', () => {
  const pipeline = new Pipeline();
  lose(pipeline, 'SET a 1', 'WAIT 1 0, WAITAOF 1 0 0');
  expect(pipeline.receive(resp('+PONG|+PONG'))).toBe(resp(':0|*2|:0|:0'));
});

test('a stream that replaces another one knows its unconfirmed writes', () => {
  const previous = new Pipeline();
  previous.send(['SET a 1']);
  previous.receive(resp('+OK'));
  expect(new Pipeline({ previous: previous.engine }).send(['WAIT 1 0'])).toEqual(['PING']);
});

test.each([
  ['WAIT 10 0', ':10', true],
  ['WAITAOF 1 0 0', '*2|:1|:0', false],
  ['WAITAOF 1 1 0', '*2|:1|:1', true],
  ['WAITAOF 1 1 9', '*2|:1|:0', false],
])('%s, answered with %s, confirms the earlier writes: %s', (wait, reply, isConfirmed) => {
  const writes = new UnconfirmedWrites();
  writes.acknowledged(0);
  writes.waited(request(wait), Buffer.from(resp(reply)));
  writes.lost();
  expect(writes.mustFail(request('WAIT 1 0'))).toBe(!isConfirmed);
});

test.each([
  ['SET a 1', true],
  ['GET a', false],
])('a WAIT that is queued behind %s, which is answered without a resend, fails: %s', (line, fails) => {
  const retry = { attempts: 0, refusals: undefined, absentOn: undefined, reply: Buffer.from(resp('+OK')) };
  const writes = new UnconfirmedWrites();
  const wait = request('WAIT 1 0');
  writes.lost([{ ...request(line), retry }, wait]);
  expect(writes.mustFail(wait)).toBe(fails);
});

test.each([
  ['SET a 1', false],
  ['EXEC', true],
])('%s, lost while its reply was queued, fails a later WAIT but no earlier one', (line, isInTransaction) => {
  const retry = { attempts: 0, refusals: undefined, absentOn: undefined, reply: Buffer.from(resp('+OK')) };
  const writes = new UnconfirmedWrites();
  const [earlier, write] = [request('WAIT 1 0'), { ...request(line), retry }];
  writes.lost([earlier, write]);
  expect(writes.mustFail(earlier)).toBe(false);
  expect([writes.hasLost([earlier]), writes.hasLost([write])]).toEqual([false, true]);
  writes.sent(write, isInTransaction);
  expect(writes.mustFail(request('WAIT 1 0'))).toBe(true);
});

test.each<[commands: string, replies: string, sent: string]>([
  ['SELECT 1, SET a 1', '+OK|+OK', 'PING'],
  ['SELECT 1, SET a 1', '+OK|-OOM no', 'WAIT 1 0'],
  ['SELECT 1, GET a', '+OK|$-1', 'WAIT 1 0'],
  ['SELECT 1, SET a 1, DBSIZE', '+OK|+OK|:1', 'PING'],
])(
  'outside the short path, after %s with the replies %s and a loss, WAIT is sent as %s',
  (commands, replies, sent) => {
    const pipeline = new Pipeline();
    pipeline.send(list(commands));
    pipeline.receive(resp(replies));
    expect(lose(pipeline, '', 'WAIT 1 0').at(-1)).toBe(sent);
  },
);

test('a WAIT inside a transaction does not use up the report of a loss', () => {
  const pipeline = new Pipeline();
  lose(pipeline, 'SET a 1', '');
  expect(pipeline.send(list('MULTI, WAIT 1 0, EXEC, WAIT 1 0')).at(-1)).toBe('PING');
});
