import { clearTimeout, setTimeout } from 'node:timers';
import { isSwitchmasterError } from '@switchmaster/core';
import type { ClientOptions } from '../options.ts';
import type { Attempt } from './attempt.ts';

/** An operator may configure the sentinels a few seconds after the application has started. */
const configurationGraceMs = 10_000;

/** Fails the attempts of a client whose master name, sentinel password or kind of server stays wrong. */
export class ConfigurationErrors {
  readonly #options: ClientOptions;
  #firstSeenAt: number | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  /** Records why `attempt` has no master. Returns whether the attempt continues. */
  onWaiting(reason: Error, attempt: Attempt): boolean {
    this.stopTimer();
    if (typeof this.#options.maxRetriesPerRequest !== 'number' || !attempt.isMisconfigured(reason))
      return true;
    const remainingMs = (this.#firstSeenAt ??= performance.now()) + configurationGraceMs - performance.now();
    if (remainingMs <= 0) attempt.fail(reason);
    else
      this.#timer = setTimeout(
        () => attempt.isMisconfigured(reason) && attempt.fail(reason),
        remainingMs,
      ).unref();
    return remainingMs > 0;
  }

  stopTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}

/** The error with which queued commands fail at once after a failed attempt, if a retry cannot help them. */
export function rejectionFor(error: Error, attempt: Attempt): Error | undefined {
  if (!isSwitchmasterError(error)) return undefined;
  if (attempt.failure === error) return error;
  return error.code === 'AUTH_REFUSED' && error.cause instanceof Error ? error.cause : undefined;
}
