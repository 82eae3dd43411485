import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';

const start = `
    open A
      connected`;

/** `before` has run. The commands in `queued` are held, and `sent` is what the server gets after the steps. */
const history = (queued: string, steps: readonly string[], sent: string, before = ''): string => `${start}${
  before && `\n    client: ${before}\n      to A: ${before}\n    A: +OK\n      to client: +OK`
}
    hold A
    client: ${queued}
    ${steps.join('\n    ')}
    release A
      to A: ${sent}`;

test.each([
  ['a command is removed', history('INCR a, INCR b, INCR c', ['timeout 1'], 'INCR a, INCR c')],
  ['a setting is still sent', history('SELECT 1, INCR a', ['timeout', 'timeout 1'], 'SELECT 1')],
  ['a transaction is removed whole', history('MULTI, INCR a, EXEC, INCR b', ['timeout'], 'INCR b')],
  ['a MULTI without commands is removed', history('INCR a, MULTI', ['timeout 1'], 'INCR a')],
  [
    'an incomplete transaction is aborted',
    history('MULTI, INCR a', ['timeout', 'client: EXEC'], 'MULTI, GET, EXEC'),
  ],
  [
    'a transaction after WATCH is aborted, which ends the WATCH',
    history(
      'MULTI, INCR a, EXEC, MULTI, INCR b, EXEC',
      ['timeout', 'timeout 3'],
      'MULTI, GET, GET, EXEC',
      'WATCH a',
    ),
  ],
  [
    'a command aborts a transaction that has begun on the server',
    history('INCR a, INCR b, EXEC', ['timeout'], 'GET, INCR b, EXEC', 'MULTI'),
  ],
  [
    'so does its EXEC, and the client gets one reply for it',
    `${history('EXEC, INCR b', ['timeout'], 'GET, EXEC, INCR b', 'MULTI')}
    A: -ERR|-EXECABORT|:1
      to client: -TIMED_OUT|:1`,
  ],
  [
    'CLIENT CACHING does not pass to the next command',
    history('GET a, GET b', ['timeout'], 'PING, GET b', 'CLIENT CACHING YES'),
  ],
  [
    'the script of a removed command is known to later ones',
    history(
      'EVAL return 0, EVALSHA 63143b6f8007b98c53ca2149822777b3566f9241 0',
      ['timeout'],
      'eval return 0',
    ),
  ],
  [
    'a client that cannot forget its commands gets a reply to each',
    `${history(
      'INCR a, MULTI, INCR b, EXEC, INCR c',
      ['timeouts 1', 'timeouts 4'],
      'PING, MULTI, GET, GET, EXEC, INCR c',
    )}
    A: +PONG|+OK|-ERR|-ERR|-EXECABORT|:1
      to client: -TIMED_OUT|+OK|-TIMED_OUT|-TIMED_OUT|:1`,
  ],
])('%s', (_, text) => {
  const { actual, expected } = runHistory(text, {});
  expect(actual).toBe(expected);
});

test.each(['timeout', 'timeouts 1'])('a command that a server has received is kept: %s', (step) => {
  const { actual, expected } = runHistory(
    `${start}
    client: INCR a
      to A: INCR a
    reset A
      suspect A
      disconnected
      dial
      close A
    ${step}
    open B
      moved
      to B: INCR a`,
    { inFlight: 'resend', reconnect: true },
  );
  expect(actual).toBe(expected);
});
