import type { Random } from '../../random.ts';
import type { Args } from '../types.ts';

const addTwo = "return redis.call('INCRBY', KEYS[1], 2)";

/** The keys that steps share. Each holds one data type, which avoids `WRONGTYPE` errors. */
export const sharedKeys: readonly string[] = 'a b number text list second set hash ranks stream'.split(' ');

/** Only deterministic commands: each reply depends only on the earlier commands. */
const generators: readonly [(random: Random) => Args, ...((random: Random) => Args)[]] = [
  ({ pick: of, below }) => ['SET', of(['@a', '@b']), String(below(9))],
  ({ pick: of }) => ['GET', of(['@a', '@b', '@number', '@text'])],
  ({ pick: of, below }) => ['GETSET', of(['@a', '@b']), String(below(9))],
  ({ pick: of }) => ['SETNX', of(['@a', '@b']), '7'],
  ({ pick: of }) => ['DEL', of(['@a', '@b', '@list', '@hash'])],
  () => ['INCR', '@number'],
  () => ['INCRBYFLOAT', '@number', '3'],
  () => ['APPEND', '@text', 'x'],
  ({ below }) => ['SETRANGE', '@text', String(below(4)), 'yy'],
  () => ['INCR', '@text'],
  ({ below }) => ['RPUSH', '@list', String(below(9))],
  () => ['LPOP', '@list'],
  () => ['LMOVE', '@list', '@second', 'LEFT', 'RIGHT'],
  () => ['LRANGE', '@list', '0', '-1'],
  ({ below }) => ['SADD', '@set', String(below(20))],
  ({ below }) => ['SREM', '@set', String(below(20))],
  () => ['SCARD', '@set'],
  ({ pick: of, below }) => ['HSET', '@hash', of(['x', 'y']), String(below(9))],
  ({ pick: of }) => ['HINCRBY', '@hash', of(['x', 'y']), '1'],
  ({ pick: of }) => ['HGET', '@hash', of(['x', 'y'])],
  ({ pick: of }) => ['ZINCRBY', '@ranks', '1', of(['x', 'y'])],
  () => ['ZPOPMIN', '@ranks'],
  ({ below }) => ['XADD', '@stream', 'MAXLEN', '5', '*', 'field', String(below(9))],
  () => ['XLEN', '@stream'],
  () => ['EVAL', addTwo, '1', '@number'],
];

export function randomCommand(random: Random): Args {
  return random.pick(generators)(random);
}
