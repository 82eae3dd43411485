import { closedAddress } from '@switchmaster/test-support/closed-port';
import { afterEach, expect, test } from 'vitest';
import { createServers } from '../src/adapter/servers.ts';
import { ResolverLease } from '../src/adapter/lease.ts';
import { createResolver, createSentinelSet } from '../src/index.ts';
import { checkRuntime } from '../src/runtime.ts';

const sentinels = [closedAddress];

afterEach(() => void delete process.versions['bun']);

test.each([
  ['createResolver()', () => createResolver({ name: 'm', sentinels })],
  ['createSentinelSet()', () => createSentinelSet({ sentinels })],
  ['ResolverLease', () => new ResolverLease({ name: 'm', sentinels })],
  ['createServers()', () => createServers({ name: 'm', sentinels })],
])('%s refuses an older Bun', (_, create) => {
  process.versions['bun'] = '1.3.11';
  expect(create).toThrow('switchmaster needs Bun 1.5 or later, but this is 1.3.11.');
});

test.each(['1.5.0', '1.10.0', '2.0.0'])('Bun %s is accepted', (version) => {
  process.versions['bun'] = version;
  expect(checkRuntime).not.toThrow();
});
