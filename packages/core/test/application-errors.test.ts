// An application's errors reach our `catch` blocks, and their `message` can be anything, such as a validation result.

import { eventually } from '@switchmaster/testing';
import { describe, expect, test, vi } from 'vitest';
import { createClientFactory, type ResolverOptions } from '../src/index.ts';
import { assertNoLeaks, expiredSignal, fastResolver, Recorder, startFakes } from './support/index.ts';

assertNoLeaks();

describe.each([
  ['an array', ['name must be a string']],
  ['an object without a prototype', Object.groupBy(['must be a string'], () => 'name')],
])('an error whose message is %s', (_, message) => {
  const error = Object.assign(new Error(), { message });
  const fail = (): never => {
    throw error;
  };

  test('is reported if a follower throws it', async () => {
    await using fakes = await startFakes({ sentinels: 1 });
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const { events } = new Recorder(resolver);
    await resolver.master();
    resolver.follow({ hold() {}, release() {}, move: fail });
    fakes.replica.promote();
    fakes.announce(fakes.replica);
    await eventually(() => expect(events.error.map(({ cause }) => cause)).toContain(error));
  });

  test.each<[string, Partial<ResolverOptions>, string]>([
    ['mapAddress', { mapAddress: fail }, ')` threw: '],
    ['credentials', { node: { credentials: fail } }, ' threw: '],
    [
      'lookup',
      { sentinels: ['s1.invalid'], sentinel: { lookup: fail } },
      'DNS lookup of s1.invalid failed: ',
    ],
  ])('is reported if `%s` throws it', async (_name, options, text) => {
    await using fakes = await startFakes({ sentinels: 1 });
    await using resolver = fastResolver({ sentinels: fakes.addresses, ...options });
    await eventually(() => expect(resolver.diagnose()?.message).toContain(text));
  });

  test('can be passed to suspect()', async () => {
    await using fakes = await startFakes({ sentinels: 1 });
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const master = await resolver.master();
    expect(() => resolver.suspect(master, error)).not.toThrow();
  });

  test("is passed on by a factory's run()", async () => {
    await using fakes = await startFakes({ sentinels: 1 });
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    await using clients = createClientFactory(resolver, { create: () => ({}), close() {} });
    await expect(clients.run(fail)).rejects.toBe(error);
  });

  test("does not hide a later timeout if a factory's create() throws it", async () => {
    await using fakes = await startFakes({ sentinels: 1 });
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const created = Promise.withResolvers<object>();
    const create = vi.fn<() => Promise<object>>(() => created.promise).mockImplementationOnce(fail);
    await using clients = createClientFactory(resolver, { create, close() {} });
    await expect(clients.get()).rejects.toBe(error);
    const timeout: unknown = await clients.get(expiredSignal()).catch((reason: unknown) => reason);
    created.resolve({});
    expect(timeout).toMatchObject({ code: 'TIMED_OUT' });
  });

  test("is retried by a factory's run() if it means a lost connection", async () => {
    await using fakes = await startFakes({ sentinels: 1 });
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    await using clients = createClientFactory(resolver, {
      create: () => ({}),
      close() {},
      classifyError: () => 'lost',
    });
    const call = vi.fn<() => Promise<string>>().mockRejectedValueOnce(error).mockResolvedValue('OK');
    expect(await clients.run(call, { repeat: 'lost' })).toBe('OK');
  });
});
