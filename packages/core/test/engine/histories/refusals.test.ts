import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

/** Of the script `return`. */
const digest = '63143b6f8007b98c53ca2149822777b3566f9241';

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'NOREPLICAS waits until the resolver has checked the master',
    {},
    `
    open A
      connected
    set findsNoReplicas
    client: SET a 1
      to A: SET a 1
    A: -NOREPLICAS Not enough good replicas
      suspect A
      dial after 20 ms
      close A`,
  ],
  [
    'other errors are passed on while replicas are lacking',
    {},
    `
    open A
      connected
    set lacksReplicas
    client: INCR a
      to A: INCR a
    A: -ERR not an integer
      to client: -ERR not an integer`,
  ],
  [
    "a script's own READONLY error is checked, but not resent",
    {},
    `
    open A
      connected
    client: EVAL a 0
      to A: EVAL a 0
    A: -READONLY by choice
      suspect A
      to client: -READONLY by choice`,
  ],
  [
    'a refusal before passthrough mode is passed on',
    {},
    `
    open A
      connected
    client: SET a 1, CLIENT REPLY OFF
      to A: SET a 1, CLIENT REPLY OFF
    A: -READONLY You can't write against a read only replica.
      suspect A
      to client: -READONLY You can't write against a read only replica.`,
  ],
  [
    'a strict stream continues on the same server after a refusal',
    { inFlight: 'close' },
    `
    open A
      connected
    client: GET a
      to A: GET a
    A: -LOADING Redis is loading
      suspect A
      dial after 20 ms
      close A
    open A2
      moved
      to A2: GET a`,
  ],
  [
    'after a refusal, a strict stream does not continue on another server without the report of a lossless failover',
    { inFlight: 'close' },
    `
    open A
      connected
    client: SET z 1
      to A: SET z 1
    A: +OK
      to client: +OK
    client: SET a 1
      to A: SET a 1
    A: -READONLY You can't write against a read only replica.
      suspect A
      dial after 20 ms
      close A
    open B
      closed, 1 of 1 unsent`,
  ],
  [
    'a strict stream does not continue on the same address after a move that was not reported',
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
    open A2
      closed`,
  ],
  [
    'a strict reader has no writes to lose',
    { inFlight: 'close', role: 'replica' },
    `
    open a
      connected
    move a lossy
      dial a replica
      close a
    open b
      moved`,
  ],
  [
    'a script that was rejected without a server is known, as its client assumes',
    { reconnect: true },
    `
    client: EVAL return 0
    refuse
      close the dial
      dial after 100 ms
      to client: -MASTER_UNREACHABLE
    open A
      connected
    client: EVALSHA ${digest} 0
      to A: eval return 0`,
  ],
  [
    'the argument of a rejected GET is not remembered as a script',
    { reconnect: true },
    `
    client: GET return
    refuse
      close the dial
      dial after 100 ms
      to client: -MASTER_UNREACHABLE
    open A
      connected
    client: EVALSHA ${digest} 0
      to A: EVALSHA ${digest} 0`,
  ],
  [
    'a script is known even if a command inside it was not permitted',
    {},
    `
    open A
      connected
    client: EVAL return 0
      to A: EVAL return 0
    A: -ERR in the script: NOPERM no
      to client: -ERR in the script: NOPERM no
    client: EVALSHA ${digest} 0
      to A: eval return 0`,
  ],
  [
    'a script that the user may not restore is forgotten',
    {},
    `
    open A
      connected
    client: EVAL return 0
      to A: EVAL return 0
    A: :1
      to client: :1
    move A
      dial
      close A
    open B
      moved
    client: EVALSHA ${digest} 0
      to B: eval return 0
    B: -NOPERM no
      to client: -NOPERM no
    move B
      dial
      close B
    open C
      moved
    client: EVALSHA ${digest} 0
      to C: EVALSHA ${digest} 0`,
  ],
  [
    'a script is not forgotten after it was restored, or because the user may not call it',
    {},
    `
    open A
      connected
    client: EVAL return 0, EVALSHA ${digest} 0
      to A: EVAL return 0, EVALSHA ${digest} 0
    A: :1|-NOPERM no
      to client: :1|-NOPERM no
    move A
      dial
      close A
    open B
      moved
    client: EVALSHA ${digest} 0
      to B: eval return 0
    B: :1
      to client: :1
    move B
      dial
      close B
    open C
      moved
    client: EVALSHA ${digest} 0
      to C: eval return 0`,
  ],
  [
    'the keys in a transaction are not remembered as scripts',
    {},
    `
    open A
      connected
    client: MULTI, EVAL other 0, GET return, EXEC
      to A: MULTI, EVAL other 0, GET return, EXEC
    A: +OK|+QUEUED|+QUEUED|*2|:1|$-1
      to client: +OK|+QUEUED|+QUEUED|*2|:1|$-1
    move A
      dial
      close A
    open B
      moved
    client: EVALSHA ${digest} 0
      to B: EVALSHA ${digest} 0`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
