import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

/** The transaction came too late for B, and is resent there. */
const lateTransaction = `open A
      connected
    set isPromotionExpected
    client: MULTI, INCR a, EXEC
      to A: INFO, MULTI, INCR a, EXEC, INFO
    move A down
      dial
    A: info(100)
    pass 200
    open B
      to B: INFO
    B: promoted(100)
      close A
      moved
      to B: INFO, MULTI, INCR a, EXEC, INFO
    B: info(100)|+OK
      to client: +OK`;

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'a transaction that comes too late for a second server is not in doubt',
    {},
    `
    ${lateTransaction}
    move B down
      dial
    pass 200
    open C
      to C: INFO
    C: promoted(100)
      close B
      to C: MULTI
    C: +OK
      moved
      to C: INCR a, EXEC, INFO`,
  ],
  [
    'the replies to the queued commands of a resent transaction need no reply check',
    {},
    `
    ${lateTransaction}
    move B
      dial
    B: +QUEUED
      to client: +QUEUED`,
  ],
  [
    'a refusal by the next server does not hide that a transaction is in doubt',
    { reconnect: true },
    `
    open A
      connected
    client: MULTI, INCR a, INCR b, EXEC
      to A: MULTI, INCR a, INCR b, EXEC
    A: +OK
      to client: +OK
    reset A
      suspect A
      disconnected
      dial
      close A
    open B
      to B: MULTI
    B: +OK
      moved
      to B: INCR a, INCR b, GET, EXEC
    B: +QUEUED|-OOM no memory|-ERR|-EXECABORT
      to client: +QUEUED|-IN_DOUBT|-IN_DOUBT`,
  ],
  [
    'a refusal by the next server does not hide that a transaction has run',
    {},
    `
    open A
      connected
    client: WAIT 1 5, MULTI, INCR b, EXEC, SET c 1
      to A: WAIT 1 5, MULTI, INCR b, EXEC, SET c 1
    A: -UNBLOCKED force unblock from blocking operation, instance state changed|+OK|+QUEUED|*1|:1|+OK
      suspect A
      dial after 20 ms
      close A
    open B
      moved
      to B: PUBLISH, WAIT 1 5, MULTI, INCR b, GET, EXEC, PING
    B: :0|:1|+OK|-OOM no memory|-ERR|-EXECABORT|+PONG
      to client: :1|+OK|+QUEUED|*1|:1|+OK`,
  ],
  [
    'the errors of the commands around a transaction that is in doubt are passed on',
    { reconnect: true },
    `
    open A
      connected
    client: PING, MULTI, INCR a, EXEC, MULTI, GET b
      to A: PING, MULTI, INCR a, EXEC, MULTI, GET b
    reset A
      suspect A
      disconnected
      dial
      close A
    open B
      moved
      to B: PING, MULTI, GET, GET, EXEC, MULTI, GET b
    B: -BUSY script|+OK|-ERR|-ERR|-EXECABORT|+OK|-BUSY script
      to client: -BUSY script|+OK|-IN_DOUBT|-IN_DOUBT|+OK|-BUSY script`,
  ],
  [
    'a write behind an unanswered MULTI is in doubt, because the server may have refused the MULTI',
    { reconnect: true },
    `
    open A
      connected
    client: MULTI, INCR a
      to A: MULTI, INCR a
    reset A
      suspect A
      disconnected
      dial
      close A
    open B
      moved
      to B: MULTI, GET
    B: -NOPERM no|-ERR
      to client: -NOPERM no|-IN_DOUBT`,
  ],
  [
    'a write behind an accepted MULTI is queued again',
    { reconnect: true },
    `
    open A
      connected
    client: MULTI, INCR a
      to A: MULTI, INCR a
    A: +OK
      to client: +OK
    reset A
      suspect A
      disconnected
      dial
      close A
    open B
      to B: MULTI
    B: +OK
      moved
      to B: INCR a`,
  ],
  [
    'the scripts of an open transaction are loaded before it is opened again',
    { reconnect: true },
    `
    open A
      connected
    client: SCRIPT LOAD return, MULTI, EVALSHA 63143b6f8007b98c53ca2149822777b3566f9241 0
      to A: SCRIPT LOAD return, MULTI, EVALSHA 63143b6f8007b98c53ca2149822777b3566f9241 0
    A: +digest|+OK
      to client: +digest|+OK
    reset A
      suspect A
      disconnected
      dial
      close A
    open B
      to B: SCRIPT LOAD return, MULTI`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
