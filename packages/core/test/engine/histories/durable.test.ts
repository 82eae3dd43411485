import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import { Pipeline, resp, type TestOptions } from '../support.ts';

const limited = { durable: { replicas: 1, timeoutMs: 500 } };
const unlimited = { durable: { replicas: 1, timeoutMs: Infinity } };
const refusal = '-NOREPLICAS Not enough good replicas to write.';

const message = '>3|$7|message|$1|c|$1|x';
const subscribed = `open A
      connected
    client: HELLO 3, SUBSCRIBE c
      to A: HELLO 3, SUBSCRIBE c
    A: %0|>3|$9|subscribe|$1|c|:1
      to client: %0|>3|$9|subscribe|$1|c|:1`;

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
      warning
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
    ${repetitions(3, 10_000)}
    ${repetitions(1, 9900)}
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
    'without a limit, a write waits for 10 s if messages queue behind its reply',
    unlimited,
    `
    ${subscribed}
    client: SET a 1
      to A: SET a 1, PUBLISH, WAIT 1 100
    A: +OK|:0|${message}
    ${repetitions(1, 9900)}
    A: :0
      to client: -IN_DOUBT|${message}`,
  ],
  [
    'messages do not shorten a timeout that was set',
    { durable: { replicas: 1, timeoutMs: 15_000 } },
    `
    ${subscribed}
    client: SET a 1
      to A: SET a 1, PUBLISH, WAIT 1 100
    A: +OK|:0|${message}
    ${repetitions(1, 10_000)}
    A: :0
      warning
      to A: WAIT 1 4900
    A: :1
      to client: +OK|${message}`,
  ],
  [
    'a transaction of scripts fails as a whole if the first is refused',
    limited,
    `
    open A
      connected
    client: MULTI, EVAL s 0, EVAL s 0, EXEC
      to A: MULTI, EVAL s 0, EVAL s 0, EXEC, PUBLISH, WAIT 1 500
    A: +OK|+QUEUED|+QUEUED|*2|${refusal}|:1|:0|:0
      suspect A
      to client: +OK|+QUEUED|+QUEUED
      to client: ${refusal}`,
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
