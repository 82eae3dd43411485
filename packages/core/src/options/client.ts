import { SwitchmasterError } from '../errors.ts';
import { count, duration, invalid, kindOf, knownKeys, oneOf } from '../invalid.ts';
import type { Preference } from '../nodes/preference.ts';
import type { ConnectRole } from '../nodes/source.ts';

/**
 * Which kind of node a client wants, the master by default.
 *
 * @throws SwitchmasterError `INVALID_OPTION` for any other word: a client that only reads must not get the master.
 */
export function connectRole(role: unknown): 'master' | 'replica' {
  return oneOf(role, 'role', ['master', 'replica']);
}

export function checkPreference(prefer: Preference | undefined): Preference | undefined {
  if (prefer === undefined || typeof prefer === 'function') return prefer;
  throw invalid('prefer', 'a function, such as `leastLag`', kindOf(prefer));
}

/** Which writes count as done. */
export interface DurableOptions {
  /** How many replicas must have a write. Default: 1. */
  readonly replicas?: number | undefined;
  /** How long they may take, in milliseconds. Default: 500. */
  readonly timeoutMs?: number | undefined;
}

export type Durability = Required<{ readonly [Key in keyof DurableOptions]: number }>;

/** @throws SwitchmasterError `INVALID_OPTION`. */
export function checkDurable(durable: DurableOptions, role: ConnectRole): Durability {
  expectMaster(role, 'durable');
  knownKeys(durable, '`durable`', ['replicas', 'timeoutMs']);
  return {
    replicas: count(durable.replicas, 'durable.replicas', 1),
    timeoutMs: duration(durable.timeoutMs, 'durable.timeoutMs', 500),
  };
}

/** How a client that writes to the master reads from replicas. */
export interface ReadsOptions {
  /** For how long after a write of its own a client reads from the master, in milliseconds. Default: 1000. */
  readonly afterWriteMs?: number | undefined;
}

/**
 * Checks the option `readReplicas`, and returns `afterWriteMs`.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 */
export function checkReads(reads: ReadsOptions | true, role: ConnectRole): number {
  expectMaster(role, 'readReplicas');
  const options = reads === true ? {} : reads;
  knownKeys(options, '`readReplicas`', ['afterWriteMs']);
  return duration(options.afterWriteMs, 'readReplicas.afterWriteMs', 1000);
}

function expectMaster(role: ConnectRole, option: string): void {
  const message = `\`${option}\` is for the master: leave it out beside \`role\``;
  if (role === 'replica') throw new SwitchmasterError('INVALID_OPTION', message);
}
