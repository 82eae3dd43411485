import { Random } from '@switchmaster/test-support/random';
import { faults, phaseCount } from '../world/faults.ts';
import { hasErrors, randomProgram } from './random-program.ts';
import {
  shutdowns,
  type ClientName,
  type Flag,
  type Flags,
  type Options,
  type Scenario,
} from './scenario.ts';

export interface Selection {
  readonly clients: readonly ClientName[];
  /** The possible numbers of faults in a scenario. */
  readonly faultCounts: readonly number[];
  /** The faults to use. */
  readonly only?: RegExp | undefined;
  /** The commands to leave out. */
  readonly without?: RegExp | undefined;
}

/** A program runs with several sets of options and faults, because the servers' replies are then already known. */
const seedsPerProgram = 2;

/** Some are shorter than the engine's pauses between attempts, which are 20 and 100 ms. */
const timeoutsMs = [10, 80, 80, 200, 1000];

/** A part ends after the reply that fills it, so these pass on one reply at a time, or a few. */
const partSizes = [1, 1, 6, 20];

const policies: Readonly<Record<ClientName, readonly Options['inFlight'][]>> = {
  stream: ['reject', 'reject', 'resend', 'close'],
  ioredis: ['harmless', 'harmless', 'reject', 'resend'],
  'node-redis': ['reject', 'resend'],
};

/** The same seed and selection always give the same scenario. */
export function generate(seed: number, selection: Selection): Scenario {
  const shared = Random.scattered(Math.floor(seed / seedsPerProgram));
  const client = shared.pick(selection.clients);
  const flags = flagsFrom({ resp3: 0.4, readReplicas: 0.25 }, shared);
  const program = randomProgram(client, flags, shared, selection.without);
  const random = Random.scattered(~seed);
  const options = { ...optionsFor(client, random, seed), ...flags };
  const names = Object.keys(faults).filter(
    (name) => selection.only?.test(name) ?? isRelevant(name, program, options),
  );
  const chosen = Array.from({ length: random.pick(selection.faultCounts) }, () => random.pick(names));
  return {
    client,
    program,
    options: {
      ...options,
      ...(random.chance(program.includes('^') ? 0.8 : 0.25) && { timeoutMs: random.pick(timeoutsMs) }),
      ...(random.chance(0.15) && { shutdown: shutdownDuring(chosen, random) }),
      ...(random.chance(0.4) && { partBytes: random.pick(partSizes) }),
      // The process remembers scripts from one schedule to the next, so each SCRIPT LOAD has to succeed.
      ...(options.cold && program.includes('@sha') && { cold: false }),
      // A pipeline of node-redis reports only its first error.
      ...(client === 'node-redis' && hasErrors(program) && { pipelines: false }),
    },
    faults: chosen,
  };
}

/** Before the first fault, or after any phase of the last. */
function shutdownDuring(names: readonly string[], random: Random): Options['shutdown'] {
  const phase = random.chance(0.2) ? 0 : phaseCount(names) - random.below(phaseCount(names.slice(-1)));
  return { kind: random.pick(shutdowns), phase };
}

function isRelevant(fault: string, program: string, options: Options): boolean {
  if (fault.endsWith('Replica')) return options.readReplicas === true;
  if (/shortage/i.test(fault)) return options.durable === true;
  if (fault === 'message') return program.includes('SUBSCRIBE');
  return fault !== 'item' || program.includes('empty');
}

function optionsFor(client: ClientName, random: Random, seed: number): Options {
  const isRaw = client === 'stream';
  return {
    inFlight: random.pick(policies[client]),
    order: random.pick(['server first', 'replies first', seed] as const),
    split: random.pick([
      undefined,
      'merge',
      'merge',
      'overlap',
      'overlap',
      'first',
      'middle',
      'last',
    ] as const),
    ...flagsFrom(
      { durable: 0.3, slowReplica: 0.5, noAcks: 0.3, cold: 0.1, warned: 0.25, hasStalled: 0.2 },
      random,
    ),
    ...flagsFrom(isRaw ? { reconnect: 0.75, halfWrites: 0.1 } : { pipelines: 0.3 }, random),
    ...flagsFrom({ awaitsAnnouncement: 0.67, lateRoleCheck: 0.2 }, random),
  };
}

function flagsFrom(chances: Partial<Record<Flag, number>>, random: Random): Flags {
  const chosen = Object.entries(chances).filter(([, chance]) => random.chance(chance));
  return Object.fromEntries(chosen.map(([name]) => [name, true]));
}
