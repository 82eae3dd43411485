import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import { Pipeline, resp, type TestOptions } from '../support.ts';

const limited = { durable: { replicas: 1, timeoutMs: 500 }, isUnchecked: true };
const unlimited = { durable: { replicas: 1, timeoutMs: Infinity }, isUnchecked: true };
const check = 'PUBLISH, WAIT 1 100';
const refusal =
  '-NOREPLICAS Not enough good replicas to write. The command has not run, because 0 of 1 replicas confirm writes. ' +
  'Check the replicas and the `durable` option.';

const byMaster = '-NOREPLICAS Not enough good replicas to write.';

const opened = `open A
      connected`;

/** The first `WAIT` of a check finds no replica. */
const firstTimeout = (info = 'replicas(0)', name = 'A'): string => `pass 100
    ${name}: :0|:0
      to ${name}: INFO
    ${name}: ${info}`;

const laterTimeout = (ms: number, name = 'A'): string => `pass ${ms}
    ${name}: :0`;

/** The first write has been refused, after both timeouts. */
const afterRefusal = `${opened}
    client: SET a 1
      to A: ${check}
    ${firstTimeout()}
      to A: WAIT 1 900
    ${laterTimeout(900)}
      to A: PING
    A: +PONG
      to client: ${refusal}`;

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'only the first write of a connection waits for a check',
    limited,
    `
    ${opened}
    client: GET a
      to A: GET a
    client: GET b, SET a 1
      to A: ${check}
    client: GET c
    A: $-1|:0|:1
      to A: GET b, SET a 1, GET c, PUBLISH, WAIT 1 500
      to client: $-1
    A: $-1|+OK|$-1|:0|:1
      to client: $-1|+OK|$-1
    client: SET a 2
      to A: SET a 2, PUBLISH, WAIT 1 500`,
  ],
  [
    'after two timeouts, each refusal takes 100 ms, until a replica confirms',
    limited,
    `
    ${afterRefusal}
    client: GET a
      to A: GET a
    A: $-1
      to client: $-1
    client: SET a 2, GET a
      to A: ${check}
    client: BLPOP q 0
    ${firstTimeout()}
      to A: PING, GET a
      to A: PING
    A: +PONG|$-1|+PONG
      to client: ${refusal}|$-1|${refusal}
    client: SET a 3
      to A: ${check}
    A: :0|:1
      to A: SET a 3, PUBLISH, WAIT 1 500`,
  ],
  [
    'the timeout of a write that has run is the first of the two',
    { ...limited, isUnchecked: false },
    `
    ${opened}
    client: SET a 1
      to A: SET a 1, PUBLISH, WAIT 1 500
    client: SET a 2
    pass 500
    A: +OK|:0|:0
      to A: ${check}
      to client: -IN_DOUBT
    ${firstTimeout()}
      to A: WAIT 1 400`,
  ],
  [
    'a replica that is only slow gets a whole timeout, however long the shortage has lasted',
    limited,
    `
    ${afterRefusal}
    client: SET a 2
      to A: ${check}
    ${firstTimeout('replicas(1)')}
      to A: WAIT 1 400`,
  ],
  [
    'a new connection to the same master continues the shortage',
    { ...limited, reconnect: true },
    `
    ${afterRefusal}
    reset A
      suspect A
      disconnected
      dial
      close A
    open A2
      moved
    client: SET a 2
      to A2: ${check}
    ${firstTimeout('replicas(0)', 'A2')}
      to A2: PING`,
  ],
  [
    'a shortage that the client has not seen for a minute is over',
    limited,
    `
    ${afterRefusal}
    pass 60001
    client: SET a 2
      to A: ${check}
    ${firstTimeout()}
      to A: WAIT 1 900`,
  ],
  [
    'after a signal, a write cannot wait for a check, and an earlier one does not refuse it',
    limited,
    `
    ${afterRefusal}
    set mayExitSoon
    client: SET a 1
      to A: SET a 1, PUBLISH, WAIT 1 100`,
  ],
  [
    'a move does not wait for the check, and the new master gets two timeouts',
    limited,
    `
    ${afterRefusal}
    client: SET a 2
      to A: ${check}
    A: :0
    move A
      dial
      close A
    open B
      moved
      to B: ${check}
    ${firstTimeout('replicas(0)', 'B')}
      to B: WAIT 1 900`,
  ],
  [
    'a hold ends the check without a refusal',
    limited,
    `
    ${afterRefusal}
    client: SET a 2
      to A: ${check}
    hold A
    A: :0|:0
    release A
      to A: ${check}`,
  ],
  [
    'so does the timeout of its only write',
    limited,
    `
    ${opened}
    client: SET a 1
      to A: ${check}
    client: GET a
    timeout 0
    A: :0|:0
      to A: GET a`,
  ],
  [
    'a client without a timeout waits, and warns once',
    unlimited,
    `
    ${opened}
    client: SET a 1
      to A: ${check}
    ${firstTimeout()}
      to A: WAIT 1 10000
    ${laterTimeout(10_000)}
      warning
      to A: WAIT 1 10000
    ${laterTimeout(10_000)}
      to A: WAIT 1 10000
    A: :1
      to A: SET a 1, PUBLISH, WAIT 1 100`,
  ],
  [
    'the default timeout causes no warning',
    { durable: { replicas: 1, timeoutMs: 10_000 }, isUnchecked: true },
    `
    ${opened}
    client: SET a 1
      to A: ${check}
    ${firstTimeout()}
      to A: WAIT 1 10000
    ${laterTimeout(10_000)}
      to A: WAIT 1 9900`,
  ],
  [
    'a master with min-replicas-to-write refuses the whole queue by itself',
    unlimited,
    `
    ${opened}
    client: SET a 1, BLPOP q 0
      to A: ${check}
    ${firstTimeout('refusing()')}
      to A: SET a 1, PUBLISH, WAIT 1 100
    A: ${byMaster}|:0|:0
      suspect A
      to A: BLPOP q 0, PUBLISH, WAIT 1 100
      to client: ${byMaster}
    A: ${byMaster}|:0|:0
      suspect A
      to client: ${byMaster}
    client: SET a 2
      to A: ${check}`,
  ],
  [
    'an error of the check proves nothing, so the next write is checked too',
    limited,
    `
    ${opened}
    client: SET a 1
      to A: ${check}
    A: -BUSY|-BUSY
      to A: SET a 1, PUBLISH, WAIT 1 100
    A: -BUSY|-BUSY|-BUSY
      to client: -BUSY
    client: SET a 2
      to A: ${check}`,
  ],
  [
    'a handshake in front of the write does not wait, and the check runs as its user',
    limited,
    `
    ${opened}
    client: HELLO 3 AUTH app secret, SUBSCRIBE c, SET a 1
      to A: HELLO 3 AUTH app secret, SUBSCRIBE c
      to A: ${check}`,
  ],
  [
    'a transaction is checked before MULTI, and refused at EXEC',
    limited,
    `
    ${afterRefusal}
    client: MULTI
      to A: ${check}
    ${firstTimeout()}
      to A: MULTI
    A: +OK
      to client: +OK
    client: INCR a, EXEC, SET a 2
      to A: INCR a, GET, EXEC
      to A: ${check}
    A: +QUEUED|-ERR|-EXECABORT
      to client: +QUEUED|${refusal}`,
  ],
  [
    'a module command is looked up before it counts as a write',
    limited,
    `
    ${afterRefusal}
    client: CHECKED.SET a
      to A: COMMAND INFO checked.set, ${check}
    client: CHECKED.GET a
    A: *1|*3|$11|checked.set|:2|*1|+write
    ${firstTimeout()}
      to A: COMMAND INFO checked.get, ${check}
    A: *1|*3|$11|checked.get|:2|*1|+readonly
    ${firstTimeout()}
      to A: PING, CHECKED.GET a
    A: +PONG|:1
      to client: ${refusal}|:1`,
  ],
  [
    'a write that may have run before stays in doubt',
    { ...limited, inFlight: 'resend', reconnect: true },
    `
    ${opened}
    client: INCR a
      to A: ${check}
    A: :0|:1
      to A: INCR a, PUBLISH, WAIT 1 500
    client: INCR b
    reset A
      suspect A
      disconnected
      dial
      close A
    open B
      moved
      to B: ${check}
    ${firstTimeout('replicas(0)', 'B')}
      to B: WAIT 1 900
    ${laterTimeout(900, 'B')}
      to B: PING, PING
    B: +PONG|+PONG
      to client: -IN_DOUBT|${refusal}`,
  ],
  [
    "so does every write of the proxy's stream",
    { ...limited, inFlight: 'close' },
    afterRefusal.replace(refusal, '-IN_DOUBT').replace(/^/, '\n    '),
  ],
  [
    'a pop whose library has given up on it meanwhile takes no item',
    { ...limited, blockingGraceMs: 50 },
    `
    ${opened}
    client: BLPOP q 0.2
      to A: ${check}
    ${firstTimeout()}
      to A: WAIT 1 900
    pass 500
    A: :1
      to A: PING
    A: +PONG
      to client: *-1`,
  ],
  [
    'a check that succeeds at once does not shorten the timeout of a pop',
    { ...limited, blockingGraceMs: 50 },
    `
    ${opened}
    client: BLPOP q 0.01
      to A: ${check}
    pass 90
    A: :0|:1
      to A: BLPOP q 0.01, PUBLISH, WAIT 1 500`,
  ],
  [
    'after the end of the input, a write waits for 500 ms',
    unlimited,
    `
    ${opened}
    client: SET a 1
      to A: ${check}
    end
    ${firstTimeout()}
      to A: WAIT 1 10000
    pass 399
    pass 1
      closed, 1 of 1 unsent`,
  ],
  [
    'and a pop only for the first WAIT',
    unlimited,
    `
    ${opened}
    client: BLPOP q 0
      to A: ${check}
    end
    A: :0|:0
      to A: INFO
      closed, 1 of 1 unsent`,
  ],
  [
    'a stall after the end does not drop a write whose check has succeeded',
    limited,
    `
    ${opened}
    client: SET a 1
      to A: ${check}
    end
    stall 1000
    A: :0|:1
      to A: INFO, SET a 1, INFO, PUBLISH, WAIT 1 500`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});

function refuse(pipeline: Pipeline): string {
  pipeline.send(['SET a 1']);
  pipeline.receive(resp(':0|:0'));
  pipeline.pass(1000);
  return pipeline.receive(resp('$20|connected_slaves:0|')) + pipeline.receive(resp('+PONG'));
}

test('a stream continues the shortage of the one that it replaces', () => {
  const previous = new Pipeline(limited);
  expect(refuse(previous)).toBe(resp(refusal));
  const next = new Pipeline({ ...limited, previous: previous.engine });
  next.now = previous.now;
  next.send(['SET a 1']);
  next.receive(resp(':0|:0|$20|connected_slaves:0|'));
  expect(next.receive(resp('+PONG'))).toBe(resp(refusal));
});

test('without Sentinel, a refusal names `singleNode`', () => {
  const pipeline = new Pipeline(limited);
  pipeline.isAlone = true;
  expect(refuse(pipeline)).toMatch(/^-NOREPLICAS .*`singleNode`/);
});

test('a refused write is not one that a failover could lose', () => {
  const pipeline = new Pipeline(limited);
  refuse(pipeline);
  expect(pipeline.engine.unconfirmedWrites.acknowledgedAt).toBeUndefined();
});
