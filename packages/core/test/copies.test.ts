import { eventually } from '@switchmaster/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import * as contract from '../src/cross-copy.ts';
import * as ours from '../src/index.ts';
import { addressOnly, assertNoLeaks, fastResolver, startFakes, within } from './support.ts';

assertNoLeaks();

/** Loads a second copy of the package, as if two dependencies each had their own. */
vi.resetModules();
const theirs = await import('../src/index.ts');

describe('two copies of this package in one process', () => {
  it('have separate classes', () => expect(theirs.SwitchmasterError).not.toBe(ours.SwitchmasterError));

  it("accept each other's sentinel sets", async () => {
    await using fakes = await startFakes();
    await using sentinels = theirs.createSentinelSet({ sentinels: fakes.addresses });
    expect(ours.isSentinelSet(sentinels)).toBe(true);
    await using resolver = ours.createResolver({ name: 'mymaster', sentinels });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    await using other = theirs.createResolver({ name: 'mymaster', sentinels });
    await other.master(within(20_000));
    await eventually(() => expect(fakes.sentinels.map(({ accepted }) => accepted)).toEqual([1, 1, 1]));
  });

  it("recognize each other's resolvers, sockets and errors", async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    expect(theirs.isResolver(resolver)).toBe(true);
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

/** The object as an older copy would have made it: without these members. */
function without<T extends object>(target: T, ...missing: readonly PropertyKey[]): T {
  return new Proxy(target, {
    get(_, key) {
      const value: unknown = missing.includes(key) ? undefined : Reflect.get(target, key);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
}

function recordWarnings(): string[] {
  const warnings: string[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)));
  onTestFinished(() => spy.mockRestore());
  return warnings;
}

// Released copies use these names. Add to the lists, but never change an entry.
describe('the contract between copies', () => {
  it('keeps its symbols', () => {
    const keys = Object.values(contract).flatMap((one) =>
      typeof one === 'symbol' ? Symbol.keyFor(one) : [],
    );
    const released =
      'access address allows-reads authenticated client-credentials confirm-until error resolver safe-until sentinel-set'.split(
        ' ',
      );
    expect(keys).toEqual(expect.arrayContaining(released.map((name) => `switchmaster.${name}`)));
  });

  it('keeps the members of a sentinel set that a resolver uses', async () => {
    await using fakes = await startFakes();
    const timeouts = { pingIntervalMs: 300, commandTimeoutMs: 400 };
    await using set = ours.createSentinelSet({ sentinels: fakes.addresses, ...timeouts });
    expect(set).toMatchObject({ unreachableAfterMs: 700, outOfSightAfterMs: 700 });
    for (const method of ['assertOpen', 'join', 'ask', 'request', 'on', 'close'])
      expect(set).toHaveProperty(method, expect.any(Function));
  });

  it("holds traffic in a minority with an older copy's sentinel set, and warns", async () => {
    const warnings = recordWarnings();
    await using fakes = await startFakes();
    const timeouts = { pingIntervalMs: 100, commandTimeoutMs: 500 };
    await using set = theirs.createSentinelSet({ sentinels: fakes.addresses, ...timeouts });
    const sentinels = without(set, 'unreachableAfterMs');
    await using resolver = ours.createResolver({ name: 'mymaster', sentinels, onMinority: 'hold' });
    await eventually(() =>
      expect(resolver.topology.sentinels.filter(({ master }) => master)).toHaveLength(3),
    );
    for (const fake of fakes.sentinels.slice(1)) {
      await fake.refuse();
      fake.dropConnections();
    }
    await eventually(() => expect(resolver.topology).toMatchObject({ minority: true, phase: 'holding' }));
    expect(warnings).toEqual([expect.stringMatching(/^This sentinel set comes from an older copy/)]);
  });

  it('names each safety check that an older copy lacks, once', async () => {
    const warnings = recordWarnings();
    await using fakes = await startFakes();
    await using set = theirs.createSentinelSet({ sentinels: fakes.addresses });
    await using current = ours.createResolver({ name: 'mymaster', sentinels: set });
    expect([current, {}].map(contract.confirmUntilOf)).toEqual([-Infinity, -Infinity]);
    expect(warnings).toEqual([]);
    const older = without(current, contract.safeUntilBrand, contract.confirmUntilBrand);
    contract.safeUntilOf(older);
    expect([older, older].map(contract.confirmUntilOf)).toEqual([-Infinity, -Infinity]);
    const lacksOffsets = without(current, contract.confirmedThroughBrand);
    expect(contract.confirmedThroughOf(lacksOffsets, { host: 'master', port: 6379 })).toBe(Infinity);
    expect(contract.nodeDefaultsOf(without(set, contract.nodeDefaultsBrand))).toEqual({});
    expect(warnings).toEqual([
      expect.stringContaining('if the process stalls'),
      expect.stringContaining('replicas do not confirm writes'),
      expect.stringContaining('replicas do not confirm writes'),
      expect.stringContaining('`node.tls`'),
    ]);
  });

  it("warns once about an older copy's resolver, but not about a current or a custom one", async () => {
    const warnings = recordWarnings();
    await using fakes = await startFakes();
    await using current = theirs.createResolver({ name: 'mymaster', sentinels: fakes.addresses });
    expect([current, {}].map(contract.safeUntilOf)).toEqual([Infinity, Infinity]);
    expect(warnings).toEqual([]);
    const older = without(current, contract.safeUntilBrand);
    expect([older, older].map(contract.safeUntilOf)).toEqual([Infinity, Infinity]);
    expect(warnings).toEqual([expect.stringMatching(/^This resolver comes from an older copy/)]);
  });
});
