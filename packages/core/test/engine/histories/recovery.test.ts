import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'an idle connection moves at once',
    {},
    `
    open A
      connected
    hold A 10
    client: SET a 1
    move A
      dial
      close A
    open B
      moved
      to B: SET a 1`,
  ],
  [
    'a lost connection closes the stream, and counts what has not run',
    {},
    `
    open A
      connected
    client: INCR a, GET a
      to A: INCR a, GET a
    reset A
      suspect A
      close A
      closed with MASTER_UNREACHABLE, 1 of 2 unsent`,
  ],
  [
    'a write that is in flight when the connection is lost is rejected',
    { reconnect: true },
    `
    open A
      connected
    client: INCR a, GET a
      to A: INCR a, GET a
    reset A
      suspect A
      disconnected
      dial
      close A
      to client: -IN_DOUBT
    open A2
      moved
      to A2: GET a`,
  ],
  [
    'a write that is in flight when the connection is lost is resent if the client accepts that',
    { reconnect: true, inFlight: 'resend' },
    `
    open A
      connected
    client: INCR a, GET a
      to A: INCR a, GET a
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      moved
      to A2: INCR a, GET a`,
  ],
  [
    'a write in flight that `isResendable` excludes is in doubt',
    { reconnect: true, inFlight: 'resend', isResendable: (name) => name !== 'exec' },
    `
    open A
      connected
    client: INCR a, MULTI, INCR b, EXEC
      to A: INCR a, MULTI, INCR b, EXEC
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      moved
      to A2: INCR a, MULTI, INCR b, GET, EXEC
    A2: :1|+OK|+QUEUED|-ERR args|-EXECABORT no
      to client: :1|+OK|+QUEUED|-IN_DOUBT`,
  ],
  [
    'a closed socket waits for unread sentinel events',
    {},
    `
    open A
      connected
    stall 5
    reset A
    move A
    poll
      dial
      close A
    open B
      moved`,
  ],
  [
    'a closed socket waits for a promotion that is expected',
    {},
    `
    open A
      connected
    hold A 10
    reset A
    pass 500
    move A
      dial
      close A
    open B
      moved`,
  ],
  [
    'a closed socket does not wait for a hold in which no promotion is expected',
    {},
    `
    open A
      connected
    hold A
    reset A
      suspect A
      close A
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'a reader that Sentinel disconnects in a failover moves',
    { role: 'replica' },
    `
    open a
      connected
    failover
    reset a
      dial a replica
      close a
    open b
      moved`,
  ],
  [
    'a reader that is disconnected outside a failover closes',
    { role: 'replica' },
    `
    open a
      connected
    reset a
      suspect a
      close a
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'a reader leaves a replica that is loading, twice',
    { role: 'replica' },
    `
    open a
      connected
    client: SET a 1
      to a: SET a 1
    a: -READONLY You can't write against a read only replica.
      to client: -READONLY You can't write against a read only replica.
    client: GET a
      to a: GET a
    a: -LOADING Redis is loading
      suspect a
      dial a replica after 20 ms
      close a
    open a2
      moved
      to a2: GET a
    a2: -LOADING Redis is loading
      suspect a2
      dial a replica after 20 ms
      close a2
    open a3
      moved
      to a3: GET a
    a3: -LOADING Redis is loading
      suspect a3
      to client: -LOADING Redis is loading`,
  ],
  [
    'offsets show that a late reply may be delivered',
    {},
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    hold A 0
      to A: INFO
    pass 5
    A: :1
    move A
      dial
    A: info(100)
    open B
      to B: INFO
    B: promoted(100)
      close A
      to client: :1
      moved`,
  ],
  [
    'a write with a late reply is in doubt unless offsets show that the new master has it',
    {},
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    hold A 0
      to A: INFO
    pass 5
    A: :1
    move A
      dial
    A: info(101)
    open B
      to B: INFO
    B: promoted(100)
      close A
      to client: -IN_DOUBT
      moved`,
  ],
  [
    'a write with a late reply is in doubt if the new master does not answer',
    {},
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    move A
      dial
      to A: INFO
    A: :1|info(100)
    open B
      to B: INFO
    pass 1999
    pass 1
      close A
      to client: -IN_DOUBT`,
  ],
  [
    'offsets show that a write ran too late, so it is resent',
    {},
    `
    open A
      connected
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
      moved
      to B: INCR a`,
  ],
  [
    'a write that ran too late is in doubt after the promotion was undone',
    {},
    `
    open A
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
      to B: SELECT 1
    move B lossy
      close B
      dial after 100 ms
    open A2
      to A2: SELECT 1
    A2: +OK
      moved
      to A2: PING
    A2: +PONG
      to client: -IN_DOUBT`,
  ],
  [
    'a server that closes in silence has not run the write',
    {},
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    move A
      dial
      to A: INFO
    open B
    pass 99
    pass 1
      half-close A
    eof A
      close A
      moved
      to B: INCR a`,
  ],
  [
    'a reply after the half-close shows that the server was only slow, so the writes are in doubt',
    {},
    `
    open A
      connected
    client: INCR a, INCR b
      to A: INCR a, INCR b
    move A
      dial
      to A: INFO
    open B
    pass 100
      half-close A
    A: :1
    eof A
      to B: INFO
    B: -NOPERM no
      close A
      to client: -IN_DOUBT|-IN_DOUBT
      moved`,
  ],
  [
    'a reset after the half-close leaves an unanswered write in doubt',
    {},
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    move A
      dial
      to A: INFO
    open B
    pass 100
      half-close A
    reset A
      to B: INFO
    B: -NOPERM no
      close A
      to client: -IN_DOUBT
      moved`,
  ],
  [
    'a server that stays open after the half-close leaves an unanswered write in doubt',
    {},
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    move A
      dial
      to A: INFO
    open B
    pass 100
      half-close A
    pass 499
    pass 1
      to B: INFO
    B: -NOPERM no
      close A
      to client: -IN_DOUBT
      moved`,
  ],
  [
    'the silence is not judged before the sockets have been polled',
    {},
    `
    open A
      connected
    client: GET a
      to A: GET a
    move A
      dial
    open B
    stall 200
    A: $-1
      close A
      to client: $-1
      moved
    poll`,
  ],
  [
    'each reply restarts the wait',
    {},
    `
    open A
      connected
    client: GET a, GET b
      to A: GET a, GET b
    move A
      dial
    pass 90
    A: $-1
      to client: $-1
    pass 279
    pass 1
      close A`,
  ],
  [
    'messages do not restart the wait for the old master while a command is blocked',
    {},
    `
    open A
      connected
    client: HELLO 3, BLPOP a 0
      to A: HELLO 3, BLPOP a 0
    A: %0
      to client: %0
    move A
      dial
    pass 20
    A: >2|$1|a|$1|b
      to client: >2|$1|a|$1|b
    pass 5
      half-close A
    eof A
      close A
    open B
      to B: HELLO 3`,
  ],
  [
    'a master that has been down for long is not waited for',
    {},
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    pass 1000
    move A down
      dial
      to A: INFO
    open B
      to B: INFO
    B: promoted(100)
      close A
      to client: -IN_DOUBT
      moved`,
  ],
  [
    'a master that is down is waited for if it has just replied',
    {},
    `
    open A
      connected
    client: GET a, GET b
      to A: GET a, GET b
    pass 1001
    A: $-1
      to client: $-1
    move A down
      dial
    pass 99
    pass 1
      close A`,
  ],
  [
    'a slow subscriber reads its last messages',
    {},
    `
    open A
      connected
    client: SUBSCRIBE a
      to A: SUBSCRIBE a
    A: *3|$9|subscribe|$1|a|:1
      to client: *3|$9|subscribe|$1|a|:1
    move A
      dial
      to A: PING
    A: *3|$7|message|$1|a|$2|hi
      to client: *3|$7|message|$1|a|$2|hi
    A: *2|$4|pong|$0|
      close A`,
  ],
  [
    'a reply that the client has in part closes the stream',
    { reconnect: true },
    `
    open A
      connected
    client: GET a
      to A: GET a
    A: $9|a…
    pass 25
    A: b…
      to client: $9|ab
    reset A
      suspect A
      disconnected
      dial
      close A
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'a read is resent if the client has seen nothing of its incomplete reply',
    { reconnect: true },
    `
    open A
      connected
    client: GET a
      to A: GET a
    A: $9|a…
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      moved
      to A2: GET a`,
  ],
  [
    'a strict stream closes if a write is in doubt',
    { inFlight: 'close' },
    `
    open A
      connected
    client: INCR a
      to A: INCR a
    move A
      dial
      to A: INFO
    reset A
    open B
      to B: INFO
    B: -NOPERM no
      close A
      closed, 0 of 1 unsent`,
  ],
  [
    'a strict stream closes if writes may have been lost',
    { inFlight: 'close' },
    `
    open A
      connected
    client: SET z 1
      to A: SET z 1
    A: +OK
      to client: +OK
    move A lossy
      dial
      close A
    open B
      closed`,
  ],
  [
    'a strict stream closes if writes may have been lost in an earlier failover',
    { inFlight: 'close' },
    `
    open A
      connected
    client: SET z 1
      to A: SET z 1
    A: +OK
      to client: +OK
    move A lossy
      dial
      close A
    failover
    open C
      closed`,
  ],
  [
    'a strict stream that has written closes after a change of server that was not reported',
    { inFlight: 'close' },
    `
    open A
      connected
    client: SET z 1
      to A: SET z 1
    A: +OK
      to client: +OK
    move A unreported
      dial
      close A
    open B
      closed`,
  ],
  [
    'a strict stream closes at a move if it is blocked and has asked for its ID',
    { inFlight: 'close' },
    `
    open A
      connected
    client: CLIENT ID, BLPOP a 0
      to A: CLIENT ID, BLPOP a 0
    A: :7
      to client: :7
    move A
    pass 25
      half-close A
    eof A
      close A
      closed, 1 of 1 unsent`,
  ],
  [
    'XREAD with $ continues from the last entry',
    { inFlight: 'close' },
    `
    open A
      connected
    client: XREAD BLOCK 0 STREAMS s t u $ 5 $
      to A: XREVRANGE s + - COUNT 1, XREVRANGE u + - COUNT 1, XREAD BLOCK 0 STREAMS s t u $ 5 $
    A: *1|*2|$3|7-1|*0|*0
    move A
      dial
    pass 25
      close A
    open B
      moved
      to B: XREAD BLOCK 0 STREAMS s t u 7-1 5 0-0`,
  ],
  [
    'a strict stream closes if the last entry for XREAD with $ is unknown',
    { inFlight: 'close' },
    `
    open A
      connected
    client: XREAD BLOCK 0 STREAMS s $
      to A: XREVRANGE s + - COUNT 1, XREAD BLOCK 0 STREAMS s $
    A: -NOPERM no
    move A
      dial
    pass 25
      close A
      closed, 1 of 1 unsent`,
  ],
  [
    'a WATCH that a write has overtaken fails its transaction',
    { reconnect: true },
    `
    open A
      connected
    client: WATCH a, INCR a
      to A: WATCH a, INCR a
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      moved
      to A2: WATCH a, PING
    A2: +OK|+PONG
      to client: +OK|-IN_DOUBT
    client: MULTI, EXEC
      to A2: MULTI, GET, EXEC
    A2: +OK|-ERR args|-EXECABORT no
      to client: +OK|*-1`,
  ],
  [
    'a refused write is resent twice per server',
    {},
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    A: -READONLY You can't write against a read only replica.
      suspect A
      dial after 20 ms
      close A
    open A2
      moved
      to A2: SET a 1
    A2: -READONLY You can't write against a read only replica.
      suspect A2
      dial after 20 ms
      close A2
    open A3
      moved
      to A3: SET a 1
    A3: -READONLY You can't write against a read only replica.
      suspect A3
      to client: -READONLY You can't write against a read only replica.`,
  ],
  [
    'a refused write is resent a third time if the reason has changed',
    {},
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    A: -LOADING Redis is loading
      suspect A
      dial after 20 ms
      close A
    open A2
      moved
      to A2: SET a 1
    A2: -READONLY You can't write against a read only replica.
      suspect A2
      dial after 20 ms
      close A2
    open A3
      moved
      to A3: SET a 1
    A3: -READONLY You can't write against a read only replica.
      suspect A3
      dial after 20 ms
      close A3
    open B
      moved
      to B: SET a 1`,
  ],
  [
    'NOREPLICAS is resent only after a promotion',
    {},
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    A: -NOREPLICAS Not enough good replicas
      suspect A
      to client: -NOREPLICAS Not enough good replicas
    set lacksReplicas
    client: SET a 2
      to A: SET a 2
    A: -NOREPLICAS Not enough good replicas
      suspect A
      dial after 20 ms
      close A
    open A2
      moved
      to A2: SET a 2`,
  ],
  [
    'a session that cannot move gets the refusal',
    { inFlight: 'close' },
    `
    open A
      connected
    client: CLIENT TRACKING ON, SET a 1
      to A: CLIENT TRACKING ON, SET a 1
    A: +OK|-READONLY You can't write against a read only replica.
      suspect A
      to client: +OK|-READONLY You can't write against a read only replica.`,
  ],
  [
    'passthrough mode ends with its connection',
    { reconnect: true },
    `
    open A
      connected
    client: CLIENT REPLY OFF, SET a 1
      to A: CLIENT REPLY OFF, SET a 1
    reset A
      close A
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'a resent write does not hide the loss from WAIT',
    { reconnect: true, inFlight: 'resend' },
    `
    open A
      connected
    client: SET a 1, SET b 1
      to A: SET a 1, SET b 1
    A: +OK
      to client: +OK
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      moved
      to A2: SET b 1
    A2: +OK
      to client: +OK
    client: WAIT 1 0
      to A2: PING
    A2: +PONG
      to client: :0`,
  ],
  [
    'a lost connection fails the next WAIT',
    { reconnect: true },
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    A: +OK
      to client: +OK
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      moved
    client: WAIT 1 0
      to A2: PING
    A2: +PONG
      to client: :0`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});

test.each([
  ['by a master that survives is resent', 'open A, …, pass 25, eof A, move A, survived, →', 'to B: INCR a'],
  [
    'by a master whose survival is reported late is resent',
    'open A, …, pass 25, eof A, move A, →, pass 480, survived, pass 10',
    'to B: INCR a',
  ],
  [
    'by a master whose survival is not reported within 500 ms is in doubt',
    'open A, …, pass 25, eof A, move A, →, pass 500',
    'IN_DOUBT',
  ],
  [
    'by a master that has lost writes is in doubt',
    'open A, …, pass 25, eof A, move A, survived false, →',
    'IN_DOUBT',
  ],
  [
    'by a master that was down is in doubt',
    'open A, …, pass 25, eof A, move A down, survived, →',
    'IN_DOUBT',
  ],
  ['right behind other data is in doubt', 'open A, …, pass 24, eof A, move A, survived, →', 'IN_DOUBT'],
  ['with a reset is in doubt', 'open A, …, pass 25, reset A, move A, survived, →', 'IN_DOUBT'],
  [
    'after the report of an earlier move is in doubt',
    'failover, survived, open A, …, pass 25, eof A, move A unreported, →',
    'IN_DOUBT',
  ],
])('an unanswered write on a connection that is closed %s', (_, events, outcome) => {
  const history = events
    .replaceAll(', ', '\n')
    .replace('…', 'client: PING, INCR a\nA: +PONG\nhold A 0')
    .replace('→', 'open B\nB: -NOPERM no');
  expect(runHistory(history, {}).actual).toContain(outcome);
});
