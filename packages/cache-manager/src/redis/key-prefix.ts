// The store sends raw commands with uppercase names. Recent versions of ioredis add their `keyPrefix` to those, but older
// ones, iovalkey and node-redis do not. Sending them differently would move the keys that are already stored.

import { validate } from '@switchmaster/core/internal';
import type { CacheClient, IoredisClient } from './client.ts';

export interface KeyPrefixes {
  /** What the client adds to each key. It does not add this to `SCAN` patterns or strip it from results. */
  readonly ofClient: string;
  /** What the store adds, after {@link ofClient}. */
  readonly ofStore: string;
  /** A prefix that the application has set on the client, but that neither of them adds. */
  readonly ignored: string;
}

/** @throws SwitchmasterError `INVALID_OPTION` if `keyPrefix` could not give the same keys on every client. */
export function parseKeyPrefixes(keyPrefix: unknown, client: CacheClient | undefined): KeyPrefixes {
  const { options } = (client ?? {}) as { options?: { keyPrefix?: string | Buffer } };
  const configured = String(options?.keyPrefix || '');
  const ofClient = client && configured && 'call' in client && addsPrefix(client) ? configured : '';
  if (keyPrefix === undefined) return { ofClient, ofStore: '', ignored: ofClient ? '' : configured };
  if (typeof keyPrefix === 'string' && keyPrefix.startsWith(configured))
    return { ofClient, ofStore: keyPrefix.slice(ofClient.length), ignored: '' };
  const condition = configured && ` that begins with the client's \`keyPrefix\`, '${configured}'`;
  throw validate.invalid('keyPrefix', `a string${condition}`, validate.show(keyPrefix));
}

/** Lets the client build a command, without sending it. Without a result, `true` keeps every scan under the prefix. */
function addsPrefix(client: IoredisClient): boolean {
  let key: unknown;
  const stub = Object.create(client, {
    options: { value: { ...client.options, enableAutoPipelining: false } },
    sendCommand: { value: async ({ args }: { args: unknown[] }) => void (key = args[0]) },
  }) as IoredisClient;
  try {
    stub.call('GET', 'key').catch(() => {});
  } catch {
    // A wrapper with private fields cannot run on the stub.
  }
  return key !== 'key';
}
