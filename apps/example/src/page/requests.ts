import { BadRequestException } from '@nestjs/common';
import type { LaneRequest } from './messages.ts';

export const maxRate = 1000;
const fields = ['enabled', 'ratePerSecond'];

/** @throws BadRequestException if the body is invalid. */
export function parseLaneRequest(body: unknown): LaneRequest {
  if (typeof body !== 'object' || body === null || Array.isArray(body))
    throw new BadRequestException('The body must be a JSON object with enabled or ratePerSecond, or both.');
  const unknown = Object.keys(body).find((key) => !fields.includes(key));
  if (unknown !== undefined)
    throw new BadRequestException(`Unknown field '${unknown}'. Expected ${fields.join(' or ')}.`);
  const { enabled, ratePerSecond } = body as Readonly<Record<string, unknown>>;
  if (enabled !== undefined && typeof enabled !== 'boolean')
    throw new BadRequestException(`enabled must be true or false, got ${JSON.stringify(enabled)}.`);
  if (ratePerSecond !== undefined && !isRate(ratePerSecond)) {
    const got = JSON.stringify(ratePerSecond);
    throw new BadRequestException(`ratePerSecond must be an integer from 1 to ${maxRate}, got ${got}.`);
  }
  return {
    ...(enabled === undefined ? {} : { enabled }),
    ...(ratePerSecond === undefined ? {} : { ratePerSecond }),
  };
}

function isRate(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= maxRate;
}
