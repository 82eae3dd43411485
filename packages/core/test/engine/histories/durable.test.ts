import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import { Pipeline, resp, type TestOptions } from '../support.ts';

const limited = { durable: { replicas: 1, timeoutMs: 500 } };
const unlimited = { durable: { replicas: 1, timeoutMs: Infinity } };
const refusal = '-NOREPLICAS Not enough good replicas to write.';

/** `WAIT` finds no replica, and is repeated. */
const repetitions = (count: number, ms: number): string =>
  Array.from({ length: count }, () => `A: :0\n      to A: WAIT 1 ${ms}`).join('\n    ');

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'without a limit, WAIT is repeated until a replica confirms, and nothing is sent meanwhile',
    unlimited,
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1, PUBLISH, WAIT 1 100
    A: +OK|:0
    client: GET a
    ${repetitions(1, 10_000)}
    A: :0
      warning
      to A: WAIT 1 10000
    ${repetitions(6, 10_000)}
    A: :1
      to A: GET a
      to client: +OK`,
  ],
  [
    "a long timeout is divided too, and each WAIT for 'all' counts the replicas again",
    { durable: { replicas: 'all', timeoutMs: 30_000 } },
    `
    open A
      connected
    replicas 2
    client: SET a 1
      to A: SET a 1, PUBLISH, WAIT 2 100
    A: +OK|:0|:1
      to A: WAIT 2 10000
    replicas 1
    A: :1
      to A: WAIT 1 10000
    A: :1
      to client: +OK`,
  ],
  [
    'a command that would keep WAIT from being repeated stays queued',
    unlimited,
    `
    open A
      connected
    client: SET a 1, BLPOP q 0, MULTI, INCR a
      to A: SET a 1, PUBLISH, WAIT 1 100
    A: +OK|:0|:0
      to A: WAIT 1 10000
    A: :1
      to A: BLPOP q 0, PUBLISH, WAIT 1 100
      to client: +OK
    A: *2|$1|q|$1|x|:0|:1
      to A: MULTI, INCR a
      to client: *2|$1|q|$1|x`,
  ],
  [
    'such commands are all sent at an exit',
    unlimited,
    `
    open A
      connected
    set isCongested
    client: SET a 1, CLIENT SETNAME a, SET b 1
    exit
      to A: SET a 1, PUBLISH, WAIT 1 100
      to A: CLIENT SETNAME a, SET b 1, PUBLISH, WAIT 1 100`,
  ],
  [
    'a pop that has timed out needs no replica',
    unlimited,
    `
    open A
      connected
    client: BLPOP q 1, QUIT
      to A: BLPOP q 1, PUBLISH, WAIT 1 100
    A: *-1|:0|:0
      to A: QUIT
      to client: *-1`,
  ],
  [
    'after the end of the input, a write waits for a minute',
    unlimited,
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1, PUBLISH, WAIT 1 100
    end
    A: +OK|:0
    ${repetitions(1, 10_000)}
    A: :0
      warning
      to A: WAIT 1 10000
    ${repetitions(4, 10_000)}
    A: :0
      to client: -IN_DOUBT
      closed`,
  ],
  [
    'WAIT is repeated in a hold, but not after a move',
    unlimited,
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1, PUBLISH, WAIT 1 100
    A: +OK|:0
    hold A 10
      to A: INFO
    A: :0|info(5)
      to A: WAIT 1 10000
    move A
      dial
    A: :0
      close A
      to client: -IN_DOUBT`,
  ],
  [
    'after a timeout, refused writes, transactions and scripts block for 100 ms',
    limited,
    `
    open A
      connected
    client: INCR a
      to A: INCR a, PUBLISH, WAIT 1 500
    A: ${refusal}|:0|:0
      suspect A
      to client: ${refusal}
    client: MULTI, INCR a, EXEC, EVAL s 0
      to A: MULTI, INCR a, EXEC, EVAL s 0, PUBLISH, WAIT 1 100
    client: GET a
    A: +OK|+QUEUED|-EXECABORT|-ERR refused|:0|:0
      to A: GET a
      to client: +OK|+QUEUED|-EXECABORT|-ERR refused`,
  ],
  [
    'a write that runs after a timeout gets the rest of the timeout in one WAIT',
    limited,
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1, PUBLISH, WAIT 1 500
    A: +OK|:0|:0
      to client: -IN_DOUBT
    client: SET a 2
      to A: SET a 2, PUBLISH, WAIT 1 100
    A: +OK|:0
    ${repetitions(1, 400)}
    A: :0
      to client: -IN_DOUBT
    client: SET a 3
      to A: SET a 3, PUBLISH, WAIT 1 100
    A: +OK|:0|:1
      to client: +OK
    client: SET a 4
      to A: SET a 4, PUBLISH, WAIT 1 500`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});

test('a connection does not keep its last durable writes', () => {
  const pipeline = new Pipeline(limited);
  pipeline.send(['SET a 1']);
  pipeline.receive(resp('+OK|:0|:1'));
  expect(pipeline.main.lastDurable).toEqual({ confirmation: { status: 'confirmed' } });
});
