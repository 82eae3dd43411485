import { formatAddress } from '../address.ts';
import { invalid } from '../validate.ts';

/**
 * Turns a JSON array of `"host:port"`, `{ "host", "port" }` or `[host, port]` into a comma-separated list. Other text,
 * such as `[::1]:26379`, is returned unchanged.
 */
export function expandJsonAddresses(text: string, option: string): string {
  if (!/^\s*\[\s*(["'{\]]|\[\s*["'])/.test(text)) return text;
  const addresses = parseArray(text).map(toAddress);
  if (addresses.length > 0 && !addresses.includes(undefined)) return addresses.join(',');
  const expected = 'addresses such as s1:26379,s2:26379, or a JSON array of "host:port" or {"host","port"}';
  throw invalid(option, expected, 'an array that is empty, is not JSON, or has other content');
}

function parseArray(text: string): unknown[] {
  try {
    return JSON.parse(text.trim()) as unknown[];
  } catch {
    return [];
  }
}

function toAddress(entry: unknown): string | undefined {
  if (typeof entry === 'string') return entry;
  const fields = Object(entry) as Record<string, unknown>;
  const { 0: first, 1: second, host = first, port = second, ...others } = fields;
  if (typeof host !== 'string' || Object.keys(others).length > 0) return undefined;
  if (port === undefined) return host;
  const isPort = typeof port === 'number' || (typeof port === 'string' && /^\d+$/.test(port));
  return isPort ? formatAddress({ host: host.replace(/^\[(.*)\]$/, '$1'), port: Number(port) }) : undefined;
}
