import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

// A command is late if it is sent while the sentinels' events are unread, so that a promotion can have preceded it.
test.each<[title: string, options: TestOptions, history: string]>([
  [
    'a read that is sent while the events are known needs no check',
    {},
    `
    open A
      connected
    client: GET a
      to A: GET a
    stall 200
    A: $1|1
      to client: $1|1`,
  ],
  [
    'a late read waits for the next poll',
    {},
    `
    open A
      connected
    stall 51
    client: GET a
      to A: GET a
    A: $1|1
    poll
      to client: $1|1`,
  ],
  [
    'a late read is resent after a move',
    {},
    `
    open A
      connected
    stall 2000
    client: GET a, PING
      to A: GET a, PING
    A: $3|old|+PONG
    hold A -1
    poll
    move A
      dial
      close A
    open B
      moved
      to B: GET a, PING
    B: $3|new|+PONG
      to client: $3|new|+PONG`,
  ],
  [
    'a late read is resent if its reply follows the move',
    {},
    `
    open A
      connected
    stall 2000
    client: GET a
      to A: GET a
    move A
      dial
    poll
    A: $3|old
      close A
    open B
      moved
      to B: GET a`,
  ],
  [
    'a late read passes if it was sent before the earliest promotion',
    {},
    `
    open A
      connected
    stall 51
    client: GET a
      to A: GET a
    hold A 10
    pass 20
    A: $1|1
    poll
      to client: $1|1`,
  ],
  [
    'a late read passes when the failover is aborted',
    {},
    `
    open A
      connected
    stall 200
    client: GET a
      to A: GET a
    A: $1|1
    hold A -1
    poll
    release A
      to client: $1|1`,
  ],
  [
    'a late command that does not depend on the data needs no check',
    {},
    `
    open A
      connected
    stall 200
    client: SELECT 1, PING
      to A: SELECT 1, PING
    A: +OK|+PONG
      to client: +OK|+PONG`,
  ],
  [
    'the error of a late write is checked like a read',
    {},
    `
    open A
      connected
    stall 200
    client: RENAME a b
      to A: RENAME a b
    A: -ERR no such key
    move A
      dial
      to A: INFO
    poll
    A: info(5)
      close A
    open B
      moved
      to B: RENAME a b`,
  ],
  [
    'a late read on a replica needs no check',
    { role: 'replica' },
    `
    open a
      connected
    stall 200
    client: GET a
      to a: GET a
    a: $1|1
      to client: $1|1`,
  ],
  [
    'a late read gets its reply if a reset follows',
    {},
    `
    open A
      connected
    stall 200
    client: GET a
      to A: GET a
    A: $1|1
    reset A
    poll
      suspect A
      close A
      to client: $1|1
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'a late read is resent if the old master has closed the connection',
    {},
    `
    open A
      connected
    stall 2000
    client: GET a
      to A: GET a
    A: $3|old
    eof A
    move A
    poll
      dial
      close A
    open B
      moved
      to B: GET a`,
  ],
  [
    'a late read is resent with a write that came too late',
    {},
    `
    open A
      connected
    stalled
    stall 200
    client: GET a, INCR a
      to A: INFO, GET a, INCR a, INFO
    A: info(20)|$1|1|:2|info(30)
    promote A B 20
      dial
      close A
    poll
    open B
      moved
      to B: INFO, GET a, INCR a, INFO`,
  ],
  [
    'a late read keeps its reply if the write behind it was sent before the promotion',
    {},
    `
    open A
      connected
    stalled
    stall 200
    client: GET a, INCR a, INCR b
      to A: INFO, GET a, INCR a, INCR b, INFO
    A: info(10)|$1|1|:2|:1|info(30)
    promote A B 20
      dial
      close A
      to client: $1|1|-IN_DOUBT|-IN_DOUBT
    poll`,
  ],
  [
    'a write behind a late read gets offsets, which let both keep their replies',
    { inFlight: 'resend' },
    `
    open A
      connected
    stall 60
    client: GET a
      to A: GET a
    client: DEL a
      to A: INFO, DEL a, INFO
    stall 1200
    A: $3|old|info(10)|:1|info(20)
    promote A B 20
      dial
      close A
      to client: $3|old|:1
    poll`,
  ],
  [
    'a late read keeps its reply if a later read was sent in time, so that the answers stay in order',
    { inFlight: 'resend', comparesKeys: true, isResendable: (name) => name === 'get' },
    `
    open A
      connected
    set isPromotionExpected
    stall 60
    client: GET a
      to A: GET a
    poll
    client: GET a
      to A: GET a
    client: INCR z
      to A: INFO, INCR z, INFO
    pass 30
    hold A 10
    stall 1200
    promote A B 20
      dial
    A: $3|old|$3|old
    poll
    pass 200
      half-close A
    pass 3000
      close A
      to client: $3|old|$3|old|-IN_DOUBT`,
  ],
  [
    'a late pop that has timed out keeps its reply if the write behind it was sent in time',
    {},
    `
    open A
      connected
    stall 60
    client: BLPOP q 1
      to A: BLPOP q 1
    poll
    client: INCR n
      to A: INCR n
    stall 3000
    promote A B 20
      dial
    A: *-1|:1
      to A: INFO
    A: info(30)
      close A
      to client: *-1|-IN_DOUBT`,
  ],
  [
    'a late read keeps its reply if the write behind it was answered before the promotion',
    { durable: { replicas: 1, timeoutMs: 5000 } },
    `
    open A
      connected
    stall 60
    client: INCR a, GET b, INCR c
      to A: INFO, INCR a, GET b, INCR c, INFO, PUBLISH, WAIT 1 5000
    poll
    A: info(10)|:1|$1|x|:1|info(15)|:0
    pass 1000
    hold A 10
    pass 1000
    promote A B 20
      dial
    pass 3000
      close A
      to client: -IN_DOUBT|$1|x|-IN_DOUBT`,
  ],
  [
    'a write behind a late read also gets offsets outside the short path',
    {},
    `
    open A
      connected
    stall 60
    client: SELECT 1, GET a
      to A: SELECT 1, GET a
    client: DEL a
      to A: INFO, DEL a, INFO`,
  ],
  [
    'a write gets no offsets once a poll has followed the late read',
    {},
    `
    open A
      connected
    stall 60
    client: GET a
      to A: GET a
    A: $1|1
    poll
      to client: $1|1
    client: DEL a
      to A: DEL a`,
  ],
  [
    'a late read is checked before a write without offsets follows it, even if it has no reply yet',
    {},
    `
    open A
      connected
    stall 60
    client: GET a
      to A: GET a
    poll
    client: DEL a
      to A: DEL a
    stall 1200
    promote A B 20
      dial
      to A: INFO
    A: $3|old|:1|info(30)
      close A
      to client: $3|old|-IN_DOUBT`,
  ],
  [
    'without offsets, a late read is rejected in front of a write in doubt, which its resend could show',
    {},
    `
    open A
      connected
    stalled
    client: INCR z
      to A: INFO, INCR z, INFO
    A: -NOPERM|:1|-NOPERM
      to client: :1
    stall 200
    client: GET a, INCR a
      to A: GET a, INCR a
    A: $1|1|:2
    promote A B 20
      dial
      close A
      to client: -IN_DOUBT|-IN_DOUBT
    poll`,
  ],
  [
    'that read is also rejected if the write is resent',
    { inFlight: 'resend' },
    `
    open A
      connected
    stalled
    client: INCR z
      to A: INFO, INCR z, INFO
    A: -NOPERM|:1|-NOPERM
      to client: :1
    stall 200
    client: GET a, DEL a
      to A: GET a, DEL a
    A: $3|old|:1
    promote A B 20
      dial
      close A
      to client: -IN_DOUBT
    poll
    open B
      moved
      to B: INFO, DEL a, INFO`,
  ],
  [
    'a client that compares keys resends that read if the write has another key',
    { inFlight: 'resend', comparesKeys: true, isResendable: (name) => name === 'get' },
    `
    open A
      connected
    stalled
    client: INCR z
      to A: INFO, INCR z, INFO
    A: -NOPERM|:1|-NOPERM
      to client: :1
    stall 200
    client: GET a, INCR b
      to A: GET a, INCR b
    A: $3|old|:2
    promote A B 20
      dial
      close A
    poll
    open B
      moved
      to B: INFO, GET a, PING, INFO
    B: info(1)|$3|new|+PONG|info(1)
      to client: $3|new|-IN_DOUBT`,
  ],
  [
    'a late read is resent behind a write in doubt',
    {},
    `
    open A
      connected
    stall 200
    client: INCR a
      to A: INCR a
    client: GET a
      to A: GET a
    A: :2|$1|2
    promote A B 20
      dial
      to A: INFO
    A: info(30)
      close A
      to client: -IN_DOUBT
    poll
    open B
      moved
      to B: GET a`,
  ],
  [
    'a late write that a demoted master refuses is resent after the end of the input',
    {},
    `
    open A
      connected
    stall 200
    client: INCR a
      to A: INCR a
    end
    A: -READONLY You can't write against a read only replica.
      suspect A
      dial after 20 ms
    poll
      close A
    open B
      moved
      to B: INCR a`,
  ],
  [
    'a late read inside WATCH is resent, and its transaction is aborted',
    {},
    `
    open A
      connected
    stall 2000
    client: WATCH a, GET a
      to A: WATCH a, GET a
    A: +OK|$3|old
      to client: +OK
    move A
      dial
      close A
    poll
    open B
      moved
      to B: GET a
    B: $3|new
      to client: $3|new
    client: MULTI, SET a 1, EXEC
      to B: MULTI, SET a 1, GET, EXEC
    B: +OK|+QUEUED|-ERR|-EXECABORT
      to client: +OK|+QUEUED|*-1`,
  ],
  [
    'a client-side cache is flushed before it gets the reply to a resent read',
    {},
    `
    open A
      connected
    client: HELLO 3, CLIENT TRACKING on
      to A: HELLO 3, CLIENT TRACKING on
    A: %0|+OK
      to client: %0|+OK
    stall 2000
    client: GET a
      to A: GET a
    A: $3|old
    move A
      dial
      to A: PING
    poll
    A: +PONG
      close A
    open B
      to B: HELLO 3, CLIENT TRACKING on
    B: %0|+OK
      to client: >2|$10|invalidate|_
      moved
      to B: GET a
    B: $3|new
      to client: $3|new`,
  ],
  [
    'no part of a late reply is passed on before the check',
    {},
    `
    open A
      connected
    stall 200
    client: GET a
      to A: GET a
    A: $3|a…
    pass 30
    A: b…
    poll
      to client: $3|ab
    A: c
      to client: c`,
  ],
  [
    'a late reply that arrives in parts is resent after a move',
    {},
    `
    open A
      connected
    stall 2000
    client: GET a
      to A: GET a
    A: $3|o…
    pass 30
    A: l…
    move A
      dial
    poll
    A: d
      close A
    open B
      moved
      to B: GET a`,
  ],
  [
    'a late read is resent before QUIT',
    {},
    `
    open A
      connected
    stall 2000
    client: GET a, QUIT
      to A: GET a, QUIT
    A: $3|old|+OK
    eof A
    move A
    poll
      dial
      close A
    open B
      moved
      to B: GET a, QUIT
    B: $3|new|+OK
      to client: $3|new|+OK
      closed`,
  ],
  [
    'a late read is resent after the end of the input',
    {},
    `
    open A
      connected
    stall 2000
    client: GET a
      to A: GET a
    end
    A: $3|old
    move A
      dial
      close A
    poll
    open B
      moved
      to B: GET a
    B: $3|new
      to client: $3|new
      closed`,
  ],
  [
    'a late write is resent after the end of the input',
    {},
    `
    open A
      connected
    stalled
    stall 200
    client: INCR a
      to A: INFO, INCR a, INFO
    end
    A: info(20)|:1|info(30)
    hold A -1
    poll
    pass 1000
    promote A B 20
      dial
      close A
    open B
      moved
      to B: INFO, INCR a, INFO`,
  ],
  [
    'after the end of the input, a late write has as long as a queued one to reach the new master',
    {},
    `
    open A
      connected
    stalled
    stall 200
    client: INCR a
      to A: INFO, INCR a, INFO
    end
    A: info(20)|:1|info(30)
    hold A -1
    poll
    pass 1000
    promote A B 20
      dial
      close A
    pass 3999
    open B
      moved
      to B: INFO, INCR a, INFO`,
  ],
  [
    'that time counts from the end of the input, and not from the move',
    {},
    `
    open A
      connected
    stalled
    stall 200
    client: INCR a
      to A: INFO, INCR a, INFO
    end
    A: info(20)|:1|info(30)
    hold A -1
    poll
    pass 1000
    promote A B 20
      dial
      close A
    pass 4000
      closed, 0 of 1 unsent`,
  ],
  [
    'a late write does not run long after the end of the input',
    {},
    `
    open A
      connected
    stalled
    stall 200
    client: INCR a
      to A: INFO, INCR a, INFO
    end
    A: info(20)|:1|info(30)
    hold A -1
    poll
    pass 5000
    promote A B 20
      close A
      closed, 0 of 1 unsent`,
  ],
  [
    'in a slow process, reads and writes with offsets are sent at once',
    {},
    `
    open A
      connected
    set hasStallGate
    stalled
    stall 499
    client: GET a
      to A: GET a
    client: INCR a
      to A: INFO, INCR a, INFO`,
  ],
  [
    'after a long stall, a read waits for the poll',
    {},
    `
    open A
      connected
    set hasStallGate
    stall 500
    client: GET a
    poll
      to A: GET a`,
  ],
  [
    'in a failover, a read waits for the poll after a short stall',
    {},
    `
    open A
      connected
    set hasStallGate
    set isPromotionExpected
    stall 30
    client: GET a
    poll
      to A: GET a`,
  ],
  [
    'a batch with PUBLISH waits for the poll, because nothing checks it',
    {},
    `
    open A
      connected
    set hasStallGate
    stalled
    stall 200
    client: GET a, PUBLISH a 1
    poll
      to A: GET a, PUBLISH a 1`,
  ],
  [
    'a write waits for the poll if no stall was recorded, because it gets no offsets',
    {},
    `
    open A
      connected
    set hasStallGate
    stall 200
    client: INCR a
    poll
      to A: INCR a`,
  ],
  [
    'a write waits for the poll if INFO is denied',
    {},
    `
    open A
      connected
    set hasStallGate
    stalled
    client: INCR a
      to A: INFO, INCR a, INFO
    A: -NOPERM|:1|-NOPERM
      to client: :1
    stall 200
    client: INCR a
    poll
      to A: INCR a`,
  ],
  [
    'EXEC waits for the poll, because no offset can precede it',
    {},
    `
    open A
      connected
    set hasStallGate
    client: MULTI, INCR a
      to A: MULTI, INCR a
    A: +OK|+QUEUED
      to client: +OK|+QUEUED
    stalled
    stall 200
    client: EXEC
    poll
      to A: EXEC, INFO`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});

test.each([
  'SCAN 0',
  'XREAD STREAMS a 0',
  'XINFO STREAM a',
  'OBJECT FREQ a',
  'MEMORY USAGE a',
  'ARSCAN a 0 1',
  'TS.READ a',
])('a late %s is resent after a move', (command) => {
  const history = `
    open A
      connected
    stall 2000
    client: ${command}
      to A: ${command}
    A: *0
    hold A -1
    poll
    move A
      dial
      close A
    open B
      moved
      to B: ${command}`;
  const { actual, expected } = runHistory(history, {});
  expect(actual).toBe(expected);
});
