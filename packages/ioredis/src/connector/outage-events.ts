// Applications mark Redis as down from `error` until `ready`, so `ready` must follow each `error` once the client works
// again. A move or a reconnect emits it anyway. This file emits it if the client keeps its connection.

import type { FailoverStream, Resolver } from '@switchmaster/core';
import { warnOfWait } from '@switchmaster/core/internal';
import type { Client } from '../internals.ts';
import { emitReady, needsNewConnection, type Emit } from '../move-events.ts';

/** Emits `error` while a held stream has no usable master, and `ready` if it resumes on the same connection. */
export function reportOutages(
  stream: FailoverStream,
  resolver: Resolver,
  client: Client | undefined,
  emit: Emit,
): void {
  /** Set from the first `error` until the outage ends. */
  let unsubscribe: (() => void) | undefined;
  const endOutage = (): void => {
    unsubscribe?.();
    unsubscribe = undefined;
  };
  const checkRecovery = (): void => {
    if (!unsubscribe || stream.isHeld) return;
    // A hold can end before the master is back.
    const { verified, phase } = resolver.topology;
    if (!verified || phase === 'holding') return;
    endOutage();
    emitReady(client, emit);
  };
  stream.on('unavailable', (reason: Error) => {
    // This subscriber would have to reconnect for its `ready`, and would miss the messages that were held.
    if (client && needsNewConnection(client)) return warnOfWait(resolver);
    unsubscribe ??= resolver.on('topology', checkRecovery);
    emit('error', reason);
  });
  stream.on('release', checkRecovery).on('move', endOutage).on('close', endOutage);
}
