import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'commands wait for the first connection',
    {},
    `
    client: SET a 1
    open A
      connected
      to A: SET a 1
    A: +OK
      to client: +OK`,
  ],
  [
    'the database comes first',
    { database: 2 },
    `
    client: GET a
    open A
      to A: SELECT 2
    A: +OK
      connected
      to A: GET a`,
  ],
  [
    'commands wait during a hold, and replies do not',
    {},
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    hold A 10
      to A: INFO
    client: SET b 1
    A: +OK
      to client: +OK
    release A
      to A: SET b 1`,
  ],
  [
    'a reply that is read after a stall waits for the sentinel events',
    {},
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    stall 51
    A: +OK
      to A: INFO
    poll
      to client: +OK`,
  ],
  [
    'a reply that is read soon after a poll does not wait',
    {},
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    stall 50
    A: +OK
      to client: +OK`,
  ],
  [
    'the reply to a read never waits',
    {},
    `
    open A
      connected
    client: GET a
      to A: GET a
    stall 200
    A: $-1
      to client: $-1`,
  ],
  [
    'a reply from after the earliest promotion waits until the failover is aborted',
    {},
    `
    open A
      connected
    client: SET a 1, SET b 1
      to A: SET a 1, SET b 1
    hold A 10
      to A: INFO
    pass 10
    A: +OK
      to client: +OK
    pass 1
    A: +OK
    release A
      to client: +OK`,
  ],
  [
    'plain commands become exchanges when an error arrives',
    {},
    `
    open A
      connected
    client: SET a 1, SET b 1
      to A: SET a 1, SET b 1
    client: SET c 1
      to A: SET c 1
    A: +OK
      to client: +OK
    A: +OK|-READONLY You can't write against a read only replica.
      suspect A
      dial after 20 ms
      close A
      to client: +OK
    pass 20
    open B
      moved
      to B: SET c 1`,
  ],
  [
    'plain commands become exchanges when a reply is split',
    {},
    `
    open A
      connected
    client: GET a, GET b
      to A: GET a, GET b
    A: $1|x|$1|…
      to client: $1|x
    A: y
      to client: $1|y
    client: GET c
      to A: GET c
    A: $-1
      to client: $-1`,
  ],
  [
    'a command with state follows plain commands',
    {},
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    client: SELECT 1
      to A: SELECT 1
    client: SET b 1
      to A: SET b 1
    A: +OK|+OK|+OK
      to client: +OK|+OK|+OK
    move A
      dial
      close A
    open B
      to B: SELECT 1`,
  ],
  [
    'messages are delivered whole',
    {},
    `
    open A
      connected
    client: SUBSCRIBE a
      to A: SUBSCRIBE a
    A: *3|$9|subscribe|$1|a|:1|*3|$7|message|$1|a|$1|x|*3|$7|message|$1|a|$1|…
      to client: *3|$9|subscribe|$1|a|:1|*3|$7|message|$1|a|$1|x
    A: y
      to client: *3|$7|message|$1|a|$1|y`,
  ],
  [
    'a slow network is no stall',
    {},
    `
    open A
      connected
    client: GET a
      to A: GET a
    pass 100
    A: $-1
      to client: $-1
    client: SET a 1
      to A: SET a 1`,
  ],
  [
    'a congested socket gets nothing',
    {},
    `
    open A
      connected
    set isCongested
    client: SET a 1
    set isCongested false
      to A: SET a 1`,
  ],
  [
    'offsets are queried after each script while a promotion is expected',
    {},
    `
    open A
      connected
    set isPromotionExpected
    client: EVAL a 0, SET a 1, MULTI, EVAL b 0, EXEC, SET b 1
      to A: INFO, EVAL a 0, INFO, SET a 1, MULTI, EVAL b 0, EXEC, INFO, SET b 1, INFO`,
  ],
  [
    'a server without sentinels and replicas is not asked for offsets',
    {},
    `
    open A
      connected
    set isAlone
    set isPromotionExpected
    client: SET a 1
      to A: SET a 1`,
  ],
  [
    'durable writes share the next WAIT',
    { durable: { replicas: 1, timeoutMs: 9 } },
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1, PUBLISH, WAIT 1 9
    client: SET b 1
    client: SET c 1
    A: +OK
    A: :0|:1
      to A: SET b 1, SET c 1, PUBLISH, WAIT 1 9
      to client: +OK`,
  ],
  [
    'nothing follows QUIT',
    {},
    `
    open A
      connected
    client: QUIT, SET a 1
      to A: QUIT
    A: +OK
      to client: +OK
      closed, 1 of 1 unsent`,
  ],
  [
    'a command that is too large before AUTH goes to the server at once',
    { inFlight: 'close', shareCredentials: false },
    `
    open A
      to A: RESET, PING
    A: +RESET|-NOAUTH no
      connected
    client: *2|$3|GET|$200000
      to A: an incomplete command`,
  ],
  [
    'a large command after AUTH is collected',
    { inFlight: 'close', shareCredentials: false },
    `
    open A
      to A: RESET, PING
    A: +RESET|-NOAUTH no
      connected
    client: AUTH secret, *2|$3|GET|$200000
      to A: AUTH secret
    A: +OK
      to client: +OK`,
  ],
  [
    'end() waits for the last reply',
    {},
    `
    open A
      connected
    client: SET a 1
      to A: SET a 1
    end
    A: +OK
      to client: +OK
      closed`,
  ],
  [
    'end() cancels a blocked command, after sending the commands behind it',
    {},
    `
    open A
      connected
    client: BLPOP a 0
      to A: BLPOP a 0
    set isCongested
    client: SET a 1
    end
      to A: SET a 1
      half-close A
    eof A
      close A
      closed with MASTER_UNREACHABLE, 0 of 2 unsent`,
  ],
  [
    'end() in a hold waits briefly for a server',
    {},
    `
    open A
      connected
    hold A
    client: SET a 1
    end
    pass 499
    pass 1
      closed, 1 of 1 unsent`,
  ],
  [
    'end() in a hold does not send a blocking write',
    {},
    `
    open A
      connected
    hold A
    client: BLPOP a 0
    end
      closed, 1 of 1 unsent`,
  ],
  [
    'end() in passthrough mode half-closes the connection',
    {},
    `
    open A
      connected
    client: CLIENT REPLY OFF, SET a 1
      to A: CLIENT REPLY OFF, SET a 1
    end
      half-close A
    eof A
      close A
      closed with MASTER_UNREACHABLE`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
