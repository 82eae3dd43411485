import type { LookupFunction } from 'node:net';
import { eventually } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import {
  assertNoLeaks,
  at,
  fastResolver,
  loopback,
  Recorder,
  startFakes,
  within,
  type Fakes,
} from '../support/index.ts';

assertNoLeaks();

/** A `lookup` function whose calls stay pending until `finish()`. */
function pendingLookup(): { lookup: LookupFunction; hosts: string[]; finish: () => void } {
  const hosts: string[] = [];
  const pending: (() => void)[] = [];
  return {
    hosts,
    lookup: (host, _, callback) => {
      hosts.push(host);
      pending.push(() => callback(null, [{ address: loopback, family: 4 }]));
    },
    finish: () => pending.splice(0).forEach((reply) => reply()),
  };
}

const byName = (fakes: Fakes): string[] => [`sentinel.test:${at(fakes.sentinels, 0).port}`];

it('a lookup does not count against `connectTimeoutMs`', async () => {
  await using fakes = await startFakes({ sentinels: 1 });
  const lookup: LookupFunction = (_, __, callback) =>
    void setTimeout(callback, 800, null, [{ address: loopback, family: 4 }]);
  await using resolver = fastResolver({
    sentinels: byName(fakes),
    sentinel: { lookup },
    connectTimeoutMs: 500,
  });

  expect(await resolver.master(within(20_000))).toMatchObject({ port: fakes.master.port });
});

it('a lookup that times out is reported as DNS, is not started again, and its late result is used', async () => {
  await using fakes = await startFakes({ sentinels: 1 });
  const { lookup, hosts, finish } = pendingLookup();
  const backoff = { initialMs: 1000, maxMs: 1000 };
  await using resolver = fastResolver({ sentinels: byName(fakes), sentinel: { lookup }, backoff });
  const recorder = new Recorder(resolver);

  await eventually(
    () => expect(recorder.events.error.join()).toContain('DNS lookup of sentinel.test timed out'),
    { timeoutMs: 20_000 },
  );
  finish();

  await resolver.master(within(20_000));
  expect(hosts).toEqual(['sentinel.test']);
});

it('concurrent connections to one host name share a lookup', async () => {
  await using fakes = await startFakes();
  const { lookup, hosts, finish } = pendingLookup();
  const sentinels = fakes.sentinels.map(({ port }) => `sentinel.test:${port}`);
  await using resolver = fastResolver({ sentinels, sentinel: { lookup } });

  await eventually(() => expect(hosts).not.toEqual([]));
  finish();

  await resolver.master(within(20_000));
  expect(hosts).toEqual(['sentinel.test']);
});

it.each(['redis+sentinel://sentinel.test:1/mymaster', 'redis://node.test:1'])(
  '`family` in %s is passed to the lookup',
  async (url) => {
    const families: unknown[] = [];
    const lookup: LookupFunction = (_, { family }, callback) => {
      families.push(family);
      callback(new Error('getaddrinfo ENOTFOUND'), []);
    };
    await using resolver = fastResolver({
      sentinels: `${url}?family=6`,
      sentinel: { lookup },
      node: { lookup },
    });

    await eventually(() => expect(resolver.master(within(50))).rejects.toThrow('ENOTFOUND'));
    expect(new Set(families)).toEqual(new Set([6]));
  },
);

it('a failed lookup is reported as DNS', async () => {
  const lookup: LookupFunction = (_, __, callback) => callback(new Error('getaddrinfo ENOTFOUND'), []);
  await using resolver = fastResolver({ sentinels: ['sentinel.test:26379'], sentinel: { lookup } });

  await eventually(() =>
    expect(resolver.master(within(50))).rejects.toThrow(
      'DNS lookup of sentinel.test failed: getaddrinfo ENOTFOUND',
    ),
  );
});

it('a lookup that fails with a numeric `code` is retried', async () => {
  await using fakes = await startFakes({ sentinels: 1 });
  let calls = 0;
  const lookup: LookupFunction = (_, __, callback) =>
    callback(calls++ === 0 ? (new DOMException('Timed out.', 'TimeoutError') as Error) : null, loopback, 4);
  await using resolver = fastResolver({ sentinels: byName(fakes), sentinel: { lookup } });
  const recorder = new Recorder(resolver);

  await resolver.master(within(20_000));
  expect(recorder.events.error.join()).toContain('DNS lookup of sentinel.test failed: Timed out.');
});
