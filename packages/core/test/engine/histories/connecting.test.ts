import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'a failed dial closes the stream',
    {},
    `
    client: GET a
    refuse
      closed with refused, 1 of 1 unsent`,
  ],
  [
    'with `reconnect`, a failed dial rejects the queued commands and is retried',
    { reconnect: true },
    `
    client: GET a
    refuse
      close the dial
      dial after 100 ms
      to client: -MASTER_UNREACHABLE
    open A
      connected`,
  ],
  [
    'with a connect timeout, only later dials are retried',
    { reconnect: true, connectTimeoutMs: 5 },
    `
    refuse
      closed with refused`,
  ],
  [
    '`failFast` applies to a move, but not after a loss',
    { reconnect: true, failFast: true, connectTimeoutMs: 5 },
    `
    open A
      connected
    move A
      dial for 5 ms once
      close A
    open B
      moved
    reset B
      suspect B
      disconnected
      dial
      close B`,
  ],
  [
    'a timeout does not interrupt the dial',
    { masterTimeoutMs: 50 },
    `
    client: GET a
    pass 49
    pass 1
      to client: -TIMED_OUT
    open A
      connected`,
  ],
  [
    'a timeout in a hold replaces the connection, and aborts the transaction',
    { masterTimeoutMs: 50 },
    `
    open A
      connected
    hold A
    client: MULTI, SET a 1
    pass 50
      dial after 20 ms
      close A
      to client: -TIMED_OUT|-TIMED_OUT
    open A2
      to A2: MULTI
    A2: +OK
      to A2: GET`,
  ],
  [
    'a timeout closes a strict stream',
    { inFlight: 'close', masterTimeoutMs: 50 },
    `
    open A
      connected
    hold A
    client: GET a
    pass 50
      closed with TIMED_OUT, 1 of 1 unsent`,
  ],
  [
    'a timeout does not overtake a reply',
    { masterTimeoutMs: 50 },
    `
    open A
      connected
    client: GET a
      to A: GET a
    hold A
    client: GET b
    pass 50
      dial after 20 ms
    A: $-1
      close A
      to client: $-1
    pass 50
      to client: -TIMED_OUT`,
  ],
  [
    'a write that may have run is in doubt if it cannot be resent',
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
    refuse
      close the dial
      dial after 100 ms
      to client: -IN_DOUBT|-MASTER_UNREACHABLE`,
  ],
  [
    'QUIT needs no server',
    {},
    `
    client: QUIT
      to client: +OK
      closed`,
  ],
  [
    'the commands of a transaction are replayed only after MULTI has succeeded',
    {},
    `
    open A
      connected
    client: MULTI, INCR a
      to A: MULTI, INCR a
    A: +OK|+QUEUED
      to client: +OK|+QUEUED
    move A
      dial
      close A
    open B
      to B: MULTI
    B: -NOPERM no
      closed with AUTH_REFUSED`,
  ],
  [
    'a transaction that changes during its replay is replayed again',
    { masterTimeoutMs: 50 },
    `
    open A
      connected
    client: MULTI
      to A: MULTI
    A: +OK
      to client: +OK
    move A
      dial
      close A
    open B
      to B: MULTI
    client: INCR a
    pass 50
      to client: -TIMED_OUT
    B: +OK
      close B
      dial
    open B2
      to B2: MULTI
    B2: +OK
      to B2: GET`,
  ],
  [
    'half a message on a connection that breaks during the replay is dropped',
    { reconnect: true },
    `
    open A
      connected
    client: SUBSCRIBE a, PSUBSCRIBE b
      to A: SUBSCRIBE a, PSUBSCRIBE b
    A: *3|$9|subscribe|$1|a|:1|*3|$10|psubscribe|$1|b|:2
      to client: *3|$9|subscribe|$1|a|:1|*3|$10|psubscribe|$1|b|:2
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      to A2: SUBSCRIBE a, PSUBSCRIBE b
    A2: *3|$9|subscribe|$1|a|:1|*3|$7|message|$1|…
    reset A2
      close A2
      dial after 100 ms
    open A3
      to A3: SUBSCRIBE a, PSUBSCRIBE b
    A3: *3|$9|subscribe|$1|a|:1|*3|$10|psubscribe|$1|b|:2|*3|$7|message|$1|a|$2|hi
      moved
      to client: *3|$7|message|$1|a|$2|hi`,
  ],
  [
    'a setting that older servers lack is optional',
    {},
    `
    open A
      connected
    client: CLIENT SETINFO a b
      to A: CLIENT SETINFO a b
    A: +OK
      to client: +OK
    move A
      dial
      close A
    open B
      to B: CLIENT SETINFO a b
    B: -ERR no
      moved`,
  ],
  [
    'a replay that a busy server refuses is repeated',
    {},
    `
    open A
      connected
    client: CLIENT SETNAME a
      to A: CLIENT SETNAME a
    A: +OK
      to client: +OK
    move A
      dial
      close A
    open B
      to B: CLIENT SETNAME a
    B: -BUSY script
      close B
      dial after 100 ms
    open B2
      to B2: CLIENT SETNAME a
    B2: +OK
      moved`,
  ],
  [
    'the replay of a transaction that a demoted server refuses is repeated',
    {},
    `
    open A
      connected
    client: MULTI, SET a 1
      to A: MULTI, SET a 1
    A: +OK|+QUEUED
      to client: +OK|+QUEUED
    move A
      dial
      close A
    open B
      to B: MULTI
    B: +OK
      to B: SET a 1
    B: -READONLY You can't write against a read only replica.
      close B
      dial after 100 ms
    open C
      to C: MULTI`,
  ],
  [
    'the replay of a transaction is not repeated after NOREPLICAS, if the master is not known to lack replicas',
    {},
    `
    open A
      connected
    client: MULTI, SET a 1
      to A: MULTI, SET a 1
    A: +OK|+QUEUED
      to client: +OK|+QUEUED
    move A
      dial
      close A
    open B
      to B: MULTI
    B: +OK
      to B: SET a 1
    B: -NOREPLICAS Not enough good replicas
      moved`,
  ],
  [
    'tracking is required',
    {},
    `
    open A
      connected
    client: CLIENT TRACKING ON
      to A: CLIENT TRACKING ON
    A: +OK
      to client: +OK
    move A
      dial
      to A: PING
    A: +PONG
      close A
    open B
      to B: CLIENT TRACKING ON
    B: -ERR no
      closed with PROTOCOL_ERROR`,
  ],
  [
    'a client-side cache is flushed',
    {},
    `
    open A
      connected
    client: HELLO 3, CLIENT TRACKING ON
      to A: HELLO 3, CLIENT TRACKING ON
    A: %0|+OK
      to client: %0|+OK
    move A
      dial
      to A: PING
    A: +PONG
      close A
    open B
      to B: HELLO 3, CLIENT TRACKING ON
    B: %0|+OK
      to client: >2|$10|invalidate|_
      moved`,
  ],
  [
    'a refused password is renewed once',
    { credentials: { username: 'app', password: 'new' } },
    `
    open A
      connected
    client: SELECT 1, AUTH app old
      to A: SELECT 1, AUTH app old
    A: +OK|+OK
      to client: +OK|+OK
    move A
      dial
      close A
    open B
      to B: SELECT 1, AUTH app old
    B: +OK|-WRONGPASS no
      close B
      dial to renew credentials
    open B2
      to B2: AUTH app new, SELECT 1
    B2: -WRONGPASS no
      closed with AUTH_REFUSED`,
  ],
  [
    'the password of another user renews nothing',
    { credentials: { username: 'other', password: 'new' } },
    `
    open A
      connected
    client: AUTH app old
      to A: AUTH app old
    A: +OK
      to client: +OK
    move A
      dial
      close A
    open B
      to B: AUTH app old
    B: -WRONGPASS no
      close B
      dial to renew credentials
    open B2
      to B2: AUTH app old`,
  ],
  [
    '`replacesUser` changes the user',
    { replacesUser: true, credentials: { username: 'other', password: 'new' } },
    `
    open A
      connected
    client: AUTH app old
      to A: AUTH app old
    A: +OK
      to client: +OK
    move A
      dial to replace credentials
      close A
    open B
      to B: AUTH other new`,
  ],
  [
    'the login of an earlier user may fail',
    {},
    `
    open A
      connected
    client: AUTH a 1, SELECT 1, AUTH b 2
      to A: AUTH a 1, SELECT 1, AUTH b 2
    A: +OK|+OK|+OK
      to client: +OK|+OK|+OK
    move A
      dial
      close A
    open B
      to B: AUTH a 1, SELECT 1, AUTH b 2
    B: -WRONGPASS no|+OK|+OK
      moved`,
  ],
  [
    "NOAUTH proves that the resolver's password is gone",
    { shareCredentials: false, hasPassword: true },
    `
    client: GET a
    open A
      to A: RESET, PING
    A: +RESET|-NOAUTH no
      connected
      to A: GET a`,
  ],
  [
    "without NOAUTH after RESET, the client gets a connection that never had the resolver's password",
    { shareCredentials: false, hasPassword: true },
    `
    client: GET a
    open A
      to A: RESET, PING
    A: +RESET|+PONG
      close A
      dial without a password
    open A2
      to A2: RESET, PING
    A2: -ERR unknown command|+PONG
      connected
      to A2: GET a`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
