import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'a transaction is replayed again if the new master has no replicas yet',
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
    set lacksReplicas
    B: +OK
      to B: SET a 1
    B: -NOREPLICAS Not enough good replicas
      close B
      dial after 100 ms`,
  ],
  [
    'a transaction is not replayed again after an error that has nothing to do with replicas',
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
    set lacksReplicas
    B: +OK
      to B: SET a 1
    B: -OOM no
      moved`,
  ],
  [
    'a server without HIMPORT is accepted',
    {},
    `
    open A
      connected
    client: HIMPORT PREPARE set a
      to A: HIMPORT PREPARE set a
    A: +OK
      to client: +OK
    move A
      dial
      close A
    open B
      to B: HIMPORT PREPARE set a
    B: -ERR unknown command
      moved`,
  ],
  [
    'without new credentials, a refused replay is tried once more with the last login first',
    {},
    `
    open A
      connected
    client: SELECT 1, AUTH secret
      to A: SELECT 1, AUTH secret
    A: +OK|+OK
      to client: +OK|+OK
    move A
      dial
      close A
    open B
      to B: SELECT 1, AUTH secret
    B: -NOAUTH no|+OK
      close B
      dial to renew credentials
    open B2
      to B2: AUTH secret, SELECT 1
    B2: +OK|+OK
      moved`,
  ],
  [
    'a replica that is loading is no reason to renew the password',
    { readReplicas: true },
    `
    open A
      connected
    client: AUTH secret
      to A: AUTH secret
    A: +OK
      to client: +OK
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: AUTH secret
    r: -LOADING Redis is loading
      close r
      to A: GET a`,
  ],
  [
    'the last lines of MONITOR are read before a move',
    {},
    `
    open A
      connected
    client: MONITOR
      to A: MONITOR
    A: +OK
      to client: +OK
    move A
      dial
      to A: PING
    A: +1.5 [0 lua] "GET"|+PONG
      close A
      to client: +1.5 [0 lua] "GET"`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
