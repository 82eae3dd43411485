import type { HoldReason, Resolver } from '@switchmaster/core';
import { keepsCheckedWrites } from '@switchmaster/core/internal';
import type { Input } from './state.ts';

export interface FailoverListener {
  input(input: Input): void;
  /** The new master of the last move provably has every acknowledged write. */
  lossless(): void;
  /** Whether the client is an adapter of this resolver, which acknowledges no write that a planned failover may lose. */
  checksReplies(): boolean;
}

/** Turns the resolver's calls and events into inputs. Returns a function that ends this. */
export function followFailovers(resolver: Resolver, listener: FailoverListener): () => void {
  const subscriptions = [
    resolver.follow({
      prepare: () => listener.input('prepare'),
      hold: (reason) => listener.input(holdInputOf(reason)),
      release: () => listener.input('release'),
      move: () => listener.input('move'),
    }),
    resolver.on('switch', (event) => {
      // After a stall, `lossless` is false, because it also covers clients without that check.
      const isLossless = event.lossless === true || (listener.checksReplies() && keepsCheckedWrites(event));
      if (event.from && isLossless) listener.lossless();
    }),
    // No move follows a restart, and a client behind a proxy may not have lost its connection.
    resolver.on('loss', ({ from, to, bytes }) => {
      if (bytes !== 0 && from.host === to.host && from.port === to.port) listener.input('restart');
    }),
  ];
  // The resolver repeats a hold for a new follower, but not `prepare()`.
  if (resolver.topology.phase === 'following' && resolver.topology.candidate) listener.input('prepare');
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}

function holdInputOf(reason: HoldReason): Input {
  if (reason === 'few-replicas') return 'hold-for-replicas';
  return reason === 'minority' ? 'hold-for-minority' : 'hold';
}

export function hasDiscoveryFailed(resolver: Resolver | undefined): boolean {
  const code = resolver?.diagnose()?.code;
  // The resolver also reports these two codes while it waits for its first replies.
  if (code === 'SENTINELS_UNREACHABLE') return areSentinelsLost(resolver);
  return code !== undefined && code !== 'TIMED_OUT';
}

export function areSentinelsLost(resolver: Resolver | undefined): boolean {
  const { sentinels = [] } = resolver?.topology ?? {};
  return sentinels.length > 0 && sentinels.every(({ state }) => state === 'lost');
}

export function isClosed(resolver: Resolver | undefined): boolean {
  return resolver?.topology.phase === 'closed';
}
