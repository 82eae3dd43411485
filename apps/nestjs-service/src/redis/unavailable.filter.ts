import { type ArgumentsHost, Catch, HttpException, ServiceUnavailableException } from '@nestjs/common';
import { BaseExceptionFilter } from '@nestjs/core';
import { isUnavailable } from '@switchmaster/core';

/** Replies with 503 if Redis is unavailable or a write is in doubt. SwitchmasterModule logs the cause. */
@Catch()
export class UnavailableFilter extends BaseExceptionFilter {
  override catch(error: unknown, host: ArgumentsHost): void {
    const isOutage = !(error instanceof HttpException) && isUnavailable(error);
    // oxlint-disable-next-line promise/valid-params, promise/no-promise-in-callback -- This is not a promise.
    super.catch(isOutage ? new ServiceUnavailableException('Redis is unavailable') : error, host);
  }
}
