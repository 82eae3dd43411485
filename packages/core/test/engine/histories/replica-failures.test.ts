import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'a read goes to the master until the last write is answered',
    { readReplicas: true },
    `
    open A
      connected
    client: SET a 1, SET b 1
      to A: SET a 1, SET b 1
    A: +OK
      to client: +OK
    pass 200
    client: GET b
      to A: GET b`,
  ],
  [
    'a read goes to the replica once the last write was answered long enough ago',
    { readReplicas: true },
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    A: +OK
      to client: +OK
    pass 100
    client: GET a
      dial a replica for 5000 ms`,
  ],
  [
    'a failed command does not hide the WATCH behind it',
    { readReplicas: true },
    `
    open A
      connected
    client: SELECT 99, WATCH a
      to A: SELECT 99, WATCH a
    A: -ERR range
      to client: -ERR range
    client: GET a
      to A: GET a`,
  ],
  [
    'a push from the replica is dropped',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    r: >2|$1|a|$1|b|$1|x
      to client: $1|x`,
  ],
  [
    'a read in flight on the replica survives a move of an idle master',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    move A
      dial
      close A
    r: $1|x
      to client: $1|x`,
  ],
  [
    'a read in flight on the replica is resent if the replica fails before there is a new master',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    move A
      dial
      close A
    reset r
      suspect r
      close r
    open B
      moved
      to B: GET a`,
  ],
  [
    'an idle replica connection survives a move',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    r: $1|x
      to client: $1|x
    client: PING
      to A: PING
    move A
      dial
    pass 100
      close A`,
  ],
  [
    'after a move that requeued reads, the next one goes to a replica again',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    client: PING
      to A: PING
    move A
      dial
    pass 100
      close A
      close r
    open B
      moved
      to B: GET a, PING
    B: $1|x|+PONG
      to client: $1|x|+PONG
    client: GET b
      dial a replica for 5000 ms
    open s
      to s: GET b
    s: $1|y
      to client: $1|y`,
  ],
  [
    'a push is never inserted into a reply that the client has in part',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    r: $3|a…
    pass 25
    r: b…
      to client: $3|ab
    A: >2|$1|a|$1|b
    move A down
      dial
      close A
      close r
      closed`,
  ],
  [
    "a lost read is requeued only after the master's incomplete push",
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    A: >2|$1|a|$1|…
    reset r
    A: b
      suspect r
      close r
      to A: GET a
      to client: >2|$1|a|$1|b`,
  ],
  [
    'an idle replica is left at once, and is not suspected after a move',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    r: $1|x
      to client: $1|x
    client: PING
      to A: PING
    move r
      close r`,
  ],
  [
    'a script that was in flight on a replica is in doubt',
    { readReplicas: true, replicaCommands: ['eval'] },
    `
    open A
      connected
    client: EVAL a 0
      dial a replica for 5000 ms
    open r
      to r: EVAL a 0
    reset r
      suspect r
      close r
      to client: -IN_DOUBT`,
  ],
  [
    'the master answers a refused read even for a session that cannot move',
    { readReplicas: true, inFlight: 'close' },
    `
    open A
      connected
    client: EVALSHA unknown 0
      to A: EVALSHA unknown 0
    A: :1
      to client: :1
    pass 100
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    r: -LOADING Redis is loading
      suspect r
      close r
      to A: GET a`,
  ],
  [
    'a replica that refuses a setting gets no reads',
    { readReplicas: true },
    `
    open A
      connected
    client: SELECT 1
      to A: SELECT 1
    A: +OK
      to client: +OK
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: SELECT 1
    r: -ERR range
      close r
      to A: GET a`,
  ],
  [
    'a replica that closes during the replay gets no reads',
    { readReplicas: true },
    `
    open A
      connected
    client: SELECT 1
      to A: SELECT 1
    A: +OK
      to client: +OK
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: SELECT 1
    reset r
      close r
      to A: GET a`,
  ],
  [
    "a replica connection that keeps the resolver's password gets no reads",
    { readReplicas: true, shareCredentials: false, hasPassword: true },
    `
    open A
      to A: RESET, PING
    A: +RESET|-NOAUTH no
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: RESET, PING
    r: +RESET|+PONG
      close r
      dial a replica for 5000 ms without a password`,
  ],
  [
    'reads do not continue after a crash in a transaction',
    { readReplicas: true },
    `
    open A
      connected
    client: MULTI
      to A: MULTI
    A: +OK
      to client: +OK
    reset A
      suspect A
      close A
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'reads do not continue after a crash while a key is watched',
    { readReplicas: true },
    `
    open A
      connected
    client: WATCH a
      to A: WATCH a
    A: +OK
      to client: +OK
    reset A
      suspect A
      close A
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'reads do not continue after a crash if the client has a subscription',
    { readReplicas: true },
    `
    open A
      connected
    client: SUBSCRIBE a
      to A: SUBSCRIBE a
    A: *3|$9|subscribe|$1|a|:1
      to client: *3|$9|subscribe|$1|a|:1
    reset A
      suspect A
      close A
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'a read in flight on the replica counts as unsent if a crash of the master closes the stream',
    { readReplicas: true },
    `
    open A
      connected
    client: HELLO 3, SUBSCRIBE a
      to A: HELLO 3, SUBSCRIBE a
    A: %0|>3|$9|subscribe|$1|a|:1
      to client: %0|>3|$9|subscribe|$1|a|:1
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: HELLO 3
    r: %0
      to r: GET a
    reset A
      suspect A
      close A
      closed with MASTER_UNREACHABLE, 1 of 1 unsent`,
  ],
  [
    'a crash of the master is reported as a loss when a command needs the master',
    { readReplicas: true },
    `
    open A
      connected
    set isVerbose
    reset A
      suspect A
      dial
      dial a replica for 1000 ms
      close A
    client: SET a 1
      closed with MASTER_UNREACHABLE, 1 of 1 unsent
      as a loss The connection to A:6379 was lost.`,
  ],
  [
    'a crash of the master is reported as a loss when no replica is left',
    { readReplicas: true },
    `
    open A
      connected
    set isVerbose
    reset A
      suspect A
      dial
      dial a replica for 1000 ms
      close A
    refuse replica
      close the dial
      closed with MASTER_UNREACHABLE
      as a loss The connection to A:6379 was lost.`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
