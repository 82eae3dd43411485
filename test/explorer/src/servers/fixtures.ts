import { createHash } from 'node:crypto';
import type { Args } from '../resp.ts';

const push = "return redis.call('RPUSH',KEYS[1],ARGV[1])";

/** A program refers to these as `@name`. */
export const scripts: Readonly<Record<string, string>> = {
  push,
  sha: createHash('sha1').update(push).digest('hex'),
  fail: "redis.call('RPUSH',KEYS[1],ARGV[1]) return redis.error_reply('APP no')",
  read: "return redis.call('LRANGE',KEYS[1],0,-1)",
};

/** What a complete `SSCAN members` returns. */
export const members: readonly string[] = ['m0', 'm1', 'm2', 'm3'];

/**
 * `page` stands in for `SSCAN`. The order of a real scan depends on a random seed of the server process, so it could not
 * be replayed. Here each node has an order of its own.
 */
const functions = `#!lua name=explorer
redis.register_function('push', function(keys, args) return redis.call('RPUSH', keys[1], args[1]) end)
redis.register_function('fail', function(keys, args)
  redis.call('RPUSH', keys[1], args[1])
  return redis.error_reply('APP no')
end)
redis.register_function{function_name='page', flags={'no-writes', 'allow-stale'}, callback=function(_, args)
  local cursor, order = tonumber(args[1]) % 4294967296, tonumber(args[2])
  return {cursor == 0 and '2' or '0', {'m' .. (cursor + order) % 4, 'm' .. (cursor + order + 1) % 4}}
end}`;

const user = (name: string, denied: string): Args =>
  `ACL SETUSER ${name} on >secret ~* &* +@all ${denied}`.split(' ');

/** Run once on each server. */
export const installation: readonly Args[] = [
  ['FUNCTION', 'LOAD', functions],
  user('alice', '-select -sadd -eval'),
  user('bob', '-multi -info -role'),
];

/** Run before each history. */
export const initialState: readonly Args[] = [
  'CONFIG SET maxmemory 0 min-replicas-to-write 0',
  'SELECT 0',
  'FLUSHALL',
  'SCRIPT FLUSH',
  'RPUSH full i1 i2 i3 i4 i5 i6',
].map((line) => line.split(' '));
