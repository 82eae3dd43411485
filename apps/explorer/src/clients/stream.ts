import { createFailoverStream } from '@switchmaster/core';
import { masterTimeoutMs } from '../programs/scenario.ts';
import { commonOptions, type ClientFactory } from './client.ts';
import { RawClient } from './raw.ts';

export const create: ClientFactory = ({ resolver, options }, transcript) => {
  const { inFlight, reconnect, masterTimeout, halfWrites } = options;
  const stream = createFailoverStream(resolver.asResolver, {
    ...commonOptions(options),
    inFlight,
    reconnect,
    masterTimeoutMs: masterTimeout ? masterTimeoutMs : undefined,
    // `inFlight: 'close'` stands for the proxy, which does not share its credentials.
    shareCredentials: inFlight !== 'close',
  });
  return new RawClient(stream, transcript, halfWrites);
};
