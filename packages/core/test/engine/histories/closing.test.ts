import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'a closed resolver ends the attempts to reconnect',
    { reconnect: true },
    `
    refuse master MASTER_UNREACHABLE
      close the dial
      dial after 100 ms
    refuse master CLOSED
      closed with CLOSED`,
  ],
  [
    'a strict stream does not dial again after a failed attempt',
    { reconnect: true, inFlight: 'close' },
    `
    refuse
      closed with refused`,
  ],
  [
    '`failFast` also applies after a failed replay',
    { failFast: true, database: 1 },
    `
    open A
      to A: SELECT 1
    reset A
      close A
      dial after 100 ms once`,
  ],
  [
    'a timeout reports why the last attempt to connect failed',
    { masterTimeoutMs: 50 },
    `
    client: GET a
    retry AUTH_REFUSED
    pass 50
      to client: -AUTH_REFUSED`,
  ],
  [
    'a timeout does not prolong the wait for the old master',
    { masterTimeoutMs: 80 },
    `
    open A
      connected
    client: GET a
      to A: GET a
    move A
      dial
    client: GET b
    pass 100
      close A`,
  ],
  [
    'a MULTI that is rejected alone opens no transaction',
    { reconnect: true },
    `
    client: MULTI
    refuse
      close the dial
      dial after 100 ms
      to client: -MASTER_UNREACHABLE
    open A
      connected`,
  ],
  [
    'a connection that is not held waits for no promotion',
    {},
    `
    open A
      connected
    promotion 10
    reset A
      suspect A
      close A
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'a reader that loses its connection in a hold waits for no promotion',
    { role: 'replica' },
    `
    open a
      connected
    hold a 10
    reset a
      suspect a
      close a
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'a server that closes after QUIT is not suspected',
    {},
    `
    open A
      connected
    client: QUIT
      to A: QUIT
    eof A
      close A
      closed with MASTER_UNREACHABLE, 1 of 1 unsent`,
  ],
  [
    'commands that were sent without a record close the stream, even if their MULTI failed',
    { reconnect: true },
    `
    open A
      connected
    client: MULTI, SUBSCRIBE a, PING
      to A: MULTI, SUBSCRIBE a, PING
    A: -NOPERM no
      to client: -NOPERM no
    reset A
      close A
      closed with MASTER_UNREACHABLE`,
  ],
  [
    'a subscriber in passthrough mode gets no PING, whose reply it would see',
    {},
    `
    open A
      connected
    client: SUBSCRIBE a, CLIENT REPLY SKIP
      to A: SUBSCRIBE a, CLIENT REPLY SKIP
    A: *3|$9|subscribe|$1|a|:1|-ERR no
      to client: *3|$9|subscribe|$1|a|:1|-ERR no
    move A
      close A
      closed`,
  ],
  [
    'a plain command does not make a connection movable again after CLIENT REPLY SKIP',
    {},
    `
    open A
      connected
    client: CLIENT REPLY SKIP, PING, SELECT 1
      to A: CLIENT REPLY SKIP, PING, SELECT 1
    A: +OK
      to client: +OK
    client: GET a
      to A: GET a
    move A
      close A
      closed`,
  ],
  [
    'end() before the first connection closes the stream',
    {},
    `
    end
      closed`,
  ],
  [
    'end() does not bypass flow control',
    {},
    `
    open A
      connected
    set isCongested
    client: SET a 1
    end
    set isCongested false
      to A: SET a 1`,
  ],
  [
    'end() lets a WAIT with a timeout finish',
    {},
    `
    open A
      connected
    client: WAIT 1 100
      to A: WAIT 1 100
    end
    A: :1
      to client: :1
      closed`,
  ],
  [
    'end() half-closes a connection once',
    {},
    `
    open A
      connected
    client: BLPOP a 0
      to A: BLPOP a 0
    end
      half-close A
    hold A`,
  ],
  [
    'a blocking command in a transaction is not cancelled',
    {},
    `
    open A
      connected
    client: MULTI, BLPOP a 0, EXEC
      to A: MULTI, BLPOP a 0, EXEC
    end
    A: +OK
      to client: +OK`,
  ],
  [
    "a loss names the server, and has the socket's error as its cause",
    {},
    `
    open A
      connected
    set isVerbose
    reset A ECONNRESET
      suspect A
      close A
      closed with MASTER_UNREACHABLE
      as a loss The connection to A:6379 was lost: ECONNRESET (ECONNRESET)`,
  ],
  [
    'a strict stream that may have lost writes closes with the earlier loss',
    { reconnect: true, inFlight: 'close' },
    `
    open A
      connected
    client: SET z 1
      to A: SET z 1
    A: +OK
      to client: +OK
    set isVerbose
    reset A
      suspect A
      disconnected
      dial
      close A
    open B
      closed with MASTER_UNREACHABLE
      as a loss The connection to A:6379 was lost.`,
  ],
  [
    'a failed dial is no loss',
    {},
    `
    set isVerbose
    refuse
      closed with refused
      not as a loss refused`,
  ],
  [
    'IN_DOUBT says why a read or a write has no reply',
    { reconnect: true },
    `
    open A
      connected
    set isVerbose
    client: GET a, INCR a
      to A: GET a, INCR a
    reset A
      suspect A
      disconnected
      dial
      close A
      to client: -IN_DOUBT The connection was lost, so GET has no reply. It was not resent, because a later write may have run.|-IN_DOUBT The connection was lost, so whether INCR took effect is unknown. Check before you retry it.`,
  ],
  [
    'IN_DOUBT says that the master changed',
    {},
    `
    open A
      connected
    set isVerbose
    client: INCR a
      to A: INCR a
    move A down
      dial
      to A: INFO replication
    reset A
    open B
      to B: INFO replication
    B: promoted(100)
      close A
      to client: -IN_DOUBT The master changed, so whether INCR took effect is unknown. Check before you retry it.
      moved`,
  ],
  [
    'IN_DOUBT says that a durable write was not confirmed',
    { reconnect: true, durable: { replicas: 1, timeoutMs: 9 } },
    `
    open A
      connected
    set isVerbose
    client: INCR a
      to A: INCR a, PUBLISH __switchmaster__:wait , WAIT 1 9
    A: :1
    reset A
      suspect A
      disconnected
      dial
      close A
      to client: -IN_DOUBT INCR ran on the master, but may be lost in a failover: the connection ended before replicas confirmed it.`,
  ],
  [
    'the last commands wait through a long hold for a promotion, and for the new connection',
    {},
    `
    open A
      connected
    hold A 10
    client: SET a 1
    end
    pass 1400
    move A
      dial
      close A
    pass 100
    open B
      moved
      to B: SET a 1`,
  ],
  [
    'the last commands wait for a replica of the new master, but at most for five seconds',
    {},
    `
    open A
      connected
    set lacksReplicas
    hold A
    client: SET a 1
    end
    pass 4999
    pass 1
      closed, 1 of 1 unsent`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
