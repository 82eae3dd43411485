import type { LossEvent } from '@switchmaster/core';

/** A restart that may have lost writes has no `switch` event. It is counted like one, so that the same alerts fire. */
export function isRestart({ from, to }: LossEvent): boolean {
  return from.host === to.host && from.port === to.port;
}
