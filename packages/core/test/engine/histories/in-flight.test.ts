import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

/** The old master has run INCR after the promotion of B. */
const lateWrite = `open A
      connected
    client: SELECT 1
      to A: SELECT 1
    A: +OK
      to client: +OK
    set isPromotionExpected
    client: INCR a
      to A: INFO, INCR a, INFO
    move A
      dial
    A: info(100)|:1|info(130)
    set isPromotionExpected false
    open B
      to B: INFO
    B: promoted(100)
      close A
      to B: SELECT 1`;

/** That promotion is undone before the client is ready on B. */
const undonePromotion = `${lateWrite}
    move B
      close B
      dial after 100 ms`;

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'after an undone promotion, a late write is resent only if the client accepts that',
    { inFlight: 'resend' },
    `
    ${undonePromotion}
    open A2
      to A2: SELECT 1
    A2: +OK
      moved
      to A2: INCR a`,
  ],
  [
    'after an undone promotion, a late write counts as possibly run while there is no server',
    {},
    `
    ${undonePromotion}
    refuse
      closed with refused, 0 of 1 unsent`,
  ],
  [
    'after an undone promotion, a late write counts as possibly run while its resend is held',
    { inFlight: 'resend' },
    `
    ${undonePromotion}
    open A2
      to A2: SELECT 1
    hold A2
    A2: +OK
      moved
    destroy
      closed, 0 of 1 unsent`,
  ],
  [
    'after an undone promotion, a strict stream closes rather than resend a late write',
    { inFlight: 'close' },
    `
    ${undonePromotion}
    open A2
      to A2: SELECT 1
    A2: +OK
      closed, 0 of 1 unsent`,
  ],
  [
    'a late transaction with WATCH is in doubt even for a client that accepts a resend',
    { inFlight: 'resend' },
    `
    open A
      connected
    client: WATCH a
      to A: WATCH a
    A: +OK
      to client: +OK
    set isPromotionExpected
    client: MULTI, INCR a, EXEC
      to A: INFO, MULTI, INCR a, EXEC, INFO
    move A
      dial
    A: info(100)|+OK|+QUEUED|*1|:1|info(130)
      to client: +OK|+QUEUED
    set isPromotionExpected false
    open B
      to B: INFO
    B: promoted(100)
      close A
      to B: MULTI
    move B
      close B
      dial after 100 ms
    open A2
      to A2: MULTI
    A2: +OK
      to A2: INCR a
    A2: +QUEUED
      moved
      to A2: GET, EXEC
    A2: -ERR args|-EXECABORT no
      to client: -IN_DOUBT`,
  ],
  [
    'the refusal of a late write does not reach the client if the promotion is undone first',
    {},
    `
    ${lateWrite}
    B: +OK
      moved
      to B: INCR a
    move B
      dial
      to B: INFO
    B: -OOM no|promoted(100)
      close B
    open A2
      to A2: SELECT 1
    A2: +OK
      moved
      to A2: PING
    A2: +PONG
      to client: -IN_DOUBT`,
  ],
  [
    'a write outside a transaction is resent in spite of WATCH',
    { inFlight: 'resend', database: 1 },
    `
    open A
      to A: SELECT 1
    A: +OK
      connected
    set isPromotionExpected
    client: WATCH a, INCR a
      to A: INFO, WATCH a, INCR a, INFO
    move A
      dial
    A: info(100)|+OK|:1|info(130)
      to client: +OK
    set isPromotionExpected false
    open B
      to B: INFO
    B: promoted(100)
      close A
      to B: SELECT 1
    move B
      close B
      dial after 100 ms
    open A2
      to A2: SELECT 1
    A2: +OK
      moved
      to A2: INCR a`,
  ],
  [
    'after an undone promotion, a late transaction without WATCH is resent if the client accepts that',
    { inFlight: 'resend' },
    `
    open A
      connected
    set isPromotionExpected
    client: MULTI, EXEC
      to A: INFO, MULTI, EXEC, INFO
    move A
      dial
    A: info(100)|+OK|*0|info(130)
      to client: +OK
    set isPromotionExpected false
    open B
      to B: INFO
    B: promoted(100)
      close A
      to B: MULTI
    move B
      close B
      dial after 100 ms
    open A2
      to A2: MULTI
    A2: +OK
      moved
      to A2: EXEC`,
  ],
  [
    'a read that waits for its resend counts as unsent',
    {},
    `
    open A
      connected
    client: GET a
      to A: GET a
    move A
      dial
    open B
    hold B
    pass 100
      close A
      moved
    destroy
      closed, 1 of 1 unsent`,
  ],
  [
    'a blocking command is resent with its remaining timeout',
    { reconnect: true, inFlight: 'resend' },
    `
    open A
      connected
    client: BLPOP a 5
      to A: BLPOP a 5
    pass 2000
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      moved
      to A2: BLPOP a 3`,
  ],
  [
    'with `blockingGraceMs`, a hold shortens the timeout too',
    { blockingGraceMs: 400 },
    `
    open A
      connected
    hold A
    client: BLPOP a 5
    pass 2000
    release A
      to A: BLPOP a 3`,
  ],
  [
    'a resent WATCH that no write has overtaken lets its transaction run',
    { reconnect: true },
    `
    open A
      connected
    client: WATCH a
      to A: WATCH a
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      moved
      to A2: WATCH a
    A2: +OK
      to client: +OK
    client: MULTI, EXEC
      to A2: MULTI, EXEC`,
  ],
  [
    'a transaction that was sent to be aborted is never in doubt',
    { reconnect: true },
    `
    open A
      connected
    client: WATCH a
      to A: WATCH a
    A: +OK
      to client: +OK
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      moved
    client: MULTI, EXEC, INCR a
      to A2: MULTI, GET, EXEC, INCR a
    reset A2
      suspect A2
      disconnected
      dial
      close A2
    open A3
      moved
      to A3: MULTI, GET, EXEC, PING
    A3: +OK|-ERR args|-EXECABORT no|+PONG
      to client: +OK|*-1|-IN_DOUBT`,
  ],
  [
    'the settings in an aborted transaction are not restored',
    {},
    `
    open A
      connected
    client: MULTI, SELECT 1, EXEC
      to A: MULTI, SELECT 1, EXEC
    A: +OK|+QUEUED|-EXECABORT no
      to client: +OK|+QUEUED|-EXECABORT no
    move A
      dial
      close A
    open B
      moved`,
  ],
  [
    'a strict stream closes rather than resend XREAD with +',
    { inFlight: 'close' },
    `
    open A
      connected
    client: XREAD BLOCK 0 STREAMS s +
      to A: XREAD BLOCK 0 STREAMS s +
    move A
      dial
    pass 25
      close A
      closed, 1 of 1 unsent`,
  ],
  [
    'a strict stream resends XRANGE with +',
    { inFlight: 'close' },
    `
    open A
      connected
    client: XRANGE s - +
      to A: XRANGE s - +
    move A
      dial
    pass 100
      close A
    open B
      moved
      to B: XRANGE s - +`,
  ],
  [
    'a socket that closes before the move gets no further query, but the new master does',
    {},
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    hold A 10
      to A: INFO
    reset A
    move A
      dial
    open B
      to B: INFO`,
  ],
  [
    'offsets are not waited for if no connection follows',
    { inFlight: 'close' },
    `
    open A
      connected
    client: CLIENT TRACKING ON, INCR a
      to A: CLIENT TRACKING ON, INCR a
    A: +OK
      to client: +OK
    move A down
      to A: INFO
      to A: PING
    reset A
      close A
      closed, 0 of 1 unsent`,
  ],
  [
    'a master that is down still has the usual time for a recent command',
    {},
    `
    open A
      connected
    client: GET a
      to A: GET a
    pass 50
    move A down
      dial
    pass 49
    pass 1
      close A`,
  ],
  [
    'a master that is down gets no time to answer the query that follows the move',
    {},
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    hold A 0
      to A: INFO
    pass 5
    A: :1|-BUSY no
    pass 1000
    move A down
      dial
      to A: INFO
    open B
      to B: INFO`,
  ],
  [
    'a master that was down earlier does not shorten the wait for a later one',
    { masterTimeoutMs: 50 },
    `
    open A
      connected
    move A down
      dial
      close A
    open B
      moved
    client: GET a
      to B: GET a
    pass 200
    hold B
    client: GET b
    pass 50
      dial after 20 ms
    B: $-1
      close B
      to client: $-1`,
  ],
  [
    'a write whose reply is held back until a timeout is not resent to the same master',
    { masterTimeoutMs: 50, inFlight: 'resend' },
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    hold A 0
      to A: INFO
    pass 5
    A: :1|info(10)
    client: GET b
    pass 50
      dial after 20 ms
      close A
      to client: -IN_DOUBT`,
  ],
  [
    'a slow server has longer to close a half-closed connection',
    {},
    `
    open A
      connected
    client: GET a
      to A: GET a
    pass 10
    A: $-1
      to client: $-1
    client: INCR a
      to A: INCR a
    move A
      dial
      to A: INFO
    open B
    pass 120
      half-close A
    pass 519
    pass 1
      to B: INFO`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
