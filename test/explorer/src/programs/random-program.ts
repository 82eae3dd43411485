import type { Random } from '@switchmaster/test-support/random';
import { largePipeline } from './compile.ts';
import type { ClientName, Flags } from './scenario.ts';

type Pool = readonly string[];

const write = 'RPUSH log #';
const writes = [write, write, write, 'SADD set #', 'EVALSHA @sha 1 log #', 'FCALL push 1 log #'];
const reads = ['LRANGE log 0 -1', 'LRANGE log 0 -1', 'GET none', 'SCAN 0 COUNT 99', 'EVAL @read 1 log'];
const errors = ['GET', 'NOPE', 'LSET none 0 x', 'EVAL @fail 1 log #', 'FCALL fail 1 log #'];
const blocking = [
  'BLMOVE full taken LEFT RIGHT 1',
  'BLMOVE empty got LEFT RIGHT 1',
  'WAIT 1 500',
  'WAIT 1 500',
];
const session = [
  'SELECT 1',
  'SELECT 1',
  'SELECT 0',
  'CLIENT SETNAME me',
  'WATCH log',
  'UNWATCH',
  'PUBLISH a #',
];
const identity = [
  'AUTH alice secret',
  'AUTH alice secret',
  'AUTH alice wrong',
  'AUTH default any',
  'SELECT 1',
];
/** The server closes the connection instead of replying. */
const oversized = ['GET huge', 'GET huge', 'RPUSH huge #'];
const traffic = [write, 'GET none'];
const scans = ['SSCAN members @cursor'];
const pubSub = ['SUBSCRIBE a b', 'SUBSCRIBE a b', 'PSUBSCRIBE a*', 'UNSUBSCRIBE', 'UNSUBSCRIBE a'];
const protocol = ['HELLO 2', 'HELLO 3', 'RESET', 'CLIENT TRACKING on', 'MULTI', 'EXEC', 'DISCARD', 'PING'];
const rawIdentity = [
  ...identity,
  'AUTH bob secret',
  'AUTH bob secret',
  'HELLO 3 AUTH alice secret',
  'RESET',
  'MULTI',
];

/** `without` matches the commands to leave out. */
export function randomProgram(
  client: ClientName,
  flags: Flags,
  random: Random,
  without: RegExp | undefined,
): string {
  return new ProgramBuilder(client, poolsFor(client, flags, random), random, without).build();
}

/** Whether a healthy server may refuse a command of the program. */
export function hasErrors(program: string): boolean {
  // A list has the wrong type for GET.
  if (program.includes('RPUSH huge') && program.includes('GET huge')) return true;
  return program.split(/[,;&~^]/).some((line) => errors.includes(line) || line.startsWith('AUTH'));
}

function poolsFor(client: ClientName, { resp3, readReplicas }: Flags, random: Random): Pool[] {
  const isRaw = client === 'stream';
  // With RESP2, a library accepts no other commands while it is subscribed.
  if (!isRaw && random.chance(0.1)) return resp3 ? [pubSub, pubSub, writes, reads] : [pubSub];
  const optional = [
    errors,
    blocking,
    session,
    scans,
    ...(isRaw ? [pubSub, protocol, rawIdentity] : [identity]),
  ];
  const chosen = [
    ...optional.filter(() => random.chance(0.35)),
    ...(random.chance(0.06) ? [oversized] : []),
    ...(random.chance(0.03) ? [[largePipeline]] : []),
  ];
  return [writes, readReplicas ? reads : writes, reads, ...chosen];
}

class ProgramBuilder {
  readonly #client: ClientName;
  readonly #pools: readonly Pool[];
  readonly #random: Random;
  readonly #without: RegExp | undefined;
  readonly #separators: readonly string[];
  readonly #parts: string[] = [];
  #inTransaction = false;

  constructor(client: ClientName, pools: readonly Pool[], random: Random, without: RegExp | undefined) {
    this.#client = client;
    this.#pools = pools;
    this.#random = random;
    this.#without = without;
    // A library decides from the confirmed subscriptions what it sends, so it has to wait for each.
    const isSubscriber = client !== 'stream' && pools.includes(pubSub);
    this.#separators = (isSubscriber ? ';' : random.pick([',', ',', ';', ',;', ',;&', ',&', ',;~'])).split(
      '',
    );
  }

  build(): string {
    const random = this.#random;
    const length = random.pick([2, 3, 3, 4, 4, 5, 6]);
    const hasTransactions = this.#client === 'stream' || !this.#pools.includes(pubSub);
    while (this.#parts.length < length) {
      if (hasTransactions && length - this.#parts.length >= 3 && random.chance(0.25)) this.#addTransaction();
      else this.#add(this.#anyLine());
    }
    if (this.#inTransaction) this.#add('EXEC');
    const program = this.#parts.join('');
    if (hasTransactions && random.chance(0.1)) return `${program.slice(0, -1)}^${random.pick(traffic)}`;
    if (!random.chance(0.1)) return program.slice(0, -1);
    return program + random.pick(this.#client === 'stream' ? ['QUIT', 'end()'] : ['QUIT']);
  }

  #anyLine(): string {
    return this.#random.pick(this.#random.pick(this.#pools));
  }

  #addTransaction(): void {
    const random = this.#random;
    // node-redis can only send a transaction as a whole.
    const isWhole = this.#client === 'node-redis';
    const separator = isWhole || random.chance(0.5) ? ',' : undefined;
    if (random.chance(0.4)) this.#watch();
    this.#add('MULTI', separator);
    for (let left = random.pick([1, 2]); left > 0; left--) this.#add(this.#anyLine(), separator);
    this.#add(isWhole || random.chance(0.85) ? 'EXEC' : 'DISCARD');
  }

  /** A write to the watched key must make the transaction fail, also on another connection. */
  #watch(): void {
    this.#add('WATCH log');
    if (this.#random.chance(0.7)) this.#add(write);
  }

  #add(wanted: string, separator: string = this.#random.pick(this.#separators)): void {
    const line = this.#without?.test(wanted) || !this.#allows(wanted) ? write : wanted;
    if (/^(MULTI|EXEC|DISCARD|RESET)$/.test(line)) this.#inTransaction = line === 'MULTI';
    this.#parts.push(line + separator);
  }

  /** A subscription inside `MULTI` is a documented limit. A setting inside an `EXEC` that is in doubt has no right value. */
  #allows(line: string): boolean {
    if (!this.#inTransaction) return !this.#breaksHandshake(line);
    return (
      !/SUBSCRIBE|SELECT|HELLO|AUTH|CLIENT|PUBLISH|huge|\*/.test(line) &&
      !this.#needsDeniedEval(line) &&
      (this.#client === 'stream' || !line.includes('WATCH'))
    );
  }

  /** The documented limit: once a transaction is open, a script can be restored only with `EVAL`. */
  #needsDeniedEval(line: string): boolean {
    const mayLackEval = this.#parts.some((part) => part.includes('AUTH alice secret'));
    return mayLackEval && this.#client !== 'node-redis' && line.startsWith('EVALSHA');
  }

  /** node-redis authenticates before it selects its database, so it cannot reconnect as a user who may not run `SELECT`. */
  #breaksHandshake(line: string): boolean {
    const hasSelected = this.#parts.some((part) => part.startsWith('SELECT 1'));
    return this.#client === 'node-redis' && hasSelected && line === 'AUTH alice secret';
  }
}
