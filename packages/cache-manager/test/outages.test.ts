import { EventEmitter } from 'node:events';
import { inspect } from 'node:util';
import { createResolver } from '@switchmaster/core';
import { waitingWarning } from '@switchmaster/test-support/warnings';
import { until } from '@switchmaster/testing';
import { createCache } from 'cache-manager';
import { Keyv as Keyv6 } from 'keyv6';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createStore, SwitchmasterStore } from '../src/index.ts';
import { clientKinds } from './clients.ts';
import { useFakeClock, useRealClock } from './fake-clock.ts';
import { autoDisconnect, SingleMaster } from './single-master.ts';

const master = new SingleMaster();

const isOutage = (message: string): boolean => message.startsWith('The cache is unavailable');

function outagesOf(store: SwitchmasterStore): string[] {
  const messages: string[] = [];
  store.on('error', ({ message }) => isOutage(message) && messages.push(message));
  return messages;
}

it('reports a crash once on each client, also where nobody listens', async () => {
  await using resolver = createResolver({ name: master.cluster.name, sentinels: master.cluster.sentinels });
  const clients = await Promise.all(clientKinds.map(({ connect }) => connect(resolver)));
  onTestFinished(() => clients.forEach(({ end }) => end()));
  const options = [{ resolver }, ...clients.map(({ client }) => ({ client }))];
  const keyvs = options.map((one) => autoDisconnect(createStore({ ...one, readTimeoutMs: 50 })));
  const bare = autoDisconnect(new SwitchmasterStore({ resolver, readTimeoutMs: 50 }));
  const stores = [...keyvs.map(({ store }) => store as SwitchmasterStore), bare];
  const caches = [...keyvs.map((keyv) => createCache({ stores: [keyv] })), new Keyv6({ store: bare })];
  const outages = stores.map(outagesOf);
  await Promise.all(stores.map((store) => store.ready()));
  await master.whileDown(async () => {
    await until(() => resolver.diagnose()?.message.includes('ECONNREFUSED'));
    await until(() => stores.every(({ state }) => state !== 'closed'));
    for (let count = 0; count < 5; count++) await Promise.all(caches.map((cache) => cache.get('a')));
  });
  const refused: unknown = expect.stringContaining('ECONNREFUSED');
  expect(outages).toEqual(stores.map(() => [refused]));
  const warnings = master.warnings.filter((message) => !waitingWarning.test(message));
  expect(warnings).toEqual(stores.map(() => refused));
});

class Client extends EventEmitter {
  isOpen = true;
  isReady = true;
  sendCommand = async (): Promise<unknown> => null;
  connect = async (): Promise<void> => {};
  destroy(): void {}

  lose(...errors: Error[]): void {
    this.isReady = false;
    this.emit('reconnecting');
    for (const error of errors) this.emit('error', error);
  }

  reconnect(): void {
    this.isReady = true;
    this.emit('ready');
  }
}

describe('on a client without a resolver', () => {
  function start(): { client: Client; store: SwitchmasterStore; read: () => Promise<void> } {
    useFakeClock();
    const client = new Client();
    const store = new SwitchmasterStore({ client });
    onTestFinished(() => store.disconnect().finally(useRealClock));
    const read = async (): Promise<void> => {
      for (let count = 0; count < 10; count++)
        await Promise.all([store.get('a'), vi.advanceTimersByTimeAsync(300)]);
    };
    return { client, store, read };
  }

  const full = 'ERR max number of clients reached';
  const loading = 'LOADING Redis is loading the dataset in memory';
  const refused = Object.assign(new AggregateError([]), { code: 'ECONNREFUSED' });
  const slowly = (): Promise<unknown> => new Promise((resolve) => setTimeout(resolve, 400, null));

  it.each<[string, (client: Client) => unknown, RegExp | string]>([
    ['is down', (client) => client.lose(refused), 'ECONNREFUSED'],
    ['disconnects', (client) => client.lose(), 'has disconnected'],
    [
      'accepts connections again',
      (client) => {
        client.lose(refused);
        client.emit('connect');
      },
      'is loading',
    ],
    ['is full', (client) => client.lose(new Error(full), new Error('write EPIPE')), full],
    ['hangs', (client) => (client.sendCommand = () => new Promise(() => {})), /did not reply.* \d+ ms/],
    ['is too slow', (client) => (client.sendCommand = slowly), /did not reply.* \d+ ms/],
    [
      'is loading',
      (client) => {
        client.lose(refused);
        client.sendCommand = () => Promise.reject(new Error(loading));
        client.reconnect();
      },
      loading,
    ],
  ])('reports once that the master %s', async (_, fail, cause) => {
    const { client, store, read } = start();
    const outages = outagesOf(store);
    fail(client);
    await read();
    expect(outages).toEqual([expect.stringMatching(cause)]);
    expect(master.warnings).toEqual(outages);
  });

  it('emits each outage with its own cause, and warns at most once a minute', async () => {
    const { client, store, read } = start();
    const outages = outagesOf(store);
    for (const [message, idleMs] of [
      [full, 0],
      ['second', 0],
      ['third', 60_000],
    ] as const) {
      await vi.advanceTimersByTimeAsync(idleMs);
      client.lose(new Error(message));
      await read();
      client.reconnect();
      await read();
    }
    expect(outages.map((message) => message.split(': ')[1])).toEqual([full, 'second', 'third']);
    expect(master.warnings).toEqual([outages[0], outages[2]]);
  });

  it('reports no reconnect that fails no operation', async () => {
    const { client, store } = start();
    const outages = outagesOf(store);
    client.lose(refused);
    setTimeout(() => client.reconnect(), 100);
    await Promise.all([store.get('a'), vi.advanceTimersByTimeAsync(1000)]);
    expect([outages, master.warnings]).toEqual([[], []]);
  });

  it("leaves out the password that the client's error carries", async () => {
    const { client, store, read } = start();
    let printed = '';
    store.on('error', (error) => (printed += inspect(error, { depth: null })));
    client.lose(Object.assign(new Error('WRONGPASS invalid'), { command: { args: ['hunter2'] } }));
    await read();
    expect(printed).toContain('WRONGPASS');
    expect(printed).not.toContain('hunter2');
  });
});
