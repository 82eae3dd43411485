import { describe, expect, test } from 'vitest';
import { Scripts } from '../../src/engine/session/scripts.ts';
import { createSession, Pipeline, request, resp } from './support.ts';

/** `command` is answered with `+OK`, and `command => reply` with that reply. */
function after(steps: readonly string[], pipeline: Pipeline = new Pipeline(createSession(true))): Pipeline {
  for (const step of steps) {
    const [command = '', reply = '+OK'] = step.split(' => ');
    pipeline.send([command]);
    pipeline.receive(resp(command.includes('.') ? `*1|$-1|${reply}` : reply));
  }
  return pipeline;
}

const confirmed = (count: number, type = '*'): string =>
  Array.from({ length: count }, () => `${type}3|$9|subscribe|$1|a|:1`).join('|');
const digest = '63143b6f8007b98c53ca2149822777b3566f9241';

test.each<[title: string, steps: string[], replayed: string[]]>([
  ['nothing', [], []],
  ['data commands', ['SET a 1', 'GET a', 'NEW.COMMAND', 'CONFIG SET a b', 'SCRIPT FLUSH', 'WAIT 1 0'], []],
  [
    'settings',
    [
      'CLIENT SETINFO LIB-NAME redis-py',
      'SELECT 3',
      'HELLO 3 SETNAME worker',
      'AUTH app secret',
      'SELECT 4',
      'CLIENT SETNAME other',
      'CLIENT GETNAME',
      'CLIENT NO-EVICT on',
    ],
    [
      'AUTH app secret',
      'HELLO 3',
      'SELECT 4',
      'CLIENT SETINFO LIB-NAME redis-py',
      'CLIENT SETNAME other',
      'CLIENT NO-EVICT on',
    ],
  ],
  [
    'settings that fail inside a transaction',
    [
      'SELECT 2',
      'MULTI',
      'LRANGE a 0 1',
      'SELECT 99',
      'CLIENT SETNAME a',
      'AUTH wrong',
      'EXEC => *4|*1|$2|-1|-ERR range|+OK|-WRONGPASS',
    ],
    ['SELECT 2', 'CLIENT SETNAME a'],
  ],
  [
    'HELLO with options',
    ['HELLO 3 AUTH app secret SETNAME worker', 'HELLO'],
    ['AUTH app secret', 'HELLO 3', 'CLIENT SETNAME worker'],
  ],
  ['refused commands', ['AUTH wrong => -WRONGPASS', 'SELECT 99 => -ERR', 'SUBSCRIBE a b => -NOPERM'], []],
  ['RESET', ['SELECT 1', `SUBSCRIBE a => ${confirmed(1)}`, 'RESET'], ['RESET']],
  [
    'subscriptions on RESP3',
    ['HELLO 3', `PSUBSCRIBE a* => ${confirmed(1, '>')}`],
    ['HELLO 3', 'PSUBSCRIBE a*'],
  ],
  [
    'ended subscriptions',
    [
      `SUBSCRIBE a b => ${confirmed(2)}`,
      `UNSUBSCRIBE b => ${confirmed(1)}`,
      `PUNSUBSCRIBE => ${confirmed(1)}`,
    ],
    ['SUBSCRIBE a'],
  ],
  ['MONITOR', ['MONITOR'], ['MONITOR']],
  ['an open transaction', ['MULTI', 'SET a 1', 'SELECT 1'], ['MULTI', 'SET a 1', 'SELECT 1']],
  ['a transaction that will abort', ['MULTI', 'SET a => -ERR'], ['MULTI', 'GET']],
  ['a finished transaction', ['MULTI', 'SET a 1', 'SELECT 1', 'EXEC => *0'], ['SELECT 1']],
  ['an aborted transaction', ['WATCH a', 'MULTI', 'SELECT 1', 'EXEC => *-1'], []],
  ['a discarded transaction', ['MULTI', 'SELECT 1', 'DISCARD'], []],
  ['a refused MULTI', ['MULTI => -NOPERM', 'INCR a'], []],
  ['RESET in a transaction', ['MULTI', 'RESET', 'INCR a'], ['RESET']],
  ['a known script', ['EVAL return 0', `EVALSHA ${digest.toUpperCase()} 0`], []],
  ['a missing script', [`EVALSHA ${digest} 0 => -NOSCRIPT`], []],
])('a session moves after %s', (_, steps, replayed) => {
  const pipeline = after(steps);
  expect([pipeline.session.canMove, pipeline.move()[1]]).toEqual([true, replayed]);
});

test.each([
  [['CLIENT ID']],
  [['CLIENT TRACKING ON']],
  [['MULTI', 'SCAN 0']],
  [[`EVALSHA ${digest} 0`]],
  [['MULTI', `SET a ${'x'.repeat(1_100_000)}`]],
])('case %#: only a client that is told of the move can move', (steps) => {
  expect([after(steps).session.canMove, after(steps, new Pipeline()).session.canMove]).toEqual([false, true]);
});

test('replies cannot be matched after a subscription in a transaction', () => {
  expect(after(['MULTI', 'SUBSCRIBE a']).isPassthrough).toBe(true);
});

test.each([
  [
    ['CLIENT TRACKING ON OPTIN', 'CLIENT CACHING YES'],
    ['CLIENT TRACKING ON OPTIN', 'CLIENT CACHING YES'],
  ],
  [['CLIENT TRACKING ON OPTIN', 'CLIENT CACHING YES', 'GET a'], ['CLIENT TRACKING ON OPTIN']],
  [['CLIENT TRACKING ON REDIRECT 7'], []],
  [
    ['CLIENT TRACKING ON BCAST PREFIX a', 'CLIENT TRACKING ON BCAST PREFIX b'],
    ['CLIENT TRACKING ON BCAST PREFIX a', 'CLIENT TRACKING ON BCAST PREFIX b'],
  ],
  [['CLIENT TRACKING ON BCAST PREFIX a', 'CLIENT TRACKING OFF'], ['CLIENT TRACKING OFF']],
])('client-side caching: %j is restored as %j', (steps, replayed) => {
  expect(after(steps, new Pipeline()).move()[1]).toEqual(replayed);
});

describe('after a move', () => {
  test.each([
    [['WATCH a'], '*-1'],
    [['HELLO 3', 'WATCH a'], '_'],
    [['WATCH a', 'EXEC => -ERR', 'DISCARD => -ERR'], '*-1'],
  ])('a transaction fails after %j, and the next one runs', (steps, reply) => {
    const [next] = after(steps).move();
    expect(next.send(['MULTI', 'SET a 2', 'EXEC', 'MULTI', 'EXEC'])).toEqual([
      'MULTI',
      'SET a 2',
      'GET',
      'EXEC',
      'MULTI',
      'EXEC',
    ]);
    expect(next.receive(resp('+OK|+QUEUED|-ERR wrong number of arguments|-EXECABORT previous errors'))).toBe(
      resp(`+OK|+QUEUED|${reply}`),
    );
  });

  test.each([[['WATCH a', 'UNWATCH']], [['WATCH a', 'MULTI', 'EXEC => *0']]])(
    'a transaction runs after %j',
    (steps) => {
      expect(after(steps).move()[0].send(['MULTI', 'EXEC'])).toEqual(['MULTI', 'EXEC']);
    },
  );

  test('a scan starts over', () => {
    const pipeline = new Pipeline();
    pipeline.send(['HSCAN key 0']);
    const cursor = pipeline.receive(resp('*2|$3|352|*0')).split('\r\n')[2];
    expect(pipeline.send([`HSCAN key ${cursor} COUNT 9`])).toEqual(['HSCAN key 352 COUNT 9']);
    expect(pipeline.move()[0].send([`HSCAN key ${cursor} COUNT 9`])).toEqual(['HSCAN key 0 COUNT 9']);
  });

  test.each(['SCRIPT LOAD return', 'EVAL return 0', 'EVAL return 0 => -ERR in the script'])(
    'the script of %s is sent in full once',
    (load) => {
      const call = `EVALSHA ${digest} 0`;
      const pipeline = after([load]);
      expect(pipeline.send([call])).toEqual([call]);
      const sent = pipeline.move()[0].send(['MULTI', call, 'DISCARD', call, call]);
      expect(sent).toEqual(['MULTI', 'eval return 0', 'DISCARD', 'eval return 0', call]);
    },
  );

  test('a new client gets the script that another one loaded on the old master', () => {
    const scripts = new Scripts();
    after(['SCRIPT LOAD return'], new Pipeline(createSession(false, scripts)));
    expect(new Pipeline(createSession(false, scripts), '10.0.0.2').send([`EVALSHA ${digest} 0`])).toEqual([
      'eval return 0',
    ]);
  });

  test.each([
    ['BLPOP list 5', 2000, 'BLPOP list 3'],
    ['BLPOP list 5', 5100, 'BLPOP list 0.002'],
    ['BLPOP list 5', 6000, 'PING'],
    ['BLPOP list 0', 9000, 'BLPOP list 0'],
    ['XREAD BLOCK 5000 STREAMS s 0', 2000, 'XREAD BLOCK 3000 STREAMS s 0'],
  ])('%s is resent after %i ms as %s', (line, elapsedMs, sent) => {
    const resent = Object.assign(request(line), { retry: { firstSentAt: 0 } });
    expect(new Pipeline().send([resent], {}, elapsedMs)).toEqual([sent]);
  });
});
