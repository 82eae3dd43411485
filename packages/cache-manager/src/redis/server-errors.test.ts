import { SwitchmasterError } from '@switchmaster/core';
import { expect, it } from 'vitest';
import { asStoreError, isForbidden, isPermanentServerError } from './server-errors.ts';

it.each([
  ['WRONGTYPE Operation against a key holding the wrong kind of value', true],
  ['NOPERM this user has no permissions', true],
  ['OOM command not allowed', true],
  ['ERR value is not an integer or out of range', true],
  ["READONLY You can't write against a read only replica.", false],
  ['LOADING Redis is loading the dataset in memory', false],
  ['BUSY Redis is busy running a script', false],
  ['MISCONF Redis is configured to save RDB snapshots', false],
  ['Connection is closed.', false],
  ['connect ECONNREFUSED 127.0.0.1:6379', false],
  ['Socket closed unexpectedly', false],
])('%s: permanent is %s', (message, expected) => {
  expect(isPermanentServerError(new Error(message))).toBe(expected);
});

it.each([
  ['NOPERM this user has no permissions', true],
  ["ERR unknown command 'UNLINK'", true],
  ['NOAUTH Authentication required.', false],
  ['OOM command not allowed', false],
  ['ERR max number of clients reached', false],
])('%s: forbidden is %s', (message, expected) => {
  expect(isForbidden(new Error(message))).toBe(expected);
});

it('does not mistake other errors for error replies', () => {
  expect(isPermanentServerError(new SwitchmasterError('TIMED_OUT', 'GET is late'))).toBe(false);
  expect(isPermanentServerError('ERR')).toBe(false);
});

it.each([
  ['NOPERM no permissions', 'AUTH_REFUSED'],
  ['WRONGTYPE Operation against', 'PROTOCOL_ERROR'],
  ['READONLY You cannot write', 'MASTER_UNREACHABLE'],
  ['Connection is closed.', 'MASTER_UNREACHABLE'],
])('reports %s as %s', (message, code) => {
  const cause = new Error(message);
  expect(asStoreError(cause, 'GET')).toMatchObject({ code, message: `GET failed: ${message}`, cause });
});

it('passes a SwitchmasterError through', () => {
  const error = new SwitchmasterError('TIMED_OUT', 'late');
  expect(asStoreError(error, 'GET')).toBe(error);
});

it.each([[['name must be a string']], [undefined], [Object.create(null)]])(
  'wraps an error whose message is %j',
  (message: unknown) => {
    const cause = Object.assign(new Error(), { message });
    expect(asStoreError(cause, 'GET')).toMatchObject({ code: 'MASTER_UNREACHABLE', cause });
  },
);
