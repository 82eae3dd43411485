import type { BatchObservableCallback, Meter, Observable } from '@opentelemetry/api';
import type { Resolver } from '@switchmaster/core';

/** Runs `observe` at each collection, until the resolver closes or the returned function is called. */
export function observeUntilClosed(
  resolver: Resolver,
  meter: Meter,
  observe: BatchObservableCallback,
  instruments: Observable[],
): () => void {
  meter.addBatchObservableCallback(observe, instruments);
  const stop = (): void => {
    unsubscribe();
    meter.removeBatchObservableCallback(observe, instruments);
  };
  const unsubscribe = resolver.on('topology', ({ phase }) => {
    if (phase === 'closed') stop();
  });
  return stop;
}
