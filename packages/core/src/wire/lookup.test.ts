import dns from 'node:dns';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { lookupHost } from './lookup.ts';

type Callback = (error: Error | null, result: unknown) => void;

/** The calls of `dns.lookup()` that have not finished, and the direct queries, by host name. */
const running = new Map<string, Callback>();
const queries = new Map<string, Callback>();
const stops: (() => void)[] = [];

beforeEach(() => {
  const lookup = (host: string, _: unknown, callback: Callback): unknown => running.set(host, callback);
  const query = (host: string, callback: Callback): unknown => queries.set(host, callback);
  vi.spyOn(dns, 'lookup').mockImplementation(lookup as never);
  vi.spyOn(dns.Resolver.prototype, 'resolve4').mockImplementation(query as never);
});

afterEach(() => {
  for (const stop of stops.splice(0)) stop();
  for (const host of running.keys()) finish(host);
  queries.clear();
  vi.restoreAllMocks();
});

function request(...hosts: string[]): void {
  for (const host of hosts) stops.push(lookupHost(host, {}, undefined, () => {}));
}

function finish(host: string, error: Error | null = null): void {
  const callback = running.get(host);
  running.delete(host);
  callback?.(error, [{ address: '127.0.0.1', family: 4 }]);
}

const dnsError = (code: string): Error => Object.assign(new Error(code), { code });
const queried = (...hosts: string[]): Promise<void> =>
  vi.waitFor(() => expect([...queries.keys()]).toEqual(hosts), { timeout: 20_000 });

it('while DNS does not reply, one lookup runs at a time', async () => {
  request('a1.test', 'a2.test', 'a3.test');
  await queried('a2.test', 'a3.test');
  queries.get('a2.test')?.(dnsError('ETIMEOUT'), undefined);
  expect([...running.keys()]).toEqual(['a1.test']);

  finish('a1.test', dnsError('EAI_AGAIN'));

  expect([...running.keys()]).toEqual(['a2.test']);
});

it.each([null, dnsError('ENOTFOUND')])('a name overtakes if DNS replies with %s', async (error) => {
  const [slow, fast] = [`slow${Boolean(error)}.test`, `fast${Boolean(error)}.test`];
  request(slow, fast);
  await queried(fast);

  queries.get(fast)?.(error, []);

  expect([...running.keys()]).toEqual([slow, fast]);
});

it('a name that has failed does not overtake, and goes last', async () => {
  const failed = new Promise((resolve) => void lookupHost('failed.test', {}, undefined, resolve));
  finish('failed.test', dnsError('EAI_AGAIN'));
  await failed;
  request('c1.test', 'failed.test', 'c2.test');
  await queried('c2.test');

  finish('c1.test');
  expect([...running.keys()]).toEqual(['c2.test']);
  finish('c2.test');
  expect([...running.keys()]).toEqual(['failed.test']);
});

it('a lookup that nobody waits for is not started', () => {
  request('d1.test', 'd2.test', 'd3.test');
  stops[1]?.();

  finish('d1.test');

  expect([...running.keys()]).toEqual(['d3.test']);
});
