import type { Resolver } from '@switchmaster/core';
import type { GlideClient, GlideString } from '@valkey/valkey-glide';
import { expectTypeOf, test } from 'vitest';
import { createGlideClient, type GlideOptions } from '@switchmaster/valkey-glide';

declare const resolver: Resolver;

test('createGlideClient() returns a client of GLIDE, with its types', () => {
  expectTypeOf(createGlideClient(resolver)).toEqualTypeOf<GlideClient>();
  expectTypeOf(createGlideClient(resolver).get('key')).toEqualTypeOf<Promise<GlideString | null>>();
  expectTypeOf(createGlideClient({ name: 'mymaster', sentinels: ['s1:26379'] })).toEqualTypeOf<GlideClient>();
  expectTypeOf(createGlideClient('redis://localhost:6379')).toEqualTypeOf<GlideClient>();
});

test('it takes the options of GLIDE, but those that say where to connect', () => {
  createGlideClient(resolver, { requestTimeout: 500, readFrom: 'preferReplica', repeat: true });
  expectTypeOf<GlideOptions>().not.toHaveProperty('addresses');
  // @ts-expect-error the resolver knows the addresses
  createGlideClient(resolver, { addresses: [{ host: 'localhost' }] });
  // @ts-expect-error no such option
  createGlideClient(resolver, { repeats: true });
});
