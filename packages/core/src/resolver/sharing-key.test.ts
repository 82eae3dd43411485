import { expectWarnings } from '@switchmaster/test-support/warnings';
import { expect, it } from 'vitest';
import type { ResolverOptions, SentinelSetOptions } from '../options/types.ts';
import { parseResolverOptions, parseSetOptions } from '../options/deployment.ts';
import { sourceKey, monitorKey } from './sharing-key.ts';

const sentinels = ['s1', 's2'];
const base = { name: 'mymaster', sentinels };
const mapped = (): NonNullable<ResolverOptions['mapAddress']> => (address) => address;
const map = mapped();
const provider = (): { password: string } => ({ password: 'now' });
const lookup = (): void => {};
const check = (): undefined => {};
const ca = Buffer.from('no certificate, and never looked at');

it.each<[boolean, string, Partial<ResolverOptions>, Partial<ResolverOptions>]>([
  [true, 'only the required options', {}, {}],
  [true, 'different sentinels, because the key is used within one source', {}, { sentinels: ['s3'] }],
  [true, 'explicit default values', {}, { switchOn: 'announcement', hold: {}, roleIntervalMs: 1000 }],
  [true, '`singleNode`', { sentinels: 'redis://r1' }, { sentinels: 'redis://r1', singleNode: true }],
  [false, 'another name', {}, { name: 'other' }],
  [false, 'a different switchOn', {}, { switchOn: 'promotion' }],
  [false, 'no hold', {}, { hold: false }],
  [false, 'a different onMinority', {}, { onMinority: 'hold' }],
  [false, 'a different roleIntervalMs', {}, { roleIntervalMs: 500 }],
  [false, 'a different discoveryTimeoutMs', {}, { discoveryTimeoutMs: 500 }],
  [false, 'a different commandTimeoutMs', {}, { commandTimeoutMs: 500 }],
  [true, 'the same mapAddress', { mapAddress: map }, { mapAddress: map }],
  [false, 'a different mapAddress', { mapAddress: map }, { mapAddress: mapped() }],
  [false, 'no mapAddress', { mapAddress: map }, {}],
  [true, 'the same password', { node: { password: 'a' } }, { node: { password: 'a' } }],
  [false, 'another password', { node: { password: 'a' } }, { node: { password: 'b' } }],
  [false, 'another user', { node: { username: 'u', password: 'a' } }, { node: { password: 'a' } }],
  [true, 'the same provider', { node: { credentials: provider } }, { node: { credentials: provider } }],
  [
    false,
    'another provider',
    { node: { credentials: provider } },
    { node: { credentials: () => provider() } },
  ],
  [false, 'a provider and a password', { node: { credentials: provider } }, { node: { password: 'now' } }],
  [false, 'a password and a provider', { node: { password: 'now' } }, { node: { credentials: provider } }],
  [true, 'the same lookup', { node: { lookup } }, { node: { lookup } }],
  [false, 'no lookup', { node: { lookup } }, { node: {} }],
  [
    true,
    'the same checkServerIdentity function',
    { node: { tls: { checkServerIdentity: check } } },
    { node: { tls: { checkServerIdentity: check } } },
  ],
  [true, 'TLS', { node: { tls: true } }, { node: { tls: {} } }],
  [false, 'TLS and plain TCP', { node: { tls: true } }, { node: {} }],
  [
    true,
    'the same servername',
    { node: { tls: { servername: 'a' } } },
    { node: { tls: { servername: 'a' } } },
  ],
  [
    false,
    'a different servername',
    { node: { tls: { servername: 'a' } } },
    { node: { tls: { servername: 'b' } } },
  ],
  [false, 'fewer TLS options', { node: { tls: { servername: 'a' } } }, { node: { tls: {} } }],
  [true, 'the same session', { node: { tls: { session: ca } } }, { node: { tls: { session: ca } } }],
  [
    true,
    'a copy of the session',
    { node: { tls: { session: ca } } },
    { node: { tls: { session: Buffer.from(ca) } } },
  ],
  [
    false,
    'a different session',
    { node: { tls: { session: ca } } },
    { node: { tls: { session: Buffer.from('another') } } },
  ],
  [
    false,
    'closures with the same source code, which may pin different certificates',
    { node: { tls: { checkServerIdentity: () => undefined } } },
    { node: { tls: { checkServerIdentity: () => undefined } } },
  ],
  [
    false,
    'a different checkServerIdentity',
    { node: { tls: { checkServerIdentity: () => undefined } } },
    { node: { tls: { checkServerIdentity: () => new Error('refused') } } },
  ],
  [
    false,
    'separately bound functions',
    { node: { tls: { checkServerIdentity: check.bind(undefined) } } },
    { node: { tls: { checkServerIdentity: check.bind(undefined) } } },
  ],
  [
    true,
    'the same options in another order',
    { node: { tls: { servername: 'a', ciphers: 'HIGH' } } },
    { node: { tls: { ciphers: 'HIGH', servername: 'a' } } },
  ],
])('shares a monitor: %s, with %s', (same, _, one, other) => {
  const [a, b] = [parseResolverOptions({ ...base, ...one }), parseResolverOptions({ ...base, ...other })];
  expect(monitorKey(a) === monitorKey(b)).toBe(same);
});

it.each<[boolean, string, Partial<SentinelSetOptions>, Partial<SentinelSetOptions>]>([
  [true, 'only the required options', {}, {}],
  [
    true,
    'the same addresses in another notation',
    {},
    { sentinels: [{ host: 's1', port: 26379 }, 's2:26379'] },
  ],
  [false, 'one more sentinel', {}, { sentinels: ['s1', 's2', 's3'] }],
  [false, 'different sentinels', {}, { sentinels: ['s1', 's3'] }],
  [false, 'a password', {}, { sentinel: { password: 'a' } }],
  [
    true,
    'the same password in a URL',
    { sentinel: { password: 'a' } },
    { sentinels: 'redis+sentinel://:a@s1,s2/m' },
  ],
  [false, 'TLS', {}, { sentinel: { tls: true } }],
  [false, 'a different pingIntervalMs', {}, { pingIntervalMs: 100 }],
  [false, 'another backoff', {}, { backoff: { maxMs: 5000 } }],
  [false, 'a mapAddress', {}, { mapAddress: map }],
])('shares a source: %s, with %s', (same, _, one, other) => {
  if (typeof other.sentinels === 'string' && other.sentinels.includes('@'))
    expectWarnings(/ignores the master name/, /does not use the URL's username and password/);
  const [a, b] = [parseSetOptions({ sentinels, ...one }), parseSetOptions({ sentinels, ...other })];
  expect(sourceKey(a) === sourceKey(b)).toBe(same);
});
