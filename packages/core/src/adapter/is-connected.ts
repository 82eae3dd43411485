/**
 * The property of a client that tells whether it is connected now, if its `isReady` stays `true` in an outage. The cache
 * reads it, so that it does not wait for a missing master.
 */
export const isConnectedBrand: unique symbol = Symbol.for('switchmaster.is-connected');
