import {
  ofNodeRedis,
  type NodeRedisLike,
  type DifferentialHarness,
  type DifferentialSide,
} from '@switchmaster/testing/differential';
import * as redis from 'redis';
import * as redis5 from 'redis5';
import type { Library } from '../src/library.ts';
import { follow } from './harness.ts';

/** A plain client of a library, and one that follows the master. */
function byCode(name: string, library: Library, options: object = {}): DifferentialHarness {
  const { createClient } = library as unknown as {
    createClient: (options: object) => NodeRedisLike;
  };
  return {
    name,
    plain: ({ master }) => duplicates(createClient({ socket: master })),
    subject: (deployment) =>
      duplicates(follow(library, { name: deployment.name, sentinels: deployment.sentinels }, options)),
  };
}

/** To make a client, `createClient()` makes a class, which takes 30 ms. A duplicate has the class of its original. */
function duplicates(original: object): DifferentialSide {
  const client = original as NodeRedisLike;
  return { connect: () => ofNodeRedis(client.duplicate() as NodeRedisLike) };
}

const libraries = { 'node-redis6': redis, 'node-redis5': redis5 };

/** A busy machine takes its time to confirm a write. */
const sets = {
  '': {},
  '-durable': { durable: { timeoutMs: 20_000 } },
  '-reads': { readReplicas: { afterWriteMs: 5000 } },
  '-repeat': { repeat: true },
};

/** All clients, by the name that `pnpm chaos twins --client` takes. */
export const harnesses: Readonly<Record<string, DifferentialHarness>> = Object.fromEntries(
  Object.entries(sets).flatMap(([suffix, options]) =>
    Object.entries(libraries).map(([name, library]) => [
      `${name}${suffix}`,
      byCode(`${name}${suffix}`, library, options),
    ]),
  ),
);
