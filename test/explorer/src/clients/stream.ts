import { createAdapterStream } from '@switchmaster/core/internal';
import { commonOptions, type ClientFactory } from './client.ts';
import { RawClient } from './raw.ts';

export const create: ClientFactory = ({ resolver, options }, transcript) => {
  const { inFlight, reconnect, timeoutMs, halfWrites } = options;
  const stream = createAdapterStream(resolver.asResolver, {
    ...commonOptions(options),
    inFlight: inFlight === 'harmless' ? 'reject' : inFlight,
    reconnect,
    masterTimeoutMs: timeoutMs,
    // `inFlight: 'close'` stands for the proxy, which does not share its credentials.
    shareCredentials: inFlight !== 'close',
  });
  return new RawClient(stream, transcript, halfWrites);
};
