import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

const connected = `
    open A
      connected`;

/** A write from the offset 10 to 20, whose reply waits for two replicas. */
const waiting = `${connected}
    begin 2
    client: INCR a
      to A: INFO, INCR a, INFO
    A: info(10)|:1|info(20)
      to A: WAIT 2 250`;

const popped = `${connected}
    client: BLPOP b 0
      to A: BLPOP b 0
    begin
    A: *2|$1|b|$1|x
      to A: INFO, SPUBLISH, WAIT 1 250`;

const handedOver = waiting.replace('begin 2', 'handover').replace('WAIT 2', 'WAIT 1');

const moved = `move A
      dial
    open B
      to B: INFO`;

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'after the first event, a reply waits for all promotable replicas, and so do later commands',
    {},
    `${waiting}
    client: GET a
    A: :1
      to A: WAIT 2 250
    A: :2
      to A: GET a
      to client: :1
    A: $1|1
      to client: $1|1`,
  ],
  [
    'the reply to a write that was sent before the first event also waits for the replicas',
    {},
    `${connected}
    client: INCR a
      to A: INCR a
    begin
    A: :1
      to A: INFO, WAIT 1 250
    A: info(20)
    ${moved}
    B: promoted(20)
      close A
      to client: :1
      moved`,
  ],
  [
    'the move does not wait for WAIT, and a write that the new master has is acknowledged',
    {},
    `${waiting}
    ${moved}
    B: promoted(20)
      close A
      to client: :1
      moved`,
  ],
  [
    'an unconfirmed write that the new master lacks is resent',
    {},
    `${waiting}
    ${moved}
    B: promoted(10)
      close A
      moved
      to B: INCR a`,
  ],
  [
    'the offset before a later write proves that the new master has an earlier one',
    {},
    `${connected}
    client: INCR a
      to A: INCR a
    begin
    client: INCR b
      to A: INFO, INCR b, INFO
    A: :1|info(10)|:1|info(20)
      to A: WAIT 1 250
    ${moved}
    B: promoted(10)
      close A
      to client: :1
      moved
      to B: INCR b`,
  ],
  [
    'the offset before the first WAIT proves that the new master has a write, although that WAIT advances it',
    {},
    `${connected}
    client: INCR a
      to A: INCR a
    begin
    A: :1
      to A: INFO, WAIT 1 250
    A: info(10)|:0
      to A: WAIT 1 250
    ${moved}
    B: promoted(10)
      close A
      to client: :1
      moved`,
  ],
  [
    'an unconfirmed write is in doubt if the new master does not reveal its offset',
    {},
    `${waiting}
    ${moved}
    B: -NOPERM no
      close A
      to client: -IN_DOUBT
      moved`,
  ],
  [
    'the offset before a WAIT does not vouch for later writes',
    {},
    `${waiting}
    abort
    A: :2
      to client: :1
    client: INCR a, BLPOP b 0
      to A: INCR a, BLPOP b 0
    hold A 0
      to A: INFO
    pass 1
    A: :2
    move A down
      dial
    pass 100
    open B
      to B: INFO
    B: promoted(20)
      close A
      to client: -IN_DOUBT|-IN_DOUBT
      moved`,
  ],
  [
    'an aborted failover releases the reply',
    {},
    `${waiting}
    abort
    A: :1
      to client: :1
    client: INCR a
      to A: INCR a`,
  ],
  [
    'after an error, WAIT is not repeated, and the reply waits for the end of the failover',
    {},
    `${waiting}
    A: -BUSY running a script
    pass 499
    pass 1
      to client: :1`,
  ],
  [
    'a timeout during a stall does not release the reply before the events are read',
    {},
    `${waiting}
    stall 1500
    A: :0
    ${moved}
    poll
    B: promoted(10)
      close A
      moved
      to B: INCR a`,
  ],
  [
    'a timeout does not release a reply if a stall begins before the reply has passed the reply check',
    {},
    `${connected}
    begin 2
    client: INCR a
      to A: INFO, INCR a, INFO
    stall 100
    A: info(10)|:1|info(20)
    stall 1500
    poll 1500
    ${moved}
    poll
    B: promoted(10)
      close A
      moved
      to B: INCR a`,
  ],
  [
    'a timeout does not release a reply if a stall begins just after the first event, and outlasts the confirmation',
    {},
    `${connected}
    stalled
    client: INCR a
      to A: INFO, INCR a, INFO
    stall 100
    A: info(10)|:1|info(20)
    begin 2
    stall 1500
    poll 1500
    ${moved}
    poll
    B: promoted(10)
      close A
      moved
      to B: INFO, INCR a, INFO`,
  ],
  [
    'a timeout during a stall releases the reply after the next poll, also if the resolver has discarded the failover',
    {},
    `${waiting}
    abort
    stall 1500
    poll
      to client: :1`,
  ],
  [
    'without the permission for WAIT, the reply check alone decides',
    {},
    `${waiting}
    A: -NOPERM no
      to client: :1
    client: INCR a
      to A: INFO, INCR a, INFO
    A: info(20)|:2|info(30)
      to client: :2`,
  ],
  [
    'without the permission for INFO, the reply check alone decides',
    {},
    `${connected}
    begin
    client: INCR a
      to A: INFO, INCR a, INFO
    A: -NOPERM no|:1|-NOPERM no
      to client: :1`,
  ],
  [
    'a blocking command is sent only when the write before it is confirmed, and its own reply is confirmed too',
    {},
    `${connected}
    begin
    client: INCR a, BLPOP b 0
      to A: INFO, INCR a, INFO
    A: info(10)|:1|info(20)
      to A: WAIT 1 250
    A: :1
      to A: INFO, BLPOP b 0, INFO
      to client: :1
    A: info(20)|*2|$1|b|$1|x|info(30)
      to A: SPUBLISH, WAIT 1 250`,
  ],
  [
    'WAIT covers a command that had blocked only behind a message',
    {},
    `${popped}
    A: info(20)|:0|:1
      to client: *2|$1|b|$1|x`,
  ],
  ...['-NOPERM no', '-ERR unknown command'].map((error): [string, object, string] => [
    `after ${error}, PUBLISH replaces SPUBLISH`,
    {},
    `${popped}
    A: info(20)|${error}|:1
      to A: PUBLISH, WAIT 1 250
    A: :0|:1
      to client: *2|$1|b|$1|x`,
  ]),
  [
    'if SPUBLISH and PUBLISH are denied, the reply to a command that had blocked waits for the offsets at the move',
    {},
    `${popped}
    A: info(20)|-NOPERM no|:1
      to A: PUBLISH, WAIT 1 250
    A: -NOPERM no|:1
    promote A B 20
      dial
      close A
      to client: *2|$1|b|$1|x`,
  ],
  [
    'an open transaction is not sent behind an unconfirmed write',
    {},
    `${connected}
    begin
    client: MULTI, INCR a, EXEC, MULTI, INCR b
      to A: INFO, MULTI, INCR a, EXEC, INFO`,
  ],
  [
    'a write before a blocking command from before the event is not held back',
    {},
    `${connected}
    client: INCR a, BLPOP b 0
      to A: INCR a, BLPOP b 0
    begin
    A: :1
      to client: :1`,
  ],
  [
    'the reply to a write on a half-closed connection is not held back',
    {},
    `${connected}
    client: BLPOP b 0, INCR a
      to A: BLPOP b 0, INCR a
    end
      half-close A
    begin
    A: *2|$1|b|$1|x|:1
      to client: *2|$1|b|$1|x|:1
      closed`,
  ],
  [
    'a strict stream whose last write is confirmed stays open after a lossy failover',
    { inFlight: 'close' },
    `${waiting}
    A: :2
      to client: :1
    move A lossy
      dial
      close A
    open B
      moved`,
  ],
  [
    'a strict stream closes after a lossy failover if its last write changed nothing, because WAIT then proves nothing',
    { inFlight: 'close' },
    `${waiting.replaceAll('info(10)', 'info(20)')}
    A: :2
      to client: :1
    move A lossy
      dial
      close A
    open B
      closed`,
  ],
  [
    'after a handover, a reply waits for one replica, without a time limit',
    {},
    `${handedOver}
    pass 5000
    A: :0
      to A: WAIT 1 250
    A: :1
      to client: :1`,
  ],
  [
    'after a handover, an error confirms nothing, and WAIT is retried',
    {},
    `${handedOver}
    A: -BUSY running a script
    pass 249
    pass 1
      to A: WAIT 1 250
    A: :1
      to client: :1`,
  ],
  [
    'after a handover, a command that had blocked needs no permission to publish',
    {},
    `${popped.replace('begin', 'handover')}
    A: info(20)|-NOPERM no|:1
      to A: PUBLISH, WAIT 1 250
    A: -NOPERM no|:1
      to client: *2|$1|b|$1|x`,
  ],
  [
    'after a handover, one replica does not prove that a write survives a lossy failover',
    { inFlight: 'close' },
    `${handedOver}
    A: :1
      to client: :1
    move A lossy
      dial
      close A
    open B
      closed`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
