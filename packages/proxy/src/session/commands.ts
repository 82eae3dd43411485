/**
 * The sort of a command. A session can move only if all its commands are named here. Any other command
 * binds its client to the server that has answered it.
 *
 * - `data`: has one answer, and leaves nothing behind but data, which the other server has as well.
 * - `blocking`: the same, but the server waits with the answer and runs no further command of the client meanwhile.
 * - `scan`: answers with a cursor, which means something only to the server that gave it.
 * - `script`: names a script, or gives its text.
 * - `settings`, `reset`, `subscription`: another server can be told the same.
 * - `multi`, `exec`, `discard`, `watch`, `unwatch`: transactions.
 * - `blank`: a blank line, which has no answer.
 * - `other`: everything else.
 */
export type Sort = keyof typeof names | 'blank' | 'other';

const names = {
  data: `
    append decr decrby get getdel getex getrange getset incr incrby incrbyfloat lcs mget mset msetnx psetex set setex setnx
    setrange strlen substr bitcount bitfield bitfield_ro bitop bitpos getbit setbit pfadd pfcount pfmerge
    copy del exists expire expireat expiretime keys move persist pexpire pexpireat pexpiretime pttl randomkey rename renamenx
    restore sort sort_ro touch ttl type unlink dbsize flushall flushdb swapdb
    lindex linsert llen lmove lmpop lpop lpos lpush lpushx lrange lrem lset ltrim rpop rpoplpush rpush rpushx
    sadd scard sdiff sdiffstore sinter sintercard sinterstore sismember smembers smismember smove spop srandmember srem
    sunion sunionstore
    hdel hexists hget hgetall hincrby hincrbyfloat hkeys hlen hmget hmset hrandfield hset hsetnx hstrlen hvals
    hexpire hexpireat hexpiretime hpersist hpexpire hpexpireat hpexpiretime hpttl httl hgetdel hgetex hsetex
    zadd zcard zcount zdiff zdiffstore zincrby zinter zintercard zinterstore zlexcount zmpop zmscore zpopmax zpopmin
    zrandmember zrange zrangebylex zrangebyscore zrangestore zrank zrem zremrangebylex zremrangebyrank zremrangebyscore
    zrevrange zrevrangebylex zrevrangebyscore zrevrank zscore zunion zunionstore
    geoadd geodist geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch geosearchstore
    xack xadd xautoclaim xclaim xdel xgroup xinfo xlen xpending xrange xrevrange xsetid xtrim
    fcall fcall_ro publish spublish ping echo time info command quit`,
  blocking: `blpop brpop blmove brpoplpush blmpop bzpopmin bzpopmax bzmpop xread xreadgroup`,
  scan: `scan hscan sscan zscan`,
  script: `eval eval_ro evalsha evalsha_ro script`,
  settings: `auth hello select client`,
  reset: 'reset',
  subscription: `subscribe psubscribe ssubscribe unsubscribe punsubscribe sunsubscribe`,
  multi: 'multi',
  exec: 'exec',
  discard: 'discard',
  watch: 'watch',
  unwatch: 'unwatch',
} as const;

/** Has each name in capitals and in small letters, so that the usual names need no conversion. */
const sorts = new Map<string, Sort>([['', 'blank']]);
for (const [sort, list] of Object.entries(names)) {
  for (const name of list.trim().split(/\s+/)) {
    sorts.set(name, sort as Sort);
    sorts.set(name.toUpperCase(), sort as Sort);
  }
}

export function sortOf(name: string): Sort {
  return sorts.get(name) ?? sorts.get(name.toLowerCase()) ?? 'other';
}

/** Decides by the arguments where the name alone is not enough. `mayBeQueued`: a transaction may be open. */
export function refine(sort: Sort, words: readonly string[], mayBeQueued: boolean): Sort {
  const [name = '', first = '', second = ''] = words.slice(0, 3).map((word) => word.toLowerCase());
  switch (sort) {
    case 'blocking':
      return mayBeQueued || (name.startsWith('xread') && !canWaitAnew(words)) ? 'data' : sort;
    case 'scan':
      return mayBeQueued ? 'other' : sort;
    case 'script':
      if (name !== 'script') return sort;
      return first === 'load' ? sort : first === 'exists' ? 'data' : 'other';
    case 'settings':
      if (name !== 'client' || first === 'setname') return sort;
      if (first === 'getname') return 'data';
      return first === 'setinfo' && /^lib-(name|ver)$/.test(second) ? sort : 'other';
    default:
      return sort;
  }
}

/** Whether the server's messages can no longer be told apart after this command. */
export function isUncounted([name = '', what = '']: readonly string[], mayBeQueued: boolean): boolean {
  if (mayBeQueued && sortOf(name) === 'subscription') return true;
  return /^(monitor|p?sync)$/i.test(name) || (/^client$/i.test(name) && /^reply$/i.test(what));
}

/** Whether an `XREAD` blocks and can be sent again. `$` and `+` name the end of the stream, which may have moved. */
function canWaitAnew(words: readonly string[]): boolean {
  return words.some((word) => /^block$/i.test(word)) && !words.some((word) => word === '$' || word === '+');
}
