import { expect, test } from 'vitest';
import { RecentWrites } from '../../../src/connection/recent-writes.ts';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'reads go to a replica, with the settings',
    { readReplicas: true },
    `
    open A
      connected
    client: SELECT 1
      to A: SELECT 1
    client: GET a
      dial a replica for 5000 ms
    A: +OK
      to client: +OK
    open r
      to r: SELECT 1
    r: +OK
      to r: GET a
    r: $-1
      to client: $-1`,
  ],
  [
    'later settings are replayed on the replica too',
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
    client: SELECT 1
      to A: SELECT 1
    A: +OK
      to client: +OK
    client: GET a
      to r: SELECT 1
    r: +OK
      to r: GET a`,
  ],
  [
    "reads go to the master shortly after the client's own write",
    { readReplicas: true },
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    client: GET a
      to A: GET a
    pass 200
    A: +OK|$1|1
      to client: +OK|$1|1
    pass 99
    client: GET a
      to A: GET a
    A: $1|1
      to client: $1|1
    pass 1
    client: GET a
      dial a replica for 5000 ms`,
  ],
  [
    'reads go to the master while a key is watched',
    { readReplicas: true },
    `
    open A
      connected
    client: WATCH a
      to A: WATCH a
    client: GET a
      to A: GET a`,
  ],
  [
    'a subscription does not matter with RESP3',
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
      to r: GET a`,
  ],
  [
    'independent commands do not wait for each other, and replies keep their order',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    client: PUBLISH a 1
      to A: PUBLISH a 1
    client: GET b
      to r: GET b
    r: $1|a|$1|b
      to client: $1|a
    A: :1
      to client: :1|$1|b`,
  ],
  [
    'a write waits for earlier reads',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    client: DEL a
    r: $1|a
      to A: DEL a
      to client: $1|a`,
  ],
  [
    'a read that the replica refuses goes to the master, as do the next ones',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    r: -LOADING Redis is loading
      suspect r
      close r
      to A: GET a
    A: $1|a
      to client: $1|a
    client: GET b
      to A: GET b
    A: $1|b
      to client: $1|b
    pass 1000
    client: GET c
      dial a replica for 5000 ms`,
  ],
  [
    "a lost read keeps its place before the master's replies",
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    open r
      to r: GET a
    client: PUBLISH a 1
      to A: PUBLISH a 1
    reset r
    A: :1
      suspect r
      close r
      to A: GET a, PING
    A: $1|a|+PONG
      to client: $1|a|:1`,
  ],
  [
    'a move requeues the reads between its own commands',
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
      to B: GET a, PING`,
  ],
  [
    'without a replica, the master answers',
    { readReplicas: true },
    `
    open A
      connected
    client: GET a
      dial a replica for 5000 ms
    refuse replica
      close the dial
      to A: GET a`,
  ],
  [
    'reads continue after the master has crashed, until a command needs it',
    { readReplicas: true },
    `
    open A
      connected
    reset A
      suspect A
      dial
      dial a replica for 1000 ms
      close A
    open r
    client: GET a
      to r: GET a
    r: $-1
      to client: $-1
    client: SET a 1
      closed with MASTER_UNREACHABLE, 1 of 1 unsent`,
  ],
  [
    'reads continue after the master has crashed, until no replica is left',
    { readReplicas: true },
    `
    open A
      connected
    reset A
      suspect A
      dial
      dial a replica for 1000 ms
      close A
    open r
    reset r
      suspect r
      close r
      dial a replica for 1000 ms
    refuse replica
      close the dial
      closed with MASTER_UNREACHABLE`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});

test.each([1, 2, 3, 4])(
  'a queued read proceeds if `afterWriteMs` expires after %i readings of the clock',
  (readings) => {
    let left = readings;
    const recentWrites = new RecentWrites(100, () => (left-- > 0 ? 0 : 100));
    const history = `
    open A
    client: SET a 1
    client: GET a
    A: +OK|:0|:1`;
    const { actual } = runHistory(history, { recentWrites, durable: { replicas: 1, timeoutMs: 500 } });
    expect(actual).toMatch(/A: \+OK[^]*(?:to A: GET a|dial a replica)/);
  },
);
