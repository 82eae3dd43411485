import type { CallFailure } from '@switchmaster/core';
import { ClosingError, ConnectionError, RequestError, TimeoutError } from '@valkey/valkey-glide';

/** GLIDE puts the code of a server's error into its own words. */
const refusals = /(?:^|- )(?:READONLY|(?:BUSY)?LOADING(?:ERROR)?|MASTERDOWN)\b/i;

/** Another attempt does not cure wrong credentials. */
const lasting = /\b(?:WRONGPASS|NOAUTH|NOPERM|AuthenticationFailed)\b/i;

/** What an error of GLIDE says of the master. */
export function diagnose(error: unknown): CallFailure | undefined {
  if (!(error instanceof Error) || lasting.test(error.message)) return undefined;
  if (error instanceof ConnectionError || error instanceof TimeoutError || error instanceof ClosingError)
    return 'lost';
  if (!(error instanceof RequestError)) return undefined;
  if (/\bNOREPLICAS\b/.test(error.message)) return 'lacks-replicas';
  return refusals.test(error.message) ? 'refused' : undefined;
}
