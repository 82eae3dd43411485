import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { createResolver, formatAddress, isSwitchmasterError, type Resolver } from '../../src/index.ts';
import { RoleConnection } from '../../src/connection/role-connection.ts';
import {
  addressOnly,
  at,
  deadAddress,
  assertNoLeaks,
  loopback,
  fastIntervals,
  fastResolver,
  startFakes,
  within,
} from '../support/index.ts';

assertNoLeaks();

interface Attempt extends Disposable {
  /** Resolves with the address that it connected to, or with the error code and the server's reply. */
  readonly end: Promise<string>;
  /** The error codes passed to `onWaiting`. */
  readonly waits: string[];
}

/** Starts one connection attempt, like a client that has its own retry logic. */
function attempt(resolver: Resolver, timeoutMs?: number, role: 'master' | 'replica' = 'master'): Attempt {
  const waits: string[] = [];
  const connection = new RoleConnection(
    resolver,
    { role, timeoutMs, failFast: true },
    { onWaiting: ({ code }) => void waits.push(code), reconnect: () => {} },
  );
  const end = connection.open().then(
    (socket) => {
      socket.destroy();
      return formatAddress(connection.address ?? { host: '', port: 0 });
    },
    (error: unknown) => {
      if (!isSwitchmasterError(error)) throw error;
      const text = error.code === 'AUTH_REFUSED' ? (error.cause as Error).message : '';
      return `${error.code}: ${text}`;
    },
  );
  return { end, waits, [Symbol.dispose]: () => connection.close() };
}

describe('a fail-fast connection attempt', () => {
  it('fails as soon as the master refuses the connection, before and after discovery', async () => {
    await using fakes = await startFakes();
    await fakes.master.close();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    using first = attempt(resolver, 20_000);
    expect(await first.end).toBe('MASTER_UNREACHABLE: ');
    await fakes.master.accept();
    await resolver.master(within(20_000));
    await fakes.master.close();
    using later = attempt(resolver, 20_000);
    expect(await later.end).toBe('MASTER_UNREACHABLE: ');
    expect([first.waits, later.waits]).toEqual([[], []]);
  });

  it("fails with the master's reply if it rejects the password", async () => {
    await using master = await startFakeNode({ host: loopback, password: 'right' });
    await using sentinel = await startFakeSentinel({ host: loopback, master: addressOnly(master) });
    await using resolver = fastResolver({ sentinels: [sentinel], node: { password: 'wrong' } });
    using refused = attempt(resolver);
    expect(await refused.end).toBe(
      'AUTH_REFUSED: WRONGPASS invalid username-password pair or user is disabled.',
    );
  });

  it('fails if the node reports that it is a replica', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    fakes.master.role = 'replica';
    using mismatch = attempt(resolver);
    expect(await mismatch.end).toBe('ROLE_MISMATCH: ');
  });

  it('waits for sentinels that start late or learn the name late, and reports why', async () => {
    await using master = await startFakeNode({ host: loopback });
    await using sentinel = await startFakeSentinel({ host: loopback, master: addressOnly(master) });
    sentinel.reply('sentinel get-master-addr-by-name', '*-1\r\n');
    await sentinel.refuse();
    await using resolver = fastResolver({ sentinels: [sentinel] });
    // This timeout runs only while a node is unresponsive.
    using shortAttempt = attempt(resolver, 1);
    using late = attempt(resolver);
    await eventually(() => expect(late.waits).toContain('SENTINELS_UNREACHABLE'));
    await sentinel.accept();
    await eventually(() => expect(late.waits).toContain('NAME_UNKNOWN'));
    expect(shortAttempt.waits).toEqual(late.waits);
    sentinel.reply('sentinel get-master-addr-by-name', undefined);
    expect(await late.end).toBe(formatAddress(master));
  });

  it('waits while the master loads its dataset, and fails if it is unresponsive for too long', async () => {
    await using fakes = await startFakes();
    fakes.master.reply('ping', '-LOADING Redis is loading the dataset in memory\r\n');
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    using loading = attempt(resolver);
    await eventually(() => expect(fakes.master.received.length).toBeGreaterThan(6));
    fakes.master.reply('ping', undefined);
    expect(await loading.end).toBe(formatAddress(fakes.master));
    fakes.master.hang();
    using silent = attempt(resolver, 100);
    expect(await silent.end).toMatch(/^(TIMED_OUT|MASTER_UNREACHABLE): $/);
  });

  it('also fails for a replica connection if no node replies', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    await resolver.master(within(20_000));
    for (const node of fakes.nodes) node.hang();
    using silent = attempt(resolver, 100, 'replica');
    expect(await silent.end).toMatch(/^(TIMED_OUT|MASTER_UNREACHABLE): $/);
  });

  it('waits during the hold of a planned failover, then connects to the new master', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    await resolver.master(within(20_000));
    const held = new Promise((resolve) => resolver.on('hold', resolve));
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await held;
    using moving = attempt(resolver);
    await fakes.master.close();
    fakes.complete(at(fakes.sentinels, 0), fakes.replica);
    expect(await moving.end).toBe(formatAddress(fakes.replica));
  });

  it('also fails without Sentinel, and finds a server that has restarted', async () => {
    const { host, port } = await deadAddress();
    await using resolver = createResolver({ ...fastIntervals, nodes: [{ host, port }] });
    using away = attempt(resolver);
    expect(await away.end).toBe('MASTER_UNREACHABLE: ');
    await using server = await startFakeNode({ host, port });
    using back = attempt(resolver);
    expect(await back.end).toBe(formatAddress(server));
  });
});
