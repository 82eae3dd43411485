import type { ConfigService } from '@nestjs/config';

/** With a timeout of 0, ioredis would fail every command, and node-redis would wait forever. */
export function commandTimeoutOf(config: ConfigService): number {
  const value = config.get<string | number>('COMMAND_TIMEOUT_MS') ?? '';
  const timeoutMs = value === '' ? 15_000 : Math.ceil(Number(value));
  // Node.js fires a longer timer at once.
  if (timeoutMs > 0 && timeoutMs < 2 ** 31) return timeoutMs;
  throw new RangeError(`COMMAND_TIMEOUT_MS: expected milliseconds from 1 to ${2 ** 31 - 1}, got '${value}'`);
}
