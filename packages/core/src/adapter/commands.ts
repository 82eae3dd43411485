/** These change no data, and any replica may answer them. */
const reads = names(`
  arcount arget argetrange argrep arinfo arlastitems arlen armget arnext arop bitcount bitfield_ro bitpos bitrangeintarray
  dbsize digest dump eval_ro evalsha_ro exists expiretime fcall_ro geodist geohash geopos georadius_ro georadiusbymember_ro
  geosearch get getbit getrange hexists hexpiretime hget hgetall hkeys hlen hmget hpexpiretime hpttl hrandfield hstrlen httl
  hvals keys lcs lindex llen lolwut lpos lrange mget pexpiretime pfcount pttl randomkey scard sdiff sdiffcard sexpiretime
  sinter sintercard sismember smembers smismember sort_ro spexpiretime spttl srandmember strlen sttl substr sunion sunioncard
  touch ttl type vcard vdim vemb vgetattr vinfo vismember vlinks vrandmember vrange vsim xlen xpending xrange xrevrange zcard
  zcount zdiff zinter zintercard zlexcount zmscore zrandmember zrange zrangebylex zrangebyscore zrank zrevrange
  zrevrangebylex zrevrangebyscore zrevrank zscore zunion
`);

/**
 * These change no data either, but belong to the server or the connection that they are sent to. A cursor means something to
 * one server only, and `XREAD` may wait for what is written to the master.
 */
const others = names(`
  acl arscan asking auth backup bgrewriteaof bgsave bless client cluster command config debug discard echo failover hello
  hotkeys hscan info lastsave latency memory module monitor multi object pfselftest ping psubscribe psync publish pubsub
  punsubscribe quit readonly readwrite replconf replicaof reset role save scan script select shutdown slaveof slowlog
  spublish sscan ssubscribe subscribe sunsubscribe sync time unsubscribe unwatch wait waitaof watch xinfo xread zscan
`);

/** Whether a command may change data, by its name in small letters. One that nobody knows, as of a module, may. */
export function isWrite(name: string): boolean {
  return !reads.has(name) && !others.has(name);
}

/** Whether any replica may answer a command, by its name in small letters. */
export function isRead(name: string): boolean {
  return reads.has(name);
}

function names(list: string): ReadonlySet<string> {
  return new Set(list.trim().split(/\s+/));
}

/** These are answered when something has happened, be it a minute later. `XREAD` may be one of them. */
const waiting =
  /^\*\d+\r\n\$\d+\r\n(?:WAIT|WAITAOF|BLPOP|BRPOP|BRPOPLPUSH|BLMOVE|BLMPOP|BZPOPMIN|BZPOPMAX|BZMPOP|XREAD|XREADGROUP)\r\n/i;

const lowerCase = 0x20;
const b = 0x62;
const w = 0x77;

/** Whether a command waits by intent: how long its answer takes says nothing of the server's pace. */
export function isBlockingCommand(command: string): boolean {
  // In a short command the name begins at the ninth character, which mostly spares the search.
  const first = command.charCodeAt(8) | lowerCase;
  return !(first > b && first < w) && waiting.test(command);
}

/** Whether the last command of a pipeline does, as a `WAIT` for its writes. */
export function endsInWait(pipeline: string): boolean {
  return isBlockingCommand(pipeline.slice(pipeline.lastIndexOf('\r\n*') + 2));
}

type Argument = string | Uint8Array | number;

/** Where a command that blocks has its timeout, and in which unit. */
interface Timeout {
  readonly index: number;
  readonly unitMs: 1 | 1000;
}

/** The index of a timeout from the command's name on; -1 is the last argument. */
const timeouts: ReadonlyMap<string, Timeout> = new Map([
  ...['BLPOP', 'BRPOP', 'BZPOPMIN', 'BZPOPMAX', 'BRPOPLPUSH', 'BLMOVE'].map((name): [string, Timeout] => [
    name,
    { index: -1, unitMs: 1000 },
  ]),
  ...['BLMPOP', 'BZMPOP'].map((name): [string, Timeout] => [name, { index: 1, unitMs: 1000 }]),
  ['WAIT', { index: 2, unitMs: 1 }],
  ['WAITAOF', { index: 3, unitMs: 1 }],
]);

/**
 * A command that has blocked for `elapsedMs` and is given again, with the rest of its timeout. `undefined` for a command
 * that does not block. Without a timeout, a command blocks for ever, so the rest is never 0.
 *
 * @example
 * stillWaiting(['BLPOP', 'queue', '5'], 2000); // ['BLPOP', 'queue', '3']
 */
export function withRemainingTimeout(
  command: readonly Argument[],
  elapsedMs: number,
): Argument[] | undefined {
  const timeout = timeoutOf(command);
  const index = timeout && (timeout.index + command.length) % command.length;
  const value = index === undefined ? NaN : Number(argumentText(command[index]));
  if (timeout === undefined || index === undefined || !(value >= 0)) return undefined;
  if (value === 0) return [...command];
  const leftMs = Math.max(1, Math.round(value * timeout.unitMs - elapsedMs));
  return command.with(index, `${leftMs / timeout.unitMs}`);
}

function timeoutOf(command: readonly Argument[]): Timeout | undefined {
  const name = argumentText(command[0]).toUpperCase();
  if (name !== 'XREAD' && name !== 'XREADGROUP') return timeouts.get(name);
  const words = command.slice(0, 10).map((word) => argumentText(word).toUpperCase());
  // A group and a consumer may have any name.
  const block = words.indexOf('BLOCK', name === 'XREADGROUP' ? 4 : 1);
  const isOption = block > 0 && !words.slice(0, block).includes('STREAMS');
  return isOption ? { index: block + 1, unitMs: 1 } : undefined;
}

function argumentText(argument: Argument | undefined): string {
  return argument instanceof Uint8Array ? Buffer.from(argument).toString() : `${argument}`;
}
