import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'a blocked XREAD is resent with the last ID of its stream',
    {},
    `
    open A
      connected
    client: XREAD BLOCK 0 STREAMS s $
      to A: XREVRANGE s + - COUNT 1, XREAD BLOCK 0 STREAMS s $
    A: *1|*2|$16|1700000000000-12|*0
    move A
      dial
    pass 25
      close A
    open B
      moved
      to B: XREAD BLOCK 0 STREAMS s 1700000000000-12`,
  ],
  [
    'a read on the replica does not overtake a change of the database',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    r: $-1
      to client: $-1
    client: PING, SELECT 1
      to A: PING, SELECT 1
    client: GET a
    A: +PONG|+OK
      to r: SELECT 1
      to client: +PONG|+OK`,
  ],
  [
    'a change of the database waits for the reads on the replica',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    client: SELECT 1
    r: $-1
      to A: SELECT 1
      to client: $-1`,
  ],
  [
    'a write that is pipelined behind a read does not go to the replica',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a, SET a 1
      dial a replica for 5000 ms
    open r
      to r: GET a
    r: $-1
      to A: SET a 1
      to client: $-1`,
  ],
  [
    'a write is recent from its own reply on, not from that of a later command',
    { readReplicas: true },
    `
    open A
      connected
    client: SET a 1, PING
      to A: SET a 1, PING
    A: +OK
      to client: +OK
    pass 100
    client: GET a
      dial a replica for 5000 ms`,
  ],
  [
    '`replicaCommands` sends further commands to the replica',
    { readReplicas: true, replicaCommands: ['echo'] },
    `
    open A
      connected
    client: PING
      to A: PING
    A: +PONG
      to client: +PONG
    client: ECHO a
      dial a replica for 5000 ms`,
  ],
  [
    'a client in MONITOR mode stays on the master',
    { readReplicas: true },
    `
    open A
      connected
    client: MONITOR
      to A: MONITOR
    A: +OK
      to client: +OK
    client: GET a
      to A: GET a`,
  ],
  [
    'an incomplete AUTH of a permitted size is collected',
    { inFlight: 'close', shareCredentials: false },
    `
    open A
      to A: RESET, PING
    A: +RESET|-NOAUTH no
      connected
    client: *2|$4|AUTH|$16384`,
  ],
  [
    'a command with too many arguments before AUTH goes to the server at once',
    { inFlight: 'close', shareCredentials: false },
    `
    open A
      to A: RESET, PING
    A: +RESET|-NOAUTH no
      connected
    client: *100000|$3|DEL
      to A: an incomplete command`,
  ],
  [
    'an incomplete command is no reason to send anything before there is a connection',
    { inFlight: 'close', shareCredentials: false },
    `
    client: *2|$3|GET|$200000
    open A
      to A: RESET, PING`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
