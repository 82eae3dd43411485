import { readFileSync } from 'node:fs';
import { eventually } from '@switchmaster/testing';
import { describe, expect, it, vi } from 'vitest';
import { resolverBrand, sentinelSetBrand } from '../src/cross-copy.ts';
import * as ours from '../src/index.ts';
import { ResolverLease } from '../src/adapter/lease.ts';
import { isSentinelSet } from '../src/sentinels/types.ts';
import { version } from '../src/version.ts';
import { addressOnly, assertNoLeaks, fastResolver, startFakes, within } from './support/index.ts';

assertNoLeaks();

/** Loads a second copy of the package, as if two dependencies each had their own. */
vi.resetModules();
const theirs = await import('../src/index.ts');
const theirInternals = await import('../src/resolver/internals.ts');
const theirStreams = await import('../src/stream/options.ts');

describe('two copies of this package in one process', () => {
  it('have separate classes', () => expect(theirs.SwitchmasterError).not.toBe(ours.SwitchmasterError));

  it("accept each other's sentinel sets", async () => {
    await using fakes = await startFakes();
    await using sentinels = theirs.createSentinelSet({ sentinels: fakes.addresses });
    expect(isSentinelSet(sentinels)).toBe(true);
    await using resolver = ours.createResolver({ name: 'mymaster', sentinels });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    await using other = theirs.createResolver({ name: 'mymaster', sentinels });
    await other.master(within(20_000));
    await eventually(() => expect(fakes.sentinels.map(({ accepted }) => accepted)).toEqual([1, 1, 1]));
  });

  it("apply `singleNode` of each other's resolvers", async () => {
    await using fakes = await startFakes();
    await using resolver = ours.createResolver({ nodes: [addressOnly(fakes.master)], singleNode: true });
    expect(theirStreams.parseStreamOptions(resolver, { durable: true }, undefined).durable).toBeUndefined();
  });

  it("recognize each other's resolvers, sockets and errors", async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    expect(theirInternals.isResolver(resolver)).toBe(true);
    const socket = await resolver.connect(within(20_000));
    expect(theirs.addressOf(socket)).toEqual(addressOnly(fakes.master));
    socket.destroy();
    await using clients = theirs.createClientFactory(resolver, {
      create: (address) => address,
      close: () => {},
    });
    expect(await clients.get(within(20_000))).toEqual(addressOnly(fakes.master));
    const error: unknown = await clients
      .close()
      .then(() => clients.get())
      .catch((reason: unknown) => reason);
    expect(ours.isSwitchmasterError(error)).toBe(true);
    expect(error).toBeInstanceOf(ours.SwitchmasterError);
    expect(Object.getPrototypeOf(error)).not.toBe(ours.SwitchmasterError.prototype);
  });
});

describe('another version of this package', () => {
  const internals = { version: `${version}-other` };
  const refusal = /comes from another version of @switchmaster\/core .* `npm ls @switchmaster\/core`/;

  it("is told apart by the manifest's version", () => {
    const manifest: unknown = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
    expect(manifest).toMatchObject({ version });
  });

  it.each<[string, (resolver: ours.Resolver) => unknown]>([
    ['a stream', (resolver) => ours.createFailoverStream(resolver)],
    ['a factory', (resolver) => ours.createClientFactory(resolver, { create: () => ({}), close() {} })],
    ['an adapter', (resolver) => new ResolverLease(resolver)],
  ])('has its resolver refused by %s', async (_, use) => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const other = new Proxy(resolver, {
      get(target, key) {
        const value: unknown = key === resolverBrand ? internals : Reflect.get(target, key);
        return typeof value === 'function' ? (value.bind(target) as unknown) : value;
      },
    });
    expect(() => use(other)).toThrow(refusal);
  });

  it('has its sentinel set refused', () => {
    const sentinels = { [sentinelSetBrand]: internals } as unknown as ours.SentinelSet;
    expect(() => ours.createResolver({ name: 'mymaster', sentinels })).toThrow(refusal);
  });
});
