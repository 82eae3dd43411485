// The store sends raw commands with uppercase names. Recent versions of ioredis add their `keyPrefix` to those, but older
// ones, iovalkey and node-redis do not. Sending them differently would move the keys that are already stored.

import { SwitchmasterError } from '@switchmaster/core';
import { validate } from '@switchmaster/core/internal';
import type { CacheClient, IoredisClient } from './client.ts';

export interface KeyPrefixes {
  /** What the client adds to each key. It does not add this to `SCAN` patterns or strip it from results. */
  readonly ofClient: string;
  /** What the store adds, after {@link ofClient}. */
  readonly ofStore: string;
}

/** @throws SwitchmasterError `INVALID_OPTION` if a prefix would not be applied, or would depend on the client. */
export function parseKeyPrefixes(keyPrefix: unknown, client: CacheClient | undefined): KeyPrefixes {
  const { options } = (client ?? {}) as { options?: { keyPrefix?: string | Buffer } };
  const configured = String(options?.keyPrefix || '');
  const ofClient = client && configured && 'call' in client && addsPrefix(client) ? configured : '';
  if (keyPrefix === undefined && ofClient !== configured) throw unappliedPrefixError(configured);
  if (keyPrefix === undefined) return { ofClient, ofStore: '' };
  if (typeof keyPrefix === 'string' && keyPrefix.startsWith(configured))
    return { ofClient, ofStore: keyPrefix.slice(ofClient.length) };
  const condition = configured && ` that begins with the client's \`keyPrefix\`, '${configured}'`;
  throw validate.invalid('keyPrefix', `a string${condition}`, validate.show(keyPrefix));
}

/** Applying the prefix would hide the entries that are stored without it. */
function unappliedPrefixError(prefix: string): SwitchmasterError {
  return new SwitchmasterError(
    'INVALID_OPTION',
    "This client does not add its `keyPrefix` to the cache's keys, so applications would share their entries. " +
      `Set \`keyPrefix: '${prefix}'\` on the store. To keep the current keys instead, pass a client without a prefix.`,
  );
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
