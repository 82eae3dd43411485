import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'a write on the short path is checked even if a read precedes it',
    {},
    `
    open A
      connected
    client: GET a
      to A: GET a
    client: SET a 1
      to A: SET a 1
    stall 51
    A: $-1|+OK
      to A: INFO
      to client: $-1
    poll
      to client: +OK`,
  ],
  [
    'a release after a move makes no reply safe',
    {},
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    move A
      dial
      to A: INFO
    release A
    A: :1`,
  ],
  [
    'a write that was answered in time keeps its reply behind a command that is resent',
    {},
    `
    open A
      connected
    client: PING, INCR a
      to A: PING, INCR a
    A: -LOADING Redis is loading|:1
      suspect A
      dial after 20 ms
      close A
    open A2
      moved
      to A2: PING, PING
    A2: +PONG|+PONG
      to client: +PONG|:1`,
  ],
  [
    'a write that was answered behind a refused command counts as sent if the stream closes',
    {},
    `
    open A
      connected
    client: PING, INCR a
      to A: PING, INCR a
    A: -LOADING Redis is loading|:1
      suspect A
      dial after 20 ms
      close A
    refuse
      closed with refused, 0 of 2 unsent`,
  ],
  [
    'WAIT reports the loss of a write behind a refused command, also if it was acknowledged without a server',
    { reconnect: true },
    `
    open A
      connected
    client: PING, INCR a
      to A: PING, INCR a
    A: -LOADING Redis is loading|:1
      suspect A
      dial after 20 ms
      close A
    failover lossy
    refuse
      close the dial
      dial after 100 ms
      to client: -MASTER_UNREACHABLE|:1
    open B
      moved
    client: WAIT 1 0
      to B: PING
    B: +PONG
      to client: :0`,
  ],
  [
    'a write that was never sent does not fail WAIT',
    { reconnect: true },
    `
    open A
      connected
    reset A
      suspect A
      disconnected
      dial
      close A
    client: INCR a
    refuse
      close the dial
      dial after 100 ms
      to client: -MASTER_UNREACHABLE
    open A2
      moved
    client: WAIT 1 0
      to A2: PUBLISH, WAIT 1 0`,
  ],
  [
    'a push behind a write that is in doubt is delivered',
    {},
    `
    open A
      connected
    client: HELLO 3
      to A: HELLO 3
    A: %0
      to client: %0
    client: INCR a, GET a
      to A: INCR a, GET a
    move A down
      dial
      to A: INFO
    A: :1|$1|1|>2|$1|a|$1|b|-NOPERM no
    refuse
      close A
      to client: >2|$1|a|$1|b|-IN_DOUBT
      closed with refused, 1 of 1 unsent`,
  ],
  [
    'a push behind a write that is in doubt does not overtake the confirmation of its subscription',
    {},
    `
    open A
      connected
    client: HELLO 3
      to A: HELLO 3
    A: %0
      to client: %0
    client: INCR a, SUBSCRIBE a
      to A: INCR a, SUBSCRIBE a
    move A down
      dial
      to A: INFO
    A: :1|>3|$9|subscribe|$1|a|:1|>3|$7|message|$1|a|$2|hi|-NOPERM no
    refuse
      close A
      to client: -IN_DOUBT
      closed with refused, 1 of 1 unsent`,
  ],
  [
    'a push on the short path is not counted as a reply',
    { reconnect: true },
    `
    open A
      connected
    client: HELLO 3
      to A: HELLO 3
    A: %0
      to client: %0
    client: GET a
      to A: GET a
    A: >2|$1|a|$1|b
      to client: >2|$1|a|$1|b
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      to A2: HELLO 3
    A2: %0
      moved
      to A2: GET a`,
  ],
  [
    'the rest of a push that began before the commands is not counted as a reply',
    {},
    `
    open A
      connected
    client: HELLO 3
      to A: HELLO 3
    A: %0
      to client: %0
    A: >2|$1|…
    client: GET a, GET b
      to A: GET a, GET b
    A: a|$1|b
      to client: >2|$1|a|$1|b`,
  ],
  [
    'a slow reply to a write is passed on in parts',
    {},
    `
    open A
      connected
    client: GETSET a 1
      to A: GETSET a 1
    A: $3|a…
    pass 25
    A: b…
      to client: $3|ab`,
  ],
  [
    'with `durable`, a slow message is passed on in parts',
    { durable: { replicas: 1, timeoutMs: 9 } },
    `
    open A
      connected
    client: HELLO 3
      to A: HELLO 3
    A: %0
      to client: %0
    A: >2|$1|a|$3|a…
    pass 25
    A: b…
      to client: >2|$1|a|$3|ab`,
  ],
  [
    'a slow reply that becomes an error is not passed on in parts',
    { durable: { replicas: 1, timeoutMs: 9 } },
    `
    open A
      connected
    client: MULTI, GETSET a 1
      to A: MULTI, GETSET a 1
    A: -NOPERM no|$3|a…
      to client: -NOPERM no
    pass 25
    A: b…
    A: c
      to client: -IN_DOUBT`,
  ],
  [
    'a slow reply whose cursor is still to be rewritten is not passed on in parts',
    {},
    `
    open A
      connected
    client: SCAN 0
      to A: SCAN 0
    A: *2|$1|0|*1|$3|a…
    pass 25
    A: b…
    A: c
      to client: *2|$1|0|*1|$3|abc`,
  ],
  [
    'a slow reply that shows which settings of a transaction have failed is not passed on in parts',
    {},
    `
    open A
      connected
    client: MULTI, SELECT 99, GET a, EXEC
      to A: MULTI, SELECT 99, GET a, EXEC
    A: +OK|+QUEUED|+QUEUED|*2|-ERR range|$3|a…
      to client: +OK|+QUEUED|+QUEUED
    pass 25
    A: b…
    A: c
      to client: *2|-ERR range|$3|abc`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
