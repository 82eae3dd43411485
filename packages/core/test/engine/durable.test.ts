import { expect, test } from 'vitest';
import { Pipeline, resp } from './support.ts';

const durable = { replicas: 2, timeoutMs: 500 };
const noOp = 'PUBLISH __switchmaster__:wait ';

test.each([
  ['SET a 1, INCR b, GET a', 'SET a 1, INCR b, GET a, WAIT'],
  ['GET a, PING', 'GET a, PING'],
  [
    'SET a 1, MULTI, INCR a, EXEC, MULTI, INCR a, EXEC',
    'SET a 1, MULTI, INCR a, EXEC, MULTI, INCR a, EXEC, WAIT',
  ],
  ['MULTI, INCR a, EXEC', 'MULTI, INCR a, EXEC, WAIT'],
  ['SET a 1, MULTI, INCR a', 'SET a 1, WAIT, MULTI, INCR a'],
  ['MULTI, INCR a, DISCARD', 'MULTI, INCR a, DISCARD'],
  ['SET a 1, CLIENT CACHING YES', 'SET a 1, WAIT, CLIENT CACHING YES'],
  ['SET a 1, QUIT', 'SET a 1, WAIT, QUIT'],
  ['SET a 1, SUBSCRIBE a', 'SET a 1, WAIT, SUBSCRIBE a'],
  ['SET a 1, BLPOP a 0', 'SET a 1, WAIT, BLPOP a 0, WAIT'],
])('%s is sent as %s', (commands, sent) => {
  expect(new Pipeline({ durable }).send(commands.split(', '))).toEqual(
    sent.replaceAll('WAIT', `${noOp}, WAIT 2 500`).split(', '),
  );
});

test.each<[commands: string, received: string, passed: RegExp]>([
  ['SET a 1, GET a', '+OK|$1|1', /^$/],
  ['SET a 1, GET a', '+OK|$1|1|:0|:2', /^\+OK\r\n\$1\r\n1\r\n$/],
  [
    'SET a 1, GET a',
    '+OK|$1|1|:0|:1',
    /^-IN_DOUBT .* 1 of 2 replicas confirmed it within 500 ms\. Check the replicas and the `durable` option\.\r\n\$1\r\n1\r\n$/,
  ],
  ['SET a 1', '+OK|:0|-NOPERM no', /^-IN_DOUBT .* WAIT failed: NOPERM/],
  ['INCR a', '-ERR not an integer|:0|:0', /^-ERR not an integer\r\n$/],
  ['BLPOP a 1', '*2|$1|a|$1|x|:0|:1', /^-IN_DOUBT .* 1 of 2 replicas/],
  ['MULTI, EVAL s 0, EXEC', '+OK|+QUEUED|*1|-ERR refused|:0|:0', /\*1\r\n-ERR refused\r\n$/],
  ['MULTI, EVAL s 0, INCR a, EXEC', '+OK|+QUEUED|+QUEUED|*2|-ERR refused|:1|:0|:0', /QUEUED\r\n-IN_DOUBT /],
  ['BLPOP a 1', '*-1|:0|:0', /^\*-1\r\n$/],
  [
    'BLPOP a 1',
    '*2|$1|a|$1|x|-NOPERM no|:2',
    /^-IN_DOUBT .* PUBLISH to __switchmaster__:wait failed: NOPERM/,
  ],
  ['MULTI, SET a 1', '-NOPERM no|+OK', /^-NOPERM no\r\n-IN_DOUBT /],
  ['CLIENT REPLY OFF', '+PONG', /^-INVALID_OPTION /],
])('%s, answered with %s', (commands, received, passed) => {
  const pipeline = new Pipeline({ durable });
  pipeline.send(commands.split(', '));
  expect(pipeline.receive(resp(received))).toMatch(passed);
});

test("the client's own WAIT after a move covers its earlier writes", () => {
  const pipeline = new Pipeline();
  expect(pipeline.send(['WAIT 1 0'])).toEqual(['WAIT 1 0']);
  pipeline.receive(resp(':1'));
  pipeline.move();
  expect(pipeline.send(['WAIT 1 0', 'WAIT 1 0'])).toEqual([noOp, 'WAIT 1 0', noOp, 'WAIT 1 0']);
  expect(pipeline.receive(resp(':0|:1|-NOPERM no|:1'))).toMatch(/^:1\r\n-IN_DOUBT /);
});

test('if the server refuses that WAIT too, the client gets its error', () => {
  const pipeline = new Pipeline();
  pipeline.move();
  pipeline.send(['WAIT 1 0']);
  expect(pipeline.receive(resp('-BUSY script|-BUSY script'))).toBe(resp('-BUSY script'));
});

test('after a move, WAIT needs no channel permission once the client has written', () => {
  const next = new Pipeline();
  next.move();
  next.send(['PING', 'SET a 1', 'WAIT 1 0']);
  expect(next.receive(resp('+PONG|+OK|-NOPERM no|:1'))).toBe(resp('+PONG|+OK|:1'));
});

test('no offset is queried between CLIENT CACHING and the next command', () => {
  const pipeline = new Pipeline();
  pipeline.isPromotionExpected = true;
  const send = (...commands: string[]): string[] => pipeline.send(commands);
  expect([...send('SET a 1', 'CLIENT CACHING YES'), ...send('GET a', 'SET a 2')]).toEqual([
    ...['INFO replication', 'SET a 1', 'INFO replication', 'CLIENT CACHING YES'],
    ...['GET a', 'SET a 2', 'INFO replication'],
  ]);
});

test('a write after a refused MULTI is durable', () => {
  const pipeline = new Pipeline({ durable });
  pipeline.send(['MULTI', 'BLPOP a 0']);
  pipeline.receive(resp('-NOPERM no'));
  expect(pipeline.send(['SET a 1'])).toEqual(['SET a 1', noOp, 'WAIT 2 500']);
});

test.each([
  [undefined, 1],
  [3, 3],
])("`replicas: 'all'` with %s promotable replicas waits for %i", (promotableReplicas, count) => {
  const pipeline = new Pipeline({ durable: { replicas: 'all', timeoutMs: 5 } });
  pipeline.topology = promotableReplicas === undefined ? {} : { promotableReplicas };
  expect(pipeline.send(['SET a 1'])).toEqual(['SET a 1', noOp, `WAIT ${count} 5`]);
});

test.each([
  [':0', true, /^:0\r\n$/],
  ['-NOPERM no', true, /^-IN_DOUBT .* PUBLISH/],
  ['-NOPERM no', false, /^:0\r\n$/],
])(
  'the first WAIT of a stream that replaces another covers its writes (%s, in doubt: %s)',
  (reply, isInDoubt, passed) => {
    const previous = new Pipeline({ durable });
    if (isInDoubt) previous.send(['SADD a 1']);
    const pipeline = new Pipeline({ durable, previous: previous.engine });
    expect(pipeline.send(['SADD a 1'])).toEqual(['SADD a 1', noOp, 'WAIT 2 500']);
    expect(pipeline.receive(resp(`:0|${reply}|:2`))).toMatch(passed);
    expect(pipeline.send(['SADD a 2']).includes(noOp)).toBe(reply === ':0');
  },
);

test("the client's own WAIT covers a write that its library resends on a new stream", () => {
  const previous = new Pipeline();
  previous.send(['SADD a 1']);
  const pipeline = new Pipeline({ previous: previous.engine });
  expect(pipeline.send(['SADD a 1', 'WAIT 1 0'])).toEqual(['SADD a 1', noOp, 'WAIT 1 0']);
});

test('a write in an earlier batch spares the channel permission too', () => {
  const next = new Pipeline();
  next.move();
  next.send(['SET a 1']);
  next.send(['WAIT 1 0']);
  expect(next.receive(resp('+OK|-NOPERM no|:1'))).toBe(resp('+OK|:1'));
});

test("one PUBLISH is enough for all of the client's later WAIT commands", () => {
  const next = new Pipeline();
  next.move();
  next.send(['WAIT 1 0']);
  next.receive(resp(':0|:1'));
  expect(next.send(['WAIT 1 0'])).toEqual(['WAIT 1 0']);
});

test('a PUBLISH that fails for another reason than permissions is tried again', () => {
  const next = new Pipeline({ durable });
  next.move();
  next.send(['SET a 1']);
  next.receive(resp('+OK|-BUSY script|:2'));
  expect(next.send(['SET a 2'])).toEqual(['SET a 2', noOp, 'WAIT 2 500']);
});
