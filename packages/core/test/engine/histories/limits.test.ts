import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

const loss = (name: string, dial: string = 'dial'): string => `reset ${name}
      suspect ${name}
      disconnected
      ${dial}
      close ${name}`;

const start = `
    open A
      connected`;

const afterWrite = `${start}
    client: SET a 1
      to A: SET a 1
    A: +OK
      to client: +OK
    pass 10`;

const move = `move A unreported
      dial
      close A
    open B`;

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'only the read that keeps ending its connection fails',
    { reconnect: true },
    `${start}
    client: GET a, GET large, GET b
      to A: GET a, GET large, GET b
    ${loss('A')}
    open A2
      moved
      to A2: GET a, GET large, GET b
    ${loss('A2', 'dial after 100 ms')}
    open A3
      moved
      to A3: GET a
    A3: $-1
      to A3: GET large
      to client: $-1
    ${loss('A3', 'dial after 100 ms')}
      to client: -IN_DOUBT
    open A4
      moved
      to A4: GET b`,
  ],
  [
    'the stream closes if a command that changes the session keeps ending its connection',
    { reconnect: true },
    `${start}
    client: SELECT 1
      to A: SELECT 1
    ${loss('A')}
    open A2
      moved
      to A2: SELECT 1
    ${loss('A2', 'dial after 100 ms')}
    open A3
      moved
      to A3: SELECT 1
    ${loss('A3', 'dial after 100 ms')}
      closed with MASTER_UNREACHABLE, 1 of 1 unsent`,
  ],
  [
    'a loss does not count against a command that has been blocked for a while',
    { reconnect: true },
    `${start}
    client: XREAD BLOCK 0 STREAMS a 0
      to A: XREAD BLOCK 0 STREAMS a 0
    pass 1001
    ${loss('A')}
    open A2
      moved
      to A2: XREAD BLOCK 0 STREAMS a 0
    ${loss('A2')}`,
  ],
  [
    'a command that controls the server is not resent',
    { reconnect: true, inFlight: 'resend' },
    `${start}
    client: CLIENT KILL ID 5, CLIENT PAUSE 9, CLIENT UNBLOCK 5, SHUTDOWN, CLIENT LIST
      to A: CLIENT KILL ID 5, CLIENT PAUSE 9, CLIENT UNBLOCK 5, SHUTDOWN, CLIENT LIST
    ${loss('A')}
      to client: -IN_DOUBT|-IN_DOUBT|-IN_DOUBT|-IN_DOUBT
    open B
      moved
      to B: CLIENT LIST`,
  ],
  [
    'the timeout of a blocking command starts when the one before it returns',
    { reconnect: true, inFlight: 'resend' },
    `${start}
    client: BLPOP a 5, BLPOP b 5, BLPOP c 5
      to A: BLPOP a 5, BLPOP b 5, BLPOP c 5
    pass 5000
    A: *-1
      to client: *-1
    pass 2000
    ${loss('A')}
    open B
      moved
      to B: BLPOP b 3, BLPOP c 5`,
  ],
  [
    'a timeout does not hide that a transaction may have run',
    { reconnect: true, inFlight: 'resend', masterTimeoutMs: 50 },
    `${start}
    client: MULTI, EXEC, GET a
      to A: MULTI, EXEC, GET a
    ${loss('A')}
    pass 50
      to client: -IN_DOUBT|-IN_DOUBT|-TIMED_OUT`,
  ],
  [
    'a timeout does not hide that a transaction has run',
    { masterTimeoutMs: 50 },
    `${start}
    client: PING, MULTI, INCR a, EXEC
      to A: PING, MULTI, INCR a, EXEC
    A: -LOADING Redis is loading|+OK|+QUEUED|*1|:1
      suspect A
      dial after 20 ms
      close A
    pass 50
      to client: -TIMED_OUT|+OK|+QUEUED|*1|:1`,
  ],
  [
    'a lossy failover does not close a strict stream that never wrote',
    { inFlight: 'close' },
    `${start}
    failover lossy
    ${move}
      moved`,
  ],
  [
    'a lossy failover does not close a strict stream whose writes were replicated in time',
    { inFlight: 'close' },
    `${afterWrite}
    failover lossy 9
    ${move}
      moved`,
  ],
  [
    'a lossy failover closes a strict stream with a write that was not replicated in time',
    { inFlight: 'close' },
    `${afterWrite}
    failover lossy 10
    ${move}
      closed`,
  ],
  [
    'a strict stream closes if the earlier of two failovers may have lost its write',
    { inFlight: 'close' },
    `${afterWrite}
    failover lossy
    failover lossy 9
    ${move}
      closed`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
