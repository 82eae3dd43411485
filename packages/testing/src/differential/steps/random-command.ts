import type { Random } from '../../random.ts';
import type { Args } from '../types.ts';

const addTwo = "return redis.call('INCRBY', KEYS[1], 2)";

/** The keys that steps share. Each holds one data type, which avoids `WRONGTYPE` errors. */
export const sharedKeys: readonly string[] = 'a b number text list second set hash ranks stream'.split(' ');

/** Only deterministic commands: each reply depends only on the earlier commands. */
const generators: readonly [(random: Random) => Args, ...((random: Random) => Args)[]] = [
  ({ pick, below }) => ['SET', pick(['@a', '@b']), String(below(9))],
  ({ pick }) => ['GET', pick(['@a', '@b', '@number', '@text'])],
  ({ pick, below }) => ['GETSET', pick(['@a', '@b']), String(below(9))],
  ({ pick }) => ['SETNX', pick(['@a', '@b']), '7'],
  ({ pick }) => ['DEL', pick(['@a', '@b', '@list', '@hash'])],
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
  ({ pick, below }) => ['HSET', '@hash', pick(['x', 'y']), String(below(9))],
  ({ pick }) => ['HINCRBY', '@hash', pick(['x', 'y']), '1'],
  ({ pick }) => ['HGET', '@hash', pick(['x', 'y'])],
  ({ pick }) => ['ZINCRBY', '@ranks', '1', pick(['x', 'y'])],
  () => ['ZPOPMIN', '@ranks'],
  ({ below }) => ['XADD', '@stream', 'MAXLEN', '5', '*', 'field', String(below(9))],
  () => ['XLEN', '@stream'],
  () => ['EVAL', addTwo, '1', '@number'],
];

export function randomCommand(random: Random): Args {
  return random.pick(generators)(random);
}
