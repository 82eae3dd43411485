import { eventually } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { internalsOf } from '../../src/resolver/internals.ts';
import { confirmWrite, type ResolverOptions } from '../../src/index.ts';
import { encodeCommand } from '../../src/wire/resp/encoder.ts';
import { rawClient } from '../stream/raw-client.ts';
import { assertNoLeaks, at, fastResolver, startFakes } from '../support/index.ts';

assertNoLeaks();

/** A client whose own connection keeps working when the resolver is cut off. No replica confirms its writes. */
async function setUp(hold: ResolverOptions['hold']) {
  const fakes = await startFakes();
  onTestFinished(() => fakes[Symbol.asyncDispose]());
  const { master, sentinels } = fakes;
  const resolver = fastResolver({ sentinels: fakes.addresses, hold });
  onTestFinished(() => resolver.close());
  resolver.on('error', () => {});
  const client = rawClient(resolver);
  // The fakes do not read inline commands.
  const send = (line: string): Promise<string> => client.send(encodeCommand(line.split(' ')).trimEnd());
  await send('SET key before');
  master.reply('WAIT', ':0\r\n');
  master.delay('WAIT', 10);
  const cutOff = async (): Promise<void> => {
    master.reply('ROLE', '-LOADING Redis is loading the dataset in memory\r\n');
    await Promise.all(sentinels.map((sentinel) => sentinel.refuse()));
    for (const sentinel of sentinels) sentinel.dropConnections();
    await eventually(() => {
      expect(resolver.topology.verified).toBe(false);
      expect(resolver.topology.sentinels.map(({ state }) => state)).not.toContain('connected');
    });
  };
  const waits = (): number => master.received.filter(({ args }) => args[0] === 'WAIT').length;
  return { fakes, master, resolver, send, cutOff, waits };
}

test('a resolver that is cut off acknowledges a write once the replicas have it', async () => {
  const { master, send, cutOff, waits } = await setUp({ timeoutMs: 60_000 });
  await cutOff();
  const reply = send('SET key 1');
  await eventually(() => expect(waits()).toBeGreaterThan(1));
  master.reply('WAIT', ':1\r\n');
  expect(await reply).toBe('+OK');
});

test('it does not acknowledge a write if it has missed a failover', async () => {
  const { fakes, master, resolver, send, cutOff, waits } = await setUp({ timeoutMs: 60_000 });
  await cutOff();
  fakes.replica.promote();
  fakes.announce(fakes.replica);
  const results = Promise.all([send('SET key 1'), confirmWrite(resolver, master)]);
  await eventually(() => expect(waits()).toBeGreaterThan(0));
  await Promise.all(fakes.sentinels.map((sentinel) => sentinel.accept()));
  expect(await results).toEqual([expect.stringContaining('-IN_DOUBT'), false]);
});

test('the wait ends hold.timeoutMs after the first reply, and does not begin again', async () => {
  const { resolver, send, cutOff, waits } = await setUp({ timeoutMs: 300 });
  await cutOff();
  expect(internalsOf(resolver).confirmUntil()).toBe(Infinity);
  expect(await send('SET key 1')).toBe('+OK');
  await send('GET key');
  const before = waits();
  expect([await send('SET key 2'), waits()]).toEqual(['+OK', before]);
});

test('the wait of confirmWrite() ends at the timeout', async () => {
  const { master, resolver, cutOff } = await setUp({ timeoutMs: 300 });
  await cutOff();
  expect(await confirmWrite(resolver, master)).toBe(true);
});

test.each([
  ['a stream', '+OK'],
  ['confirmWrite()', true],
])('a wait of %s that began before the cut ends at the timeout', async (client, expected) => {
  const { fakes, master, resolver, send, cutOff } = await setUp({ timeoutMs: 300 });
  const announceStart = (): number =>
    at(fakes.sentinels, 0).publish('+try-failover', `master mymaster ${master.host} ${master.port}`);
  // Each event extends the confirmation, until the resolver is cut off.
  const events = setInterval(announceStart, 20);
  onTestFinished(() => clearInterval(events));
  master.offset++;
  await eventually(() => expect(internalsOf(resolver).confirmUntil()).toBeGreaterThan(-Infinity));
  const result = client === 'a stream' ? send('SET key 1') : confirmWrite(resolver, master);
  // The result is waiting once its `WAIT` or its polls have been repeated.
  const received = master.received.length;
  await eventually(() => expect(master.received.length).toBeGreaterThan(received + 20));
  await cutOff();
  expect(await result).toBe(expected);
});

test('with hold: false, nothing waits', async () => {
  const { send, cutOff, waits } = await setUp(false);
  await cutOff();
  expect([await send('SET key 1'), waits()]).toEqual(['+OK', 0]);
});
