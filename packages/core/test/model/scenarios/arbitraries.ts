import fc from 'fast-check';
import type { Setup } from '../servers/deployment.ts';
import type { BaseHistory } from '../simulation.ts';

/* Generators that several kinds of histories share. */

export type Arbitraries<T> = { readonly [Key in keyof T]: fc.Arbitrary<T[Key]> };

export const between = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max });

export const writers: Arbitraries<BaseHistory['writers'][number]> = {
  client: fc.constantFrom('stream', 'stream', 'durable', 'factory', 'follow'),
  resends: fc.boolean(),
  reconnects: fc.boolean(),
  everyMs: fc.constant(100),
  burst: fc.constant(1),
  chain: fc.constant(0),
};

/** By default, an application writes steadily and has no other work. */
export function baseHistory(
  setup: Partial<Arbitraries<Setup>> = {},
  options: Arbitraries<BaseHistory['options']> = {},
): Arbitraries<BaseHistory> {
  return {
    setup: fc.record({
      nodes: fc.constantFrom(3, 3, 2, 4),
      sentinels: fc.constantFrom(3, 3, 3, 5),
      wantsReplicas: fc.constant(false),
      sharesHosts: fc.boolean(),
      isResp2: fc.constantFrom(false, false, true),
      ...setup,
    }) as fc.Arbitrary<Setup>,
    process: fc.record({ busy: fc.constant(0), isPollOrdered: fc.boolean(), splitsReplies: fc.boolean() }),
    options: fc.record({
      switchOn: fc.constantFrom('promotion', 'promotion', 'announcement'),
      node: fc.constantFrom(undefined, undefined, { tls: {} }),
      ...options,
    }),
    writers: fc.tuple(fc.record(writers)),
    seed: fc.noShrink(fc.integer()),
  };
}
