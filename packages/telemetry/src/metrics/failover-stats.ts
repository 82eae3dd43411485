import type { Resolver } from '@switchmaster/core';
import { isRestart } from './restart.ts';

/** Statistics of a master's last failover. `NaN` means unknown. */
export interface FailoverStats {
  staleSeconds: number;
  lostBytes: number;
  heldCommands?: number;
  heldBytes?: number;
}

/** Updates `stats` from the resolver's events until the returned function is called. */
export function trackFailovers(resolver: Resolver, stats: FailoverStats): () => void {
  let hasRestarted = false;
  const cleanups = [
    resolver.on('hold', ({ reason }) => {
      // The wait for a replica continues a failover, and can end before any client has reconnected to report its queue.
      if (reason !== 'few-replicas') Object.assign(stats, { heldCommands: NaN, heldBytes: NaN });
    }),
    resolver.on('resume', ({ commands, bytes }) =>
      Object.assign(stats, { heldCommands: commands, heldBytes: bytes }),
    ),
    resolver.on('stale-master', ({ forMs }) => (stats.staleSeconds = forMs / 1000)),
    resolver.on('switch', () => (hasRestarted = false)),
    resolver.on('loss', (event) => {
      hasRestarted ||= isRestart(event);
      // The final result of an earlier failover can follow a restart, and must not clear its alert.
      stats.lostBytes = hasRestarted ? NaN : (event.bytes ?? NaN);
    }),
  ];
  return () => cleanups.forEach((cleanup) => cleanup());
}
