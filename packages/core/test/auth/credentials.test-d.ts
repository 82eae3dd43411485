import type { LookupFunction } from 'node:net';
import { expectTypeOf, test } from 'vitest';
import {
  createResolver,
  createSentinelSet,
  type Credentials,
  type CredentialsProvider,
  type ServerOptions,
} from '../../src/index.ts';

const minimal = { name: 'm', sentinels: ['s1'] };

/** Stands in for a cloud SDK function that returns a token. */
declare function token(): Promise<string>;

test('credentials can be static, or come from a sync or async function', () => {
  createResolver({ ...minimal, node: { username: 'app', password: 'secret' } });
  createResolver({ ...minimal, node: { credentials: () => ({ password: 'secret' }) } });
  createResolver({
    ...minimal,
    sentinel: { credentials: async () => ({ username: 'app', password: await token() }) },
  });
  createSentinelSet({ sentinels: ['s1'], sentinel: { credentials: () => ({ password: 'secret' }) } });
  expectTypeOf<ServerOptions['credentials']>().toEqualTypeOf<CredentialsProvider | undefined>();
  expectTypeOf<ReturnType<CredentialsProvider>>().toEqualTypeOf<Credentials | Promise<Credentials>>();
});

test("node-redis' provider has a compatible type", () => {
  const provider: {
    readonly type: 'async-credentials-provider';
    readonly credentials: () => Promise<{ username?: string; password?: string }>;
  } = { type: 'async-credentials-provider', credentials: async () => ({ password: await token() }) };
  expectTypeOf(provider.credentials).toExtend<CredentialsProvider>();
  createResolver({ ...minimal, node: { credentials: () => provider.credentials() } });
});

test('other shapes are type errors', () => {
  // @ts-expect-error a function is `credentials`
  createResolver({ ...minimal, node: { password: () => 'secret' } });
  // @ts-expect-error both, in an object
  createResolver({ ...minimal, node: { credentials: () => 'secret' } });
  // @ts-expect-error a function
  createResolver({ ...minimal, node: { credentials: { password: 'secret' } } });
  expectTypeOf<ServerOptions['password']>().toEqualTypeOf<string | undefined>();
  // @ts-expect-error texts
  createResolver({ ...minimal, node: { credentials: () => ({ password: 5 }) } });
});

test('lookup has the same type as in net.connect()', () => {
  expectTypeOf<ServerOptions['lookup']>().toEqualTypeOf<LookupFunction | undefined>();
});
