import { isHost, isPort, type NodeAddress } from '../../address.ts';
import type { Reply } from './reply.ts';

/** Parses the `field:value` lines of `INFO`. */
export function parseInfo(info: string): Map<string, string> {
  const fields = info.matchAll(/^([\w|.-]+):(.+?)\r?$/gm);
  return new Map([...fields].map(([, field = '', value = '']) => [field, value]));
}

/** Returns `undefined` if the host or port is invalid. */
export function toAddress(host: string | undefined, port: string | undefined): NodeAddress | undefined {
  const number = Number(port);
  return host && isHost(host) && isPort(number) ? Object.freeze({ host, port: number }) : undefined;
}

/** Returns `undefined` if the value is missing or is not a number. */
export function parseNumber(value: Reply | undefined): number | undefined {
  const number = value === '' || value === null ? Number.NaN : Number(value);
  return Number.isFinite(number) ? number : undefined;
}

/** Returns 0 if the value is not a number. */
export function toNumber(value: Reply | undefined): number {
  return parseNumber(value) ?? 0;
}
