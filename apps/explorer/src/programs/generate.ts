import { Random } from '../random.ts';
import { faults } from '../world/faults.ts';
import type { ClientName, Flag, Options, Scenario } from './scenario.ts';

export interface Selection {
  readonly clients: readonly ClientName[];
  /** The possible numbers of faults in a scenario. */
  readonly faultCounts: readonly number[];
  /** The faults to use. */
  readonly only?: RegExp | undefined;
  /** The commands to leave out. */
  readonly without?: RegExp | undefined;
}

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

/** The same seed and selection always give the same scenario. */
export function generate(seed: number, selection: Selection): Scenario {
  const random = new Random(seed);
  const client = random.pick(selection.clients);
  const options = optionsFor(client, random, seed);
  const pools = poolsFor(client, options, random);
  const program = new ProgramBuilder(client, pools, random, selection.without).build();
  const names = Object.keys(faults).filter(
    (name) => selection.only?.test(name) ?? isRelevant(name, program, options),
  );
  return {
    client,
    program,
    options: {
      ...options,
      // The process remembers scripts from one schedule to the next, so each SCRIPT LOAD has to succeed.
      ...(options.cold && program.includes('@sha') && { cold: false }),
      // A pipeline of node-redis reports only its first error.
      ...(client === 'node-redis' &&
        (pools.includes(errors) || pools.includes(identity)) && { pipelines: false }),
    },
    faults: Array.from({ length: random.pick(selection.faultCounts) }, () => random.pick(names)),
  };
}

function isRelevant(fault: string, program: string, options: Options): boolean {
  if (fault.endsWith('Replica')) return options.readReplicas === true;
  if (fault === 'message') return program.includes('SUBSCRIBE');
  return fault !== 'item' || program.includes('empty');
}

function optionsFor(client: ClientName, random: Random, seed: number): Options {
  const isRaw = client === 'stream';
  const common = {
    resp3: 0.4,
    durable: 0.25,
    readReplicas: 0.2,
    slowReplica: 0.5,
    noAcks: 0.15,
    cold: 0.1,
    warned: 0.5,
  };
  const own = isRaw ? { reconnect: 0.75, masterTimeout: 0.2, halfWrites: 0.1 } : { pipelines: 0.3 };
  const flags = Object.entries({ ...common, ...own }).filter(([, chance]) => random.chance(chance));
  return {
    inFlight: random.pick(
      isRaw ? (['reject', 'reject', 'resend', 'close'] as const) : (['reject', 'resend'] as const),
    ),
    order: random.pick(['server first', 'replies first', seed] as const),
    split: random.pick([undefined, 'merge', 'merge', 'first', 'middle', 'last'] as const),
    ...(Object.fromEntries(flags.map(([name]) => [name, true])) as Record<Flag, true>),
  };
}

function poolsFor(client: ClientName, { resp3, readReplicas }: Options, random: Random): Pool[] {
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
  return [writes, readReplicas ? reads : writes, reads, ...optional.filter(() => random.chance(0.35))];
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
      if (hasTransactions && length - this.#parts.length >= 3 && random.chance(0.2)) this.#addTransaction();
      else this.#add(this.#anyLine());
    }
    if (this.#inTransaction) this.#add('EXEC');
    const program = this.#parts.join('');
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
    if (random.chance(0.3)) this.#add('WATCH log');
    this.#add('MULTI', separator);
    for (let left = random.pick([1, 2]); left > 0; left--) this.#add(this.#anyLine(), separator);
    this.#add(isWhole || random.chance(0.85) ? 'EXEC' : 'DISCARD');
  }

  #add(wanted: string, separator: string = this.#random.pick(this.#separators)): void {
    const line = this.#without?.test(wanted) || !this.#allows(wanted) ? write : wanted;
    if (/^(MULTI|EXEC|DISCARD|RESET)$/.test(line)) this.#inTransaction = line === 'MULTI';
    this.#parts.push(line + separator);
  }

  /** A subscription inside `MULTI` is a documented limit. A setting inside an `EXEC` that is in doubt has no right value. */
  #allows(line: string): boolean {
    if (!this.#inTransaction) return true;
    return (
      !/SUBSCRIBE|SELECT|HELLO|AUTH|CLIENT|PUBLISH/.test(line) &&
      (this.#client === 'stream' || !line.includes('WATCH'))
    );
  }
}
