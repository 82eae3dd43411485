import { closedPort } from '@switchmaster/test-support/closed-port';
import { eventually, type FakeSentinel } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { formatAddress, type Resolver, type ResolverOptions } from '../../src/index.ts';
import {
  addressOnly,
  at,
  assertNoLeaks,
  fastResolver,
  Recorder,
  startFakes,
  within,
  type Fakes,
} from '../support/index.ts';

assertNoLeaks();

/* Each test has one sentinel that connects normally and then misbehaves, and two healthy ones. */

const row = (fields: Readonly<Record<string, string>>): string => {
  const words = Object.entries(fields).flat();
  return `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`;
};
const rows = (count: number, fields: (index: number) => Readonly<Record<string, string>>): string =>
  `*${count}\r\n${Array.from({ length: count }, (_, index) => row(fields(index))).join('')}`;
const healthy = { flags: 'slave', 'master-link-status': 'ok' };

interface Started {
  readonly fakes: Fakes;
  readonly bad: FakeSentinel;
  readonly resolver: Resolver;
  readonly recorder: Recorder;
}

async function withConnected(
  test: (started: Started) => Promise<void>,
  options: Partial<ResolverOptions> = {},
): Promise<void> {
  await using fakes = await startFakes();
  // No reconnects, so that each sentinel causes exactly one error.
  await using resolver = fastResolver({
    ...{ sentinels: fakes.addresses, backoff: { initialMs: 60_000 } },
    // This much data can stall a busy machine for many seconds, and a healthy sentinel that timed out would stay lost.
    ...{ commandTimeoutMs: 60_000, ...options },
  });
  const recorder = new Recorder(resolver);
  await resolver.master(within(20_000));
  await eventually(() =>
    expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(Array(3).fill('connected')),
  );
  await test({ fakes, bad: at(fakes.sentinels, 0), resolver, recorder });
  // The other sentinels are unaffected, and the resolver follows the master that they report.
  expect(resolver.topology).toMatchObject({ phase: 'following', master: addressOnly(fakes.master) });
  fakes.announce(fakes.replica, fakes.sentinels.slice(1));
  fakes.replica.promote();
  // Hundreds of listed servers take seconds of CPU time.
  await eventually(() => expect(resolver.topology.master).toEqual(addressOnly(fakes.replica)), {
    timeoutMs: 45_000,
  });
}

describe('a connected sentinel that', () => {
  const misbehaviors: [does: string, harm: (bad: FakeSentinel) => void, code: string, says: string][] = [
    [
      'floods events for our master',
      (bad) => {
        for (let count = 0; count < 20_000; count += 1)
          bad.publish('+reboot', 'master mymaster 10.0.0.1 6379');
      },
      'PROTOCOL_ERROR',
      "sent more than 500 events for master 'mymaster' in one second",
    ],
    [
      'floods events for another master',
      (bad) => {
        for (let count = 0; count < 20_000; count += 1)
          bad.publish('+sdown', `master m${count} 10.0.0.1 6379`);
      },
      'PROTOCOL_ERROR',
      'more than 5000 push messages arrived within a second',
    ],
    [
      'sends more replies than commands',
      (bad) => bad.reply('ping', '+PONG\r\n+PONG\r\n'),
      'PROTOCOL_ERROR',
      'a reply arrived with no command pending',
    ],
    [
      'never finishes a reply',
      (bad) => bad.reply('sentinel replicas', '*3\r\n$100000\r\nna'),
      'TIMED_OUT',
      'did not reply to SENTINEL GET-MASTER-ADDR-BY-NAME, SENTINEL MASTER, SENTINEL REPLICAS, SENTINEL SENTINELS, INFO within',
    ],
    [
      'lists a million replicas',
      (bad) => bad.reply('sentinel replicas', '*1000000\r\n'),
      'PROTOCOL_ERROR',
      'a reply has more than 65536 elements',
    ],
    [
      'lists a million sentinels',
      (bad) => bad.reply('sentinel sentinels', `*60000\r\n${'%1\r\n+ip\r\n+10.0.0.1\r\n'.repeat(60_000)}`),
      'PROTOCOL_ERROR',
      'a reply has more than 65536 elements',
    ],
    [
      'sends a name larger than 1 MiB',
      (bad) => bad.reply('sentinel master', `*2\r\n$4\r\nname\r\n$${2 ** 20 + 1}\r\n`),
      'PROTOCOL_ERROR',
      'a bulk string is longer than 1048576 bytes',
    ],
    [
      'pads a reply with unneeded data',
      (bad) => bad.reply('sentinel master', `*100\r\n${`$100000\r\n${'x'.repeat(100_000)}\r\n`.repeat(100)}`),
      'PROTOCOL_ERROR',
      'a reply is longer than 4194304 bytes',
    ],
  ];

  it.each(misbehaviors)('%s is disconnected with one clear error', (_, misbehave, code, expectedMessage) =>
    withConnected(
      async ({ bad, resolver, recorder: { events } }) => {
        misbehave(bad);
        await eventually(() => expect(events.error).toHaveLength(1), { timeoutMs: 20_000 });
        expect(events.error).toMatchObject([
          { name: 'SwitchmasterError', code, message: expect.stringContaining(expectedMessage) as string },
        ]);
        expect(events.error[0]?.message).toMatch(new RegExp(`^sentinel ${formatAddress(bad)} `, 'i'));
        expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual([
          'lost',
          'connected',
          'connected',
        ]);
        await eventually(() => expect(bad.connections).toBe(0));
      },
      code === 'TIMED_OUT' ? { commandTimeoutMs: 500 } : {},
    ),
  );

  const fill = 'x'.repeat(60_000);
  it.each<[does: string, host: string]>([
    ['of 60,000 characters', fill],
    ['with a line break', 'r1\r\nand more'],
    ['with terminal escape codes', '\u001b[2J'],
    ['that are URLs', 'redis://app:secret@r1'],
    ['that are empty', ''],
  ])('reports hosts %s has those addresses ignored', (_, host) =>
    withConnected(async ({ bad, fakes, resolver, recorder: { events } }) => {
      const named = { name: host, ip: host, port: '1', runid: host, ...healthy };
      const queried = bad.received.length;
      bad.reply(
        'sentinel sentinels',
        rows(1, () => named),
      );
      bad.reply(
        'sentinel replicas',
        rows(2, (index) => (index === 0 ? named : { ...named, ip: '10.0.0.9' })),
      );
      bad.publish('+switch-master', `mymaster 10.0.0.1 1 ${host} 1`);
      await eventually(() => expect(bad.received.length).toBeGreaterThan(queried + 12));
      const all = JSON.stringify([resolver.topology, events]);
      expect(all.length).toBeLessThan(20_000);
      expect(resolver.topology.sentinels).toHaveLength(3);
      expect(resolver.topology.sentinels.map(({ host: one }) => one)).not.toContain(host);
      expect(resolver.replicas().map(({ host: one }) => one)).not.toContain(host);
      expect(resolver.topology.master).toEqual(addressOnly(fakes.master));
      bad.reply('sentinel sentinels', undefined);
      bad.reply('sentinel replicas', undefined);
    }),
  );

  it('lists a thousand replicas and sentinels has its lists truncated', () =>
    withConnected(async ({ bad, resolver }) => {
      const many = (index: number): Readonly<Record<string, string>> => ({
        ...{
          ip: `127.9.${index >> 8}.${index & 255}`,
          port: `${closedPort}`,
          runid: `${index}`.padStart(40, '0'),
        },
        ...healthy,
      });
      const raw = rows(1000, many);
      bad.reply('sentinel sentinels', raw);
      bad.reply('sentinel replicas', raw);
      await eventually(() => expect(resolver.topology.sentinels.length).toBeGreaterThan(3));
      expect(resolver.topology.sentinels.length).toBeLessThanOrEqual(64);
      expect(resolver.topology.replicas.length).toBeLessThanOrEqual(256);
      bad.reply('sentinel sentinels', undefined);
      bad.reply('sentinel replicas', undefined);
    }));

  it('reports itself as the master is ignored', async () => {
    await using fakes = await startFakes();
    const bad = at(fakes.sentinels, 0);
    bad.master = addressOnly(bad);
    bad.configEpoch = 1_000_000;
    bad.reply('role', '*2\r\n$8\r\nsentinel\r\n*0\r\n');
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    await using alone = fastResolver({ sentinels: [addressOnly(bad)] });
    bad.others = [];
    await eventually(() =>
      expect(alone.master(within(500))).rejects.toMatchObject({
        code: 'ROLE_MISMATCH',
        message: expect.stringContaining('is a sentinel, not a Redis node') as string,
      }),
    );
  });

  it('lists itself as a peer under many addresses is counted and queried once', async () => {
    await using fakes = await startFakes({ host: '127.0.0.1', sentinels: 1 });
    const bad = at(fakes.sentinels, 0);
    bad.others = [
      addressOnly(bad),
      { host: 'localhost', port: bad.port },
      { ...addressOnly(bad), id: bad.id },
    ];
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    await resolver.master(within(20_000));
    await eventually(() => expect(bad.accepted).toBeGreaterThan(1));
    await eventually(() =>
      expect(resolver.topology.sentinels).toMatchObject([{ ...addressOnly(bad), state: 'connected' }]),
    );
    await eventually(() => expect(bad.connections).toBe(1));
  });
});

it('the same oversized reply is one error event, however often the sentinel is reconnected', async () => {
  await using fakes = await startFakes({ sentinels: 1 });
  at(fakes.sentinels, 0).reply('sentinel replicas', '*1000000\r\n');
  await using resolver = fastResolver({ sentinels: fakes.addresses, commandTimeoutMs: 60_000 });
  const { events } = new Recorder(resolver);
  await eventually(() => expect(events.sentinel.filter(({ error }) => error).length).toBeGreaterThan(2));
  expect(events.error.filter(({ code }) => code === 'PROTOCOL_ERROR')).toHaveLength(1);
});

it('a sentinel that drops every connection is retried with increasing backoff', async () => {
  await using fakes = await startFakes({ sentinels: 1 });
  const only = at(fakes.sentinels, 0);
  await using resolver = fastResolver({
    sentinels: fakes.addresses,
    backoff: { initialMs: 10, maxMs: 60_000 },
  });
  const { events } = new Recorder(resolver);
  const undo = resolver.on('sentinel', ({ state }) => {
    if (state === 'connected') only.dropConnections();
  });
  await eventually(() => expect(events.sentinel.length).toBeGreaterThan(12));
  undo();
  const times = events.sentinel.map(({ at: time }) => time);
  // Measured between connections, because the delay starts before the `lost` event.
  const pauses = events.sentinel.flatMap(({ state }, index) =>
    state === 'connected' && index > 1 ? [at(times, index) - at(times, index - 2)] : [],
  );
  // Jitter removes up to half of each delay, and timers fire at most 1 ms early.
  const minimal = pauses.map((_, index) => 5 * 2 ** index - 1);
  expect(pauses.every((pause, index) => pause >= at(minimal, index))).toBe(true);
  expect(pauses.length).toBeGreaterThan(5);
});
