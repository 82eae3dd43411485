import { type ArgumentsHost, Catch, HttpException, ServiceUnavailableException } from '@nestjs/common';
import { BaseExceptionFilter } from '@nestjs/core';
import { isSwitchmasterError } from '@switchmaster/core';

/** These errors of the libraries and of Redis have no code. */
const outageMessages = [
  /^Command timed out($| after \d+ms waiting)/,
  /^(Connection is closed\.|The client is closed|Disconnects client)$/, // in a shutdown
  /\bNOREPLICAS Not enough/,
  /^BUSY /,
];

/** Replies with 503 if Redis is unavailable or a write is in doubt. SwitchmasterModule logs the cause. */
@Catch()
export class UnavailableFilter extends BaseExceptionFilter {
  override catch(error: unknown, host: ArgumentsHost): void {
    // oxlint-disable-next-line promise/valid-params, promise/no-promise-in-callback -- This is not a promise.
    super.catch(isOutage(error) ? new ServiceUnavailableException('Redis is unavailable') : error, host);
  }
}

function isOutage(error: unknown): boolean {
  if (isSwitchmasterError(error)) return !error.permanent;
  if (!(error instanceof Error) || error instanceof HttpException) return false;
  return outageMessages.some((pattern) => pattern.test(error.message));
}
