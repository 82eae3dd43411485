import * as fc from 'fast-check';
import type { ClientSetup } from '../client/clients.ts';
import type { WriterSetup } from '../client/writer.ts';
import type { Setup } from '../servers/deployment.ts';
import type { BaseHistory } from '../simulation.ts';

/* Generators that several kinds of histories share. */

export type Arbitraries<T> = { readonly [Key in keyof T]: fc.Arbitrary<T[Key]> };

export const between = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max });

/** Each feature is off in many histories, because one fault often hides another. */
export const sometimes = <T, Off>(oneIn: number, on: fc.Arbitrary<T>, off: Off): fc.Arbitrary<T | Off> =>
  fc.oneof({ arbitrary: fc.constant(off), weight: oneIn - 1 }, { arbitrary: on, weight: 1 });

export const listOf = <T>(item: fc.Arbitrary<T>, length: number): fc.Arbitrary<T[]> =>
  fc.array(item, { minLength: length, maxLength: length });

export const writers: Arbitraries<WriterSetup> = {
  client: fc.constantFrom('stream', 'stream', 'durable', 'factory', 'follow'),
  resends: fc.boolean(),
  reconnects: fc.boolean(),
  endsSockets: fc.boolean(),
  everyMs: fc.constant(100),
  burst: fc.constant(1),
  chain: fc.constant(0),
};

/** A history in which servers fail. Replicas lag, and a durable writer runs next to one that shows what is at stake. */
export function faultyHistory(...[setup, options]: Parameters<typeof baseHistory>): Arbitraries<BaseHistory> {
  const lagsMs = listOf(fc.oneof(fc.constant(0), between(0, 80), between(100, 400)), 4);
  const writer = (...clients: ClientSetup['client'][]): fc.Arbitrary<WriterSetup> =>
    fc.record({ ...writers, client: fc.constantFrom(...clients) });
  return {
    ...baseHistory({ lagsMs, hasBackup: sometimes(5, fc.constant(true), false), ...setup }, options),
    writers: fc.tuple(writer('stream', 'stream', 'factory', 'follow'), writer('durable')),
  };
}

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
      switchOn: fc.constantFrom('announcement', 'announcement', 'promotion'),
      node: fc.constantFrom(undefined, undefined, { tls: {} }),
      ...options,
    }),
    writers: fc.tuple(fc.record(writers)),
    seed: fc.noShrink(fc.integer()),
  };
}
