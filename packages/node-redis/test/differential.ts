import {
  ofNodeRedis,
  type DifferentialHarness,
  type DifferentialSide,
  type NodeRedisLike,
} from '@switchmaster/testing/differential';
import * as redis from 'redis';
import * as redis5 from 'redis5';
import type { Library } from '../src/library.ts';
import { createTestClient } from './harness.ts';

const options = ['durable', 'readReplicas', 'repeat', 'database', 'protocol'] as const;

function harnessOf(
  name: string,
  library: Library,
  drawn: DifferentialHarness['options'],
): DifferentialHarness {
  return {
    name,
    options: drawn,
    plain: ({ master }) => sideOf((own) => library.createClient({ socket: master, ...own } as never)),
    subject: (deployment) =>
      sideOf((own) =>
        createTestClient(library, { name: deployment.name, sentinels: deployment.sentinels }, own),
      ),
  };
}

/** `createClient()` builds a class, which takes 30 ms. A duplicate reuses the class of its original. */
function sideOf(create: (options: object) => unknown): DifferentialSide {
  const originals = new Map<number | undefined, NodeRedisLike>();
  return {
    connect: ({ protocol, ...overrides }) => {
      const original =
        originals.get(protocol) ?? (create(protocol ? { RESP: protocol } : {}) as NodeRedisLike);
      originals.set(protocol, original);
      return ofNodeRedis(
        (original as unknown as { duplicate(options: object): NodeRedisLike }).duplicate(overrides),
      );
    },
  };
}

/** Version 5 has no `keyPrefix`. */
export const harnesses: Readonly<Record<string, DifferentialHarness>> = {
  'node-redis6': harnessOf('node-redis6', redis, [...options, 'keyPrefix']),
  'node-redis5': harnessOf('node-redis5', redis5, options),
};
