import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';

test('a refusal by the next server does not hide that a transaction is in doubt', () => {
  const history = `
    open A
      connected
    client: INCR a, MULTI, INCR b, EXEC
      to A: INCR a, MULTI, INCR b, EXEC
    move A
      dial
      to A: INFO
    A: :1|+OK|+QUEUED|*1|:1|-NOPERM
    open B
      to B: INFO
    B: -NOPERM
      close A
      to client: -IN_DOUBT
      moved
      to B: MULTI, PING, GET, EXEC
    B: +OK|-BUSY Redis is busy|-BUSY Redis is busy|-EXECABORT
      to client: +OK|+QUEUED|-IN_DOUBT`;
  const { actual, expected } = runHistory(history, {});
  expect(actual).toBe(expected);
});
