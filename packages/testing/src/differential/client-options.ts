import type { Random } from '../random.ts';

/**
 * The options that one program's clients are created with. Each option is chosen at random and may be absent.
 * "The subject" is the client under test.
 */
export interface ClientOptions {
  /** switchmaster's option of this name. Passed only to the subject. */
  readonly durable?: { readonly timeoutMs: number };
  /** switchmaster's option of this name. Passed only to the subject. */
  readonly readReplicas?: { readonly afterWriteMs: number };
  /** Resend the commands that were in flight when a connection broke. Passed only to the subject. */
  readonly repeat?: true;
  /** The database to select when connecting. */
  readonly database?: number;
  /** The RESP version. */
  readonly protocol?: 2 | 3;
  /** A prefix that the client library adds to every key. */
  readonly keyPrefix?: string;
}

/** The name of an option that a harness can declare. */
export type ClientOptionName = keyof ClientOptions;

const generators: Readonly<Record<ClientOptionName, (random: Random) => ClientOptions>> = {
  // The timeout is generous, because a new master has no replica for the first seconds.
  durable: () => ({ durable: { timeoutMs: 20_000 } }),
  readReplicas: () => ({ readReplicas: { afterWriteMs: 1000 } }),
  repeat: () => ({ repeat: true }),
  database: () => ({ database: 1 }),
  protocol: (random) => ({ protocol: random.pick([2, 3]) }),
  keyPrefix: () => ({ keyPrefix: 'app:' }),
};

/** Draws each of the named options with a probability of one in three. */
export function drawOptions(random: Random, names: readonly ClientOptionName[]): ClientOptions {
  const drawn = names.filter(() => random.below(3) === 0).map((name) => generators[name](random));
  return Object.assign({}, ...drawn) as ClientOptions;
}

/** The options that the plain client understands. */
export function plainOptions(options: ClientOptions): ClientOptions {
  const { durable: _durable, readReplicas: _readReplicas, repeat: _repeat, ...plain } = options;
  return plain;
}
