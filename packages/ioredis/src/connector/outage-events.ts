// Applications mark Redis as down from `error` until `ready`, so `ready` must follow each `error` once the client works
// again. A move or a reconnect emits it anyway. This file emits it if the client keeps its connection.

import type { FailoverStream, Resolver } from '@switchmaster/core';
import { warnOfWait } from '@switchmaster/core/internal';
import { emitReady, resubscribesOnReady, type Emit } from '../move-events.ts';
import type { ClientOptions } from '../options.ts';
import { clientWith } from '../patch.ts';

/** Emits `error` while a held stream has no usable master, and `ready` if it resumes on the same connection. */
export function reportOutages(
  stream: FailoverStream,
  resolver: Resolver,
  options: ClientOptions,
  emit: Emit,
): void {
  const client = clientWith(options);
  /** Set from the first `error` until the outage ends. */
  let stopWatching: (() => void) | undefined;
  const endOutage = (): void => {
    stopWatching?.();
    stopWatching = undefined;
  };
  stream.on('move', endOutage).on('close', endOutage);
  stream.on('unavailable', (reason: Error) => {
    // This subscriber would have to reconnect for its `ready`, and would miss the messages that were held.
    if (client && resubscribesOnReady(client)) return warnOfWait(resolver);
    stopWatching ??= watchRecovery(stream, resolver, options, () => {
      endOutage();
      emitReady(client, emit);
    });
    emit('error', reason);
  });
}

/**
 * A hold can end before the master is back, so this also waits for the resolver to verify the master. A reply of the master
 * counts too, because it may refuse the resolver's new connection, as at `maxclients`. Returns a function that ends this.
 */
function watchRecovery(
  stream: FailoverStream,
  resolver: Resolver,
  options: ClientOptions,
  onRecovery: () => void,
): () => void {
  const checkStream = (): void => {
    if (!stream.isHeld && !stream.hasOnlyReplica) onRecovery();
  };
  const checkMaster = (): void => {
    const { verified, phase } = resolver.topology;
    if (verified && phase !== 'holding') checkStream();
  };
  const { masterBytesRead } = stream;
  const checkReply = (): void => {
    // With `readReplicas`, a reply may come from a replica.
    if (!options.switchmaster?.readReplicas || stream.masterBytesRead !== masterBytesRead) checkStream();
  };
  const unsubscribe = resolver.on('topology', checkMaster);
  stream.on('release', checkMaster).on('data', checkReply);
  return () => {
    unsubscribe();
    stream.off('release', checkMaster).off('data', checkReply);
  };
}
