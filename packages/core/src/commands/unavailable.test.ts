// `test/integration` has the errors that the libraries throw on real servers.

import { expect, test } from 'vitest';
import { SwitchmasterError } from '../errors.ts';
import { isUnavailable } from './unavailable.ts';

class TimeoutError extends Error {}

function aborted(...replies: string[]): Error {
  const previousErrors = replies.map((reply) => new Error(reply));
  return Object.assign(new Error('EXECABORT Transaction discarded because of previous errors.'), {
    previousErrors,
  });
}

const noReplicas = 'NOREPLICAS Not enough good replicas to write.';

test.each([
  ['LOADING Redis is loading the dataset in memory', true],
  ['LOADING Valkey is loading the dataset in memory', true],
  ["MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.", true],
  ['BUSY Valkey is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.', true],
  [`ERR Error running script (call to f_1): @user_script:1: @user_script: 1: -${noReplicas}`, true],
  ['IN_DOUBT switchmaster: The master changed.', true],
  ['TIMED_OUT: switchmaster: The command has not run.', true],
  ['The queue is full', true],
  ['INVALID_OPTION switchmaster: This use of CLIENT is not supported with `durable`.', false],
  ["READONLY You can't write against a read only replica.", false],
  ["NOPERM User app has no permissions to run the 'get' command", false],
  ['BUSYKEY Target key name already exists.', false],
  [`ERR unknown command '${noReplicas}'`, false],
  ['Command timed out after 5000 milliseconds: convert label.png', false],
  ['timed out', false],
  ['', false],
])('the message %j gives %s', (message, expected) => {
  expect(isUnavailable(new Error(message))).toBe(expected);
});

test.each<[string, unknown, boolean]>([
  ['a transient code', new SwitchmasterError('HOLD_LIMIT', ''), true],
  ['a permanent code', new SwitchmasterError('AUTH_REFUSED', ''), false],
  ['a failed credentials provider', new SwitchmasterError('AUTH_REFUSED', '', { permanent: false }), true],
  ['a transaction without a replica', aborted(noReplicas), true],
  ['a transaction that also has a wrong command', aborted(noReplicas, 'ERR unknown command'), false],
  [
    'refused scripts of node-redis',
    Object.assign(new Error('1 commands failed'), { replies: [1, new Error(noReplicas)] }),
    true,
  ],
  ['a transaction without a reason', aborted(), false],
  ["another library's timeout", new TimeoutError('Timeout has occurred'), false],
  ["a signal's timeout", new DOMException('', 'TimeoutError'), false],
  ["another server's connection", Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' }), false],
  ['a string', 'Command timed out', false],
  ['nothing', undefined, false],
])('classifies %s', (_, error, expected) => {
  expect(isUnavailable(error)).toBe(expected);
});

test.each([[['Command timed out']], [undefined], [null], [404], [{ en: 'no' }], [Object.create(null)]])(
  'an error whose message is %j is no outage, also inside the error of a transaction',
  (message: unknown) => {
    const error = Object.assign(new TimeoutError(), { message });
    expect(isUnavailable(error)).toBe(false);
    expect(isUnavailable(Object.assign(aborted(), { previousErrors: [error] }))).toBe(false);
  },
);

test('an error that contains itself is no outage', () => {
  const error = new Error('The comment is invalid');
  expect(isUnavailable(Object.assign(error, { replies: [error] }))).toBe(false);
});

test('an error without a class is no outage', () => {
  expect(isUnavailable(Object.setPrototypeOf(new Error('Invalid'), Object.create(null) as object))).toBe(
    false,
  );
});
