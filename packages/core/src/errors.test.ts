import { inspect } from 'node:util';
import { describe, expect, it } from 'vitest';
import {
  asSwitchmasterError,
  isSwitchmasterError,
  renameOptionsInError,
  SwitchmasterError,
} from './errors.ts';

describe('SwitchmasterError', () => {
  it('has a code, a message and a cause', () => {
    const cause = new Error('refused');
    const error = new SwitchmasterError('MASTER_UNREACHABLE', 'r1:6379 cannot be reached', { cause });
    expect(error).toMatchObject({
      name: 'SwitchmasterError',
      code: 'MASTER_UNREACHABLE',
      message: 'r1:6379 cannot be reached',
      cause,
    });
    expect(error).toBeInstanceOf(Error);
  });

  it('has no cause unless one is passed', () => {
    expect('cause' in new SwitchmasterError('CLOSED', 'closed')).toBe(false);
  });

  it('has a non-enumerable brand', () => {
    const error = new SwitchmasterError('CLOSED', 'closed');
    expect(Object.keys(error).sort()).toEqual(['code', 'name', 'permanent']);
    expect(inspect(error)).not.toContain('switchmaster.error');
  });
});

it('renameOptionsInError() uses the option names that the user wrote', () => {
  const error = new SwitchmasterError('MASTER_UNREACHABLE', 'say so with `mapAddress`; check `node.tls`');
  const fresh = renameOptionsInError(error, { mapAddress: 'natMap', node: 'no' });
  expect(fresh).toMatchObject({ code: error.code, message: 'say so with `natMap`; check `node.tls`' });
  const other = new Error('`mapAddress`');
  expect(renameOptionsInError(other, { mapAddress: 'natMap' })).toBe(other);
});

describe('isSwitchmasterError', () => {
  /** An error from another copy of this package has the same brand but a different class. */
  const foreign = Object.assign(new Error('closed'), {
    code: 'CLOSED',
    [Symbol.for('switchmaster.error')]: true,
  });

  it.each<[string, unknown, boolean]>([
    ['an error from this copy', new SwitchmasterError('CLOSED', 'closed'), true],
    ['an error from another copy', foreign, true],
    ['another error', new Error('closed'), false],
    ['an error with a code only', Object.assign(new Error('closed'), { code: 'CLOSED' }), false],
    ['a string', 'CLOSED', false],
    ['null', null, false],
    ['undefined', undefined, false],
  ])('%s', (_, value, expected) => {
    expect(isSwitchmasterError(value)).toBe(expected);
    expect(value instanceof SwitchmasterError).toBe(expected);
  });

  it('does not make every error an instance of a subclass', () => {
    class Subclass extends SwitchmasterError {}
    const errors = [new Subclass('CLOSED', ''), new SwitchmasterError('CLOSED', ''), foreign];
    expect(errors.map((error) => error instanceof Subclass)).toEqual([true, false, false]);
    expect(errors[0]).toBeInstanceOf(SwitchmasterError);
  });
});

describe('asSwitchmasterError', () => {
  it('returns a SwitchmasterError unchanged', () => {
    const error = new SwitchmasterError('CLOSED', 'closed');
    expect(asSwitchmasterError(error, 'TIMED_OUT')).toBe(error);
  });

  it.each([
    ['an error', new Error('boom'), 'boom'],
    ['any other thrown value', 'boom', 'boom'],
    ['nothing', undefined, 'undefined'],
  ])('wraps %s', (_, cause, message) => {
    expect(asSwitchmasterError(cause, 'PROTOCOL_ERROR')).toMatchObject({
      code: 'PROTOCOL_ERROR',
      message,
      cause,
    });
  });
});

it.each([
  ['INVALID_OPTION', true],
  ['NAME_UNKNOWN', true],
  ['AUTH_REFUSED', true],
  ['PROTOCOL_ERROR', true],
  ['SENTINELS_UNREACHABLE', false],
  ['MASTER_UNREACHABLE', false],
  ['ROLE_MISMATCH', false],
  ['TIMED_OUT', false],
  ['CLOSED', false],
] as const)('%s has permanent: %s', (code, permanent) => {
  expect(new SwitchmasterError(code, 'failed').permanent).toBe(permanent);
});
