import { isHost, isPort, type NodeAddress } from '../../address.ts';
import type { Reply } from './reply.ts';

/** The `field:value` lines of `INFO`. A value may be empty, as `config_file` is without a file. */
export function infoFields(info: string): [field: string, value: string][] {
  return [...info.matchAll(/^([\w|.-]+):(.*)/gm)].map(([, field = '', value = '']) => [field, value]);
}

/** Parses `INFO`, without the empty fields: an empty run ID or offset is unknown, and must not be compared. */
export function parseInfo(info: string): Map<string, string> {
  return new Map(infoFields(info).filter(([, value]) => value !== ''));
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
