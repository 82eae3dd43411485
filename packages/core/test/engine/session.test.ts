import { describe, expect, test } from 'vitest';
import { Scripts } from '../../src/engine/session/scripts.ts';
import { canMove } from '../../src/engine/session/session.ts';
import { Pipeline, resp } from './support.ts';

/** `command` is answered with `+OK`, and `command => reply` with that reply. */
function after(steps: readonly string[], pipeline: Pipeline = new Pipeline({ inFlight: 'close' })): Pipeline {
  for (const step of steps) {
    const [command = '', reply = '+OK'] = step.split(' => ');
    pipeline.send([command]);
    pipeline.receive(resp(command.includes('.') ? `*1|$-1|${reply}` : reply));
  }
  return pipeline;
}

function moved(steps: readonly string[]): Pipeline {
  const pipeline = after(steps);
  pipeline.move();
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
      'CLIENT SETINFO LIB-NAME redis-py',
      'HELLO 3',
      'AUTH app secret',
      'SELECT 4',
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
  ['RESET', ['SELECT 1', `SUBSCRIBE a => ${confirmed(1)}`, 'RESET'], ['RESET', 'PING']],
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
  [
    'a change of user',
    ['AUTH a 1', 'SELECT 1', 'AUTH b 2', 'AUTH c 3'],
    ['AUTH a 1', 'SELECT 1', 'AUTH c 3'],
  ],
  ['a new password', ['AUTH a 1', 'SELECT 1', 'AUTH a 2'], ['AUTH a 2', 'SELECT 1']],
  [
    'a change of user that no setting needs',
    ['AUTH a 1', 'SELECT 1', 'AUTH b 2', 'SELECT 2'],
    ['AUTH b 2', 'SELECT 2'],
  ],
  ['CLIENT ID', ['CLIENT ID => :1', 'CLIENT INFO', `SUBSCRIBE a => ${confirmed(1)}`], ['SUBSCRIBE a']],
  [
    'errors on which servers disagree',
    ['MULTI', 'MULTI => -ERR', 'WATCH a => -ERR'],
    ['MULTI', 'MULTI', 'WATCH a'],
  ],
  ['a refused DISCARD', ['MULTI', 'DISCARD => -NOPERM'], ['MULTI', 'GET']],
  ['a scan in a transaction', ['MULTI', 'SCAN 0'], ['MULTI', 'SCAN 0']],
  ['READONLY', ['READONLY'], ['READONLY']],
  ['READWRITE', ['READONLY', 'READWRITE'], ['READWRITE']],
  [
    'a new password of the default user',
    ['AUTH 1', 'SELECT 1', 'AUTH default 2'],
    ['AUTH default 2', 'SELECT 1'],
  ],
  ['a new password after HELLO', ['HELLO 3 AUTH app 1', 'AUTH app 2'], ['AUTH app 2', 'HELLO 3']],
  ['a name that is also an option', ['CLIENT SETNAME bcast', 'CLIENT SETNAME a'], ['CLIENT SETNAME a']],
  [
    'field sets, without the writes that use them',
    ['HIMPORT PREPARE a x', 'HIMPORT PREPARE ab x', 'HIMPORT SET key a 1', 'HIMPORT DISCARD a'],
    ['HIMPORT PREPARE ab x', 'HIMPORT DISCARD a'],
  ],
  [
    'a name that is set in a transaction',
    ['MULTI', 'CLIENT SETNAME a', 'EXEC => *1|+OK'],
    ['CLIENT SETNAME a'],
  ],
  [
    'a finished transaction of any size',
    ['MULTI', `SET a ${'x'.repeat(1_100_000)}`, 'SET b 1', 'EXEC => *2|+OK|+OK'],
    [],
  ],
  [
    'a subscription to invalidations, if nobody knows its ID',
    [`SUBSCRIBE __redis__:invalidate => ${confirmed(1)}`],
    ['SUBSCRIBE __redis__:invalidate'],
  ],
  ['MONITOR', ['MONITOR'], ['MONITOR']],
  ['an open transaction', ['MULTI', 'SET a 1', 'SELECT 1'], ['MULTI', 'SET a 1', 'SELECT 1']],
  ['a transaction that will abort', ['MULTI', 'SET a => -ERR'], ['MULTI', 'GET']],
  ['a finished transaction', ['MULTI', 'SET a 1', 'SELECT 1', 'EXEC => *0'], ['SELECT 1']],
  ['an aborted transaction', ['WATCH a', 'MULTI', 'SELECT 1', 'EXEC => *-1'], []],
  ['a discarded transaction', ['MULTI', 'SELECT 1', 'DISCARD'], []],
  ['a refused MULTI', ['MULTI => -NOPERM', 'INCR a'], []],
  ['RESET in a transaction', ['MULTI', 'RESET', 'INCR a'], ['RESET', 'PING']],
  ['a known script', ['EVAL return 0', `EVALSHA ${digest.toUpperCase()} 0`], []],
  ['a missing script', [`EVALSHA ${digest} 0 => -NOSCRIPT`], []],
])('a session moves after %s', (_, steps, replayed) => {
  expect(after(steps).move()).toEqual(replayed);
});

test('independent settings do not replace each other', () => {
  const settings = [
    'CLIENT SETINFO LIB-NAME a',
    'CLIENT SETINFO LIB-VER 1',
    'CLIENT CAPA redirect',
    'CLIENT NO-TOUCH on',
    'CLIENT IMPORT-SOURCE on',
  ];
  expect(after(settings).move()).toEqual(settings);
});

test.each([
  [['CLIENT ID', 'BLPOP a 1 => *-1']],
  [['CLIENT ID', `SUBSCRIBE __redis__:invalidate => ${confirmed(1)}`]],
  [[`SUBSCRIBE ${'x'.repeat(4_200_000)} => ${confirmed(1)}`]],
  [['CLIENT INFO', 'BLPOP a 1 => *-1']],
  [['CLIENT TRACKING ON', 'CLIENT ID']],
  [['CLIENT TRACKING ON']],
  [['MULTI', `SET a ${'x'.repeat(1_100_000)}`, 'SELECT 1', 'EXEC => *2|+OK|+OK']],
  [[`EVALSHA ${digest} 0`]],
  [['MULTI', `SET a ${'x'.repeat(1_100_000)}`]],
])('case %#: only a client that is told of the move can move', (steps) => {
  expect(after(steps).move()).toEqual(['closed']);
  expect(after(steps, new Pipeline()).move()).not.toEqual(['closed']);
});

test.each([
  [1000, true],
  [1001, false],
])('a strict session with %i settings can move: %s', (count, isMovable) => {
  const { session } = after(['SELECT 1']).engine;
  const entries = Array.from({ length: count }, () => session.settings.entries).flat();
  expect(canMove({ ...session, settings: { ...session.settings, entries } })).toBe(isMovable);
});

test('replies cannot be matched after a subscription in a transaction', () => {
  expect(after(['MULTI', 'SUBSCRIBE a'], new Pipeline()).move()).toEqual(['closed']);
});

test.each([
  [
    ['CLIENT TRACKING ON OPTIN', 'CLIENT CACHING YES'],
    ['CLIENT TRACKING ON OPTIN', 'CLIENT CACHING YES'],
  ],
  [['CLIENT TRACKING ON OPTIN', 'CLIENT CACHING YES', 'GET a'], ['CLIENT TRACKING ON OPTIN']],
  [
    ['CLIENT TRACKING ON OPTIN', 'CLIENT CACHING YES', 'MULTI'],
    ['CLIENT TRACKING ON OPTIN', 'CLIENT CACHING YES', 'MULTI'],
  ],
  [['CLIENT TRACKING ON REDIRECT 7'], []],
  [
    ['CLIENT TRACKING ON BCAST PREFIX a', 'CLIENT TRACKING ON BCAST PREFIX b'],
    ['CLIENT TRACKING ON BCAST PREFIX a', 'CLIENT TRACKING ON BCAST PREFIX b'],
  ],
  [['CLIENT TRACKING ON BCAST PREFIX a', 'CLIENT TRACKING OFF'], ['CLIENT TRACKING OFF']],
])('client-side caching: %j is restored as %j', (steps, replayed) => {
  expect(after(steps, new Pipeline()).move()).toEqual(replayed);
});

describe('after a move', () => {
  test.each([
    [['WATCH a'], '*-1'],
    [['WATCH a', 'UNWATCH', 'WATCH a'], '*-1'],
    [['MULTI', 'EXEC => *0', 'WATCH a'], '*-1'],
    [['HELLO 3', 'WATCH a'], '_'],
    [['WATCH a', 'EXEC => -ERR', 'DISCARD => -ERR'], '*-1'],
  ])('a transaction fails after %j, and the next one runs', (steps, reply) => {
    const next = moved(steps);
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
      expect(moved(steps).send(['MULTI', 'EXEC'])).toEqual(['MULTI', 'EXEC']);
    },
  );

  test('another WATCH does not make up for the one that was lost', () => {
    expect(after(['WATCH b'], moved(['WATCH a'])).send(['MULTI', 'EXEC'])).toEqual(['MULTI', 'GET', 'EXEC']);
  });

  test('a scan starts over', () => {
    const pipeline = new Pipeline();
    pipeline.send(['HSCAN key 0']);
    const cursor = pipeline.receive(resp('*2|$3|352|*0')).split('\r\n')[2];
    expect(pipeline.send([`HSCAN key ${cursor} COUNT 9`])).toEqual(['HSCAN key 352 COUNT 9']);
    pipeline.receive(resp('*2|$1|0|*0'));
    pipeline.move();
    expect(pipeline.send([`HSCAN key ${cursor} COUNT 9`])).toEqual(['HSCAN key 0 COUNT 9']);
  });

  test('a scan inside a transaction starts over too', () => {
    const pipeline = new Pipeline();
    pipeline.send(['MULTI', 'GET a', 'MULTI', 'HSCAN key 0', 'EXEC']);
    const reply = pipeline.receive(resp('+OK|+QUEUED|-ERR nested|+QUEUED|*2|$1|x|*2|$3|352|*0'));
    const [, cursor] = /\*2\r\n\$1\r\nx\r\n\*2\r\n\$\d+\r\n(\d{12,})\r\n\*0\r\n$/.exec(reply) ?? [];
    after(['MULTI', `HSCAN key ${cursor} => +QUEUED`], pipeline);
    expect(pipeline.move()).toEqual(['MULTI', 'HSCAN key 0']);
  });

  const call = `EVALSHA ${digest} 0`;

  test.each(['EVAL return 0', 'EVAL return 0 => -ERR in the script'])(
    'the script of %s is sent in full once',
    (load) => {
      const sent = moved([load]).send(['MULTI', call, 'DISCARD', call, call]);
      expect(sent).toEqual(['MULTI', 'eval return 0', 'DISCARD', 'eval return 0', call]);
    },
  );

  test.each([
    [['SCRIPT LOAD return'], [call, call], ['SCRIPT LOAD return', call, call]],
    [['SCRIPT LOAD return', 'EVAL return 0'], [call], ['SCRIPT LOAD return', call]],
    [['SCRIPT LOAD return'], ['MULTI', call, 'EXEC'], ['SCRIPT LOAD return', 'MULTI', call, 'EXEC']],
    [['SCRIPT LOAD return', 'MULTI'], [call], ['eval return 0']],
    [['EVAL return 0', 'AUTH other secret'], [call], ['SCRIPT LOAD return', call]],
    [['MULTI', 'SCRIPT LOAD return', 'EXEC => *1|+OK'], [call], ['SCRIPT LOAD return', call]],
    [['SCRIPT LOAD return', 'SCRIPT FLUSH'], [call], [call]],
    [['SCRIPT LOAD return', 'SCRIPT FLUSH => -NOPERM no'], [call], ['SCRIPT LOAD return', call]],
    [['SCRIPT LOAD return'], ['SCRIPT FLUSH', call], ['SCRIPT FLUSH', call]],
    [['SCRIPT LOAD return', `${call} => -NOSCRIPT no`], [call], [call]],
    [['EVAL return 0 => -NOPERM no'], [call], [call]],
  ])('after %j, %j is sent as %j', (steps, commands, sent) => {
    expect(moved(steps).send(commands)).toEqual(sent);
  });

  test('the scripts of an open transaction are loaded before it', () => {
    expect(after(['SCRIPT LOAD return', 'MULTI', call]).move()).toEqual([
      'SCRIPT LOAD return',
      'MULTI',
      call,
    ]);
  });

  test('a new client gets the script that another one loaded on the old master, and only there', () => {
    const scripts = new Scripts();
    after(['SCRIPT LOAD return'], new Pipeline({ scripts }));
    expect(['A', 'B'].map((server) => new Pipeline({ scripts }, server).send([call]))).toEqual([
      [call],
      ['SCRIPT LOAD return', call],
    ]);
  });

  test('a server that may have restarted gets its scripts again', () => {
    expect(after(['SCRIPT LOAD return', 'MULTI', call]).move('A2')).toEqual([
      'SCRIPT LOAD return',
      'MULTI',
      call,
    ]);
  });

  test.each([
    ['BLPOP list 5', 2000, 'BLPOP list 3'],
    ['BLPOP list 5', 5100, 'BLPOP list 0.002'],
    ['BLPOP list 5', 6000, 'PING'],
    ['BLPOP list 0', 9000, 'BLPOP list 0'],
    ['XREAD BLOCK 5000 STREAMS s 0', 2000, 'XREAD BLOCK 3000 STREAMS s 0'],
  ])('%s that has waited for %i ms is sent as %s', (line, elapsedMs, sent) => {
    const pipeline = new Pipeline({ blockingGraceMs: 400 });
    pipeline.dispatch({ type: 'hold', connection: pipeline.main });
    pipeline.send([line]);
    pipeline.pass(elapsedMs);
    expect(pipeline.move()).toEqual([sent]);
  });
});
