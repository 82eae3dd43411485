import type { Resolver } from '@switchmaster/core';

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
