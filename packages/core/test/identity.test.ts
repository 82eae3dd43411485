import { eventually } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import type { NodeAddress } from '../src/index.ts';
import { addressOnly, at, assertNoLeaks, fastResolver, Recorder, startFakes, within } from './support.ts';

assertNoLeaks();

/** Redirects addresses through `mapAddress`, as a network does that assigns them to other servers. */
function network(): {
  assign: (address: NodeAddress, server: NodeAddress) => void;
  mapAddress: (address: NodeAddress) => NodeAddress;
} {
  const servers = new Map<number, NodeAddress>();
  return {
    assign: ({ port }, server) => void servers.set(port, addressOnly(server)),
    mapAddress: (address) => servers.get(address.port) ?? address,
  };
}

describe('a sentinel of another deployment with the same master name', () => {
  it.each([
    ['configured', 3],
    ['discovered', 1],
  ])('is ignored at a %s address', async (_, configured) => {
    await using ours = await startFakes();
    await using theirs = await startFakes();
    for (const sentinel of theirs.sentinels) sentinel.group('mymaster').configEpoch = 9;
    const { assign, mapAddress } = network();
    await using resolver = fastResolver({ sentinels: ours.addresses.slice(0, configured), mapAddress });
    const recorder = new Recorder(resolver);
    await resolver.master(within(10_000));
    await eventually(() =>
      expect(resolver.topology.sentinels.filter(({ master }) => master)).toHaveLength(3),
    );

    assign(at(ours.sentinels, 2), at(theirs.sentinels, 2));
    await at(ours.sentinels, 2).close();

    await eventually(() => expect(recorder.events.error.join()).toContain('belongs to another deployment'));
    expect(recorder.calls).toEqual([]);
    expect(resolver.topology.sentinels).toHaveLength(3);
    expect(theirs.master.received).toEqual([]);
  });

  it('is followed once our deployment is gone and the configured addresses lead to it', async () => {
    await using ours = await startFakes();
    await using theirs = await startFakes();
    const { assign, mapAddress } = network();
    await using resolver = fastResolver({ sentinels: ours.addresses, mapAddress });
    await resolver.master(within(10_000));

    ours.sentinels.forEach((sentinel, index) => assign(sentinel, at(theirs.sentinels, index)));
    await ours[Symbol.asyncDispose]();

    await eventually(() => expect(resolver.topology.master).toEqual(addressOnly(theirs.master)));
  });
});
