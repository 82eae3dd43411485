import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

const connected = `
    open A
      connected`;

const afterStall = `${connected}
    client: GET a
      to A: GET a
    stall 51
    A: $-1
      to client: $-1
    poll
    client: INCR a
      to A: INFO, INCR a, INFO
    A: info(1)|:1|info(2)
      to client: :1
    client: INCR a
      to A: ROLE, INCR a, ROLE`;

const inFlight = `${connected}
    client: INCR a
      to A: INCR a`;

const lateWrite = `${connected}
    stalled
    client: INCR a
      to A: INFO, INCR a, INFO
    promote A B 10
      dial
    A: info(10)|:1|info(20)
      close A`;

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'after a stall, every write has offsets, which prove it after a second stall',
    {},
    `${afterStall}
    stall 400
    A: role(2)|:2|role(3)
    promote A B 3
      dial
      close A
      to client: :2`,
  ],
  [
    'the replication ID is read again after a second, and the offsets end after ten',
    {},
    `${afterStall}
    A: role(2)|:2|role(3)
      to client: :2
    pass 1000
    client: INCR a
      to A: INFO, INCR a, INFO
    A: info(3)|:3|info(4)
      to client: :3
    pass 9000
    client: INCR a
      to A: INCR a`,
  ],
  ...[
    ['stays open if the new master has', 3, 'moved'],
    ['closes if the new master lacks', 2, 'closed'],
  ].map(([title, offset, result]): [string, TestOptions, string] => [
    `after a move that the resolver could not prove lossless, a strict stream ${title} its last write`,
    { inFlight: 'close' },
    `${afterStall}
    A: role(2)|:2|role(3)
      to client: :2
    promote A B ${offset} lossy
      dial
      close A
    open B
      ${result}`,
  ]),
  [
    'INFO replaces a denied ROLE',
    {},
    `${afterStall}
    A: -NOPERM no|:2|-NOPERM no
      to client: :2
    client: INCR a
      to A: INFO, INCR a, INFO`,
  ],
  [
    'a stall counts for a client that was idle, and reads get no offsets',
    {},
    `${connected}
    stalled
    client: GET a
      to A: GET a
    client: INCR a
      to A: INFO, INCR a, INFO`,
  ],
  ...['BLPOP b 0, INFO', 'MULTI', 'QUIT'].map((rest): [string, TestOptions, string] => [
    `a write gets its offset before ${rest}`,
    {},
    `${connected}
    stalled
    client: INCR a, ${rest.replace(', INFO', '')}
      to A: INFO, INCR a, INFO, ${rest}`,
  ]),
  [
    'after a first stall, the offset is read at once, and not at the end of a long hold',
    {},
    `${inFlight}
    stall 400
    A: :1
      to A: INFO
    hold A -100
    poll
    A: info(10)
    pass 1100
    promote A B 10
      dial
      close A
      to client: :1`,
  ],
  [
    'a write whose reply is slow gets its offset when the hold begins',
    {},
    `${inFlight}
    hold A 10
      to A: INFO
    pass 20
    promote A B 10
      dial
    A: :1|info(10)
      close A
      to client: :1`,
  ],
  [
    'a blocked command gets its offset when it returns, even after the move',
    {},
    `${connected}
    client: BLPOP b 0
      to A: BLPOP b 0
    hold A -100
    promote A B 10
      dial
    A: *2|$1|b|$1|x
      to A: INFO
    A: info(10)
      close A
      to client: *2|$1|b|$1|x`,
  ],
  [
    'a BLPOP goes on if the old master was stopped after the promotion',
    { inFlight: 'close' },
    `${connected}
    client: BLPOP b 0
      to A: BLPOP b 0
    hold A 10
    pass 500
    eof A
    pass 600
    promote A B 10
      dial
    survived
    open B
      close A
      moved
      to B: BLPOP b 0`,
  ],
  [
    'a query that the server has refused is repeated at the move',
    {},
    `${inFlight}
    hold A -1
      to A: INFO
    A: :1|-BUSY running a script
    promote A B 10
      dial
      to A: INFO
    A: info(10)
      close A
      to client: :1`,
  ],
  [
    'a write that ran too late is resent, however long the new master takes to answer',
    {},
    `${lateWrite}
    pass 10000
    open B
      moved
      to B: INCR a`,
  ],
  [
    'a write that ran too late is in doubt if the client reaches another master than the promoted one',
    {},
    `${lateWrite}
    pass 10000
    open A2
      moved
      to A2: PING
    A2: +PONG
      to client: -IN_DOUBT`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
