import { describe, expect, test } from 'vitest';
import { Pipeline, resp } from './support.ts';

const message = '*3|$7|message|$1|a|$2|hi';
const confirmation = '*3|$9|subscribe|$1|a|:1';
const invalidation = '>2|$10|invalidate|*1|$1|k';

describe.each([Infinity, 1, 7])('in chunks of %d bytes', (chunkSize) => {
  test.each<[title: string, commands: string[], received: string]>([
    ['plain replies', ['GET a', 'LRANGE b 0 -1'], '$-1|*2|$1|x|$0|'],
    [
      'replies to stateful commands',
      ['SELECT 1', 'GET a', 'EVAL return 0', 'GET a'],
      '+OK|$3|abc|*2|$5|hello|:1|$3|abc',
    ],
    ['an array that looks like a message', ['LRANGE a 0 -1'], message],
    [
      'messages among confirmations',
      ['SUBSCRIBE a', 'PING'],
      `${confirmation}|${message}|*2|$4|pong|$0||${message}`,
    ],
    [
      'one confirmation per channel',
      ['SUBSCRIBE a b', 'UNSUBSCRIBE'],
      `${confirmation}|${confirmation}${'|*3|$11|unsubscribe|$1|a|:0'.repeat(2)}`,
    ],
    ['pushes among replies', ['HELLO 3', 'GET a'], `%0|${invalidation}|$1|x|${invalidation}`],
    [
      'a RESP3 array that looks like a message',
      ['HELLO 3', 'SUBSCRIBE a', 'LRANGE a 0 -1'],
      `%0|>3|$9|subscribe|$1|a|:1|${message}`,
    ],
    ['the lines of MONITOR', ['MONITOR', 'PING'], '+OK|+1.5 [0 127.0.0.1:1] "ROLE"|+PONG'],
    ['one error for several channels', ['SUBSCRIBE a b', 'PING'], '-NOPERM no|+PONG'],
    ['a long error', ['AUTH x'], `-WRONGPASS ${'no '.repeat(50)}`],
  ])('passes on %s, and matches each reply to its command', (_, commands, received) => {
    const pipeline = new Pipeline();
    pipeline.send(commands);
    expect(pipeline.receive(resp(received).slice(0, -1), chunkSize) + pipeline.receive('\n')).toBe(
      resp(received),
    );
    expect([pipeline.main.reader.answered, pipeline.main.reader.inFlight.length]).toEqual([
      commands.length,
      0,
    ]);
  });

  test("hides the replies to the engine's own commands", () => {
    const pipeline = new Pipeline();
    pipeline.isPromotionExpected = true;
    expect(pipeline.send(['SET a 1'])).toEqual(['INFO replication', 'SET a 1', 'INFO replication']);
    expect(pipeline.receive(resp('$2|ab|+OK|-NOPERM no'), chunkSize)).toBe('+OK\r\n');
    expect(pipeline.send(['SET a 1'])).toEqual(['SET a 1']);
  });

  test('marks the cursor of a scan', () => {
    const pipeline = new Pipeline();
    pipeline.send(['SCAN 0', 'GET a']);
    const received = pipeline.receive(resp('*2|$2|17|*1|$1|a|$1|x'), chunkSize);
    expect(received).toMatch(/^\*2\r\n\$(15|16)\r\n\d+\r\n\*1\r\n\$1\r\na\r\n\$1\r\nx\r\n$/);
  });
});

test.each([
  [true, 256 * 1024],
  [false, 32 * 1024 * 1024],
])('strict: %s. A reply is passed on before it is complete only from %i bytes', (isStrict, limit) => {
  const pipeline = new Pipeline({ inFlight: isStrict ? 'close' : 'reject' });
  const head = `$${limit + 3}\r\n`;
  pipeline.send(['GET a']);
  expect(pipeline.receive(head + 'x'.repeat(limit - 20), 65_536)).toBe('');
  expect(pipeline.receive('x'.repeat(20))).toHaveLength(head.length + limit);
  expect(pipeline.receive('yyy\r\n')).toBe('yyy\r\n');
});

test.each<[commands: string[], received: string, unanswered: number]>([
  [['HELLO 3', 'SUBSCRIBE a'], `%0|${invalidation}`, 1],
  [['HELLO 3', 'PSUBSCRIBE a'], '%0|>3|$10|psubscribe|$1|a|:1', 0],
  [['HELLO 3', 'GET a'], '%0|>3|$12|sunsubscribe|$1|a|:0', 1],
  [['MONITOR', 'PING'], '+OK|+1.5 [0 127.0.0.1:1] "ROLE"', 1],
  [['EVAL a 0'], '+1.5', 0],
])('after %j, %s leaves %i commands without a reply', (commands, received, unanswered) => {
  const pipeline = new Pipeline();
  pipeline.send(commands);
  pipeline.receive(resp(received));
  expect(pipeline.engine.sent - pipeline.engine.answered).toBe(unanswered);
});

test('a reply that arrives slowly is passed on in parts', () => {
  const pipeline = new Pipeline();
  pipeline.send(['GET a']);
  expect(pipeline.receive('$4\r\na')).toBe('');
  pipeline.pass(24);
  expect(pipeline.receive('b')).toBe('');
  pipeline.pass(1);
  expect([pipeline.receive('c'), pipeline.receive('d\r\n')]).toEqual(['$4\r\nabc', 'd\r\n']);
});

test.each<[title: string, commands: string[], received: string, passed: string]>([
  ['a write, and what follows it', ['GET a', 'SET a 1', 'GET a'], '$-1|+OK|$1|1', '$-1'],
  ['a write that returns null', ['PING', 'GETSET a 1'], '+PONG|$-1', '+PONG'],
  [
    'the error of a script, which may have written',
    ['EVALSHA a 0', 'FCALL f 0'],
    '-NOSCRIPT no|-APP no',
    '-NOSCRIPT no',
  ],
  ['everything in passthrough mode', ['PING', 'CLIENT REPLY SKIP', 'PING', 'INCR a'], '+PONG|:1', '+PONG'],
  ['EXEC, but no queued command', ['MULTI', 'SET a 1', 'EXEC'], '+OK|+QUEUED|*1|+OK', '+OK|+QUEUED'],
  [
    'an item, but no timeout or error',
    ['BLPOP a 1', 'INCR a', 'BLPOP a 1'],
    '*-1|-ERR no|*2|$1|a|$1|x',
    '*-1|-ERR no',
  ],
])('while a promotion may have happened, holds back %s', (_, commands, received, passed) => {
  const pipeline = new Pipeline();
  pipeline.send(commands);
  pipeline.safeUntil = 0;
  const early = pipeline.receive(resp(received));
  pipeline.safeUntil = Infinity;
  expect(early).toBe(resp(passed));
  expect(early + pipeline.receive('')).toBe(resp(received));
});

test.each(['CLIENT REPLY OFF', 'PSYNC ? -1'])(
  'after %s, everything is passed on and nothing is kept',
  (command) => {
    const pipeline = new Pipeline();
    pipeline.send(['PING', command, 'SET a 1', 'SET b 1']);
    expect(pipeline.main.reader.inFlight.length).toBe(2);
    expect(pipeline.receive('+PONG\r\nanything')).toBe('+PONG\r\nanything');
  },
);

test('the server is asked once about a command that the table lacks', () => {
  const pipeline = new Pipeline({ durable: { replicas: 1, timeoutMs: 5 } });
  expect(pipeline.send(['TEST.NEW a', 'TEST.NEW b'])).toEqual([
    'COMMAND INFO test.new',
    'TEST.NEW a',
    'TEST.NEW b',
    'PUBLISH __switchmaster__:wait ',
    'WAIT 1 5',
  ]);
  expect(pipeline.receive(resp('*1|$-1|:1|:2|:0|:1'))).toBe(resp(':1|:2'));
});

test('a command that the server has described as a read needs no WAIT', () => {
  const pipeline = new Pipeline({ durable: { replicas: 1, timeoutMs: 5 } });
  // The table belongs to the process, so it already has the command if this test is repeated.
  const replies = pipeline
    .send(['TEST.GET a'])
    .map((line) => (line.startsWith('COMMAND') ? '*1|*3|$8|test.get|:2|*1|+readonly' : ':1'));
  expect(pipeline.receive(resp(replies.join('|')))).toBe(resp(':1'));
  expect(pipeline.send(['TEST.GET a'])).toEqual(['TEST.GET a']);
});

test('a subscription to two channels is answered by its second confirmation', () => {
  const pipeline = new Pipeline();
  const { reader } = pipeline.main;
  pipeline.send(['SUBSCRIBE a b']);
  pipeline.receive(resp('*3|$9|subscribe|$1|a|:1'));
  expect(reader.answered).toBe(0);
  pipeline.receive(resp('*3|$9|subscribe|$1|b|:2'));
  expect([reader.answered, reader.inFlightBytes]).toEqual([1, 0]);
});
