import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { formatAddress, type NodeAddress, type SwitchmasterError } from '../../src/index.ts';
import {
  addressOnly,
  at,
  deadAddress,
  fastTimeouts,
  assertNoLeaks,
  loopback,
  expiredSignal,
  fastResolver,
  startFakes,
  startServer,
  within,
} from '../support/index.ts';

assertNoLeaks();

describe('a cold start', () => {
  it.each([
    ['RESP3, over one connection', 3, [1, 1, 1]],
    ['RESP2, over two connections if HELLO is rejected', 2, [2, 2, 2]],
  ] as const)('finds the master by %s to each sentinel', async (_, protocol, connections) => {
    await using fakes = await startFakes({ sentinel: { protocol } });
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    await eventually(() => expect(fakes.sentinels.map((fake) => fake.connections)).toEqual(connections));
  });

  it('needs only one sentinel address, and discovers the others', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses.slice(0, 1) });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ port, origin, state }) => [port, origin, state])).toEqual(
        fakes.sentinels.map(({ port }, index) => [port, index === 0 ? 'configured' : 'learnt', 'connected']),
      ),
    );
  });

  it('queries all sentinels in parallel, so two dead ones cause no delay', async () => {
    await using fakes = await startFakes();
    await Promise.all(fakes.sentinels.slice(0, 2).map((fake) => fake.close()));
    // If the resolver waited for these sentinels, the test would time out.
    await using resolver = fastResolver({
      sentinels: fakes.addresses,
      ...{ discoveryTimeoutMs: 600_000, backoff: { initialMs: 600_000 } },
    });
    expect(await resolver.master()).toEqual(addressOnly(fakes.master));
  });

  it.each([
    ['the first', [0]],
    ['the second', [1]],
    ['the last', [2]],
    ['the first two', [0, 1]],
  ])('finishes in time if %s of three sentinels hang', async (_, hung) => {
    await using fakes = await startFakes();
    for (const index of hung) at(fakes.sentinels, index).hang();
    // Discovery does not wait longer than this, whatever the connection timeouts are.
    await using resolver = fastResolver({
      sentinels: fakes.addresses,
      ...{ discoveryTimeoutMs: 300, connectTimeoutMs: 600_000, commandTimeoutMs: 600_000 },
    });
    expect(await resolver.master()).toEqual(addressOnly(fakes.master));
  });

  it('does not use a first report that is older than an event', async () => {
    await using fakes = await startFakes({ sentinels: 1 });
    const only = at(fakes.sentinels, 0);
    only.hang('sentinel sentinels');
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const reported: (NodeAddress | undefined)[] = [];
    resolver.on('topology', () => reported.push(resolver.topology.sentinels[0]?.master));
    await eventually(() => only.received.some(({ text }) => text.startsWith('SENTINEL SENTINELS')));

    fakes.replica.promote();
    fakes.announce(fakes.replica);
    only.resume();

    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.replica));
    expect(reported).not.toContainEqual(addressOnly(fakes.master));
  });

  it('follows the highest config epoch once that node confirms its role', async () => {
    await using fakes = await startFakes();
    at(fakes.sentinels, 2).master = addressOnly(fakes.replica);
    at(fakes.sentinels, 2).configEpoch = 2;
    fakes.replica.role = 'master';
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    await eventually(() => expect(resolver.topology.master).toEqual(addressOnly(fakes.replica)));
    expect(resolver.topology.configEpoch).toBe(2);
  });

  it('waits for a node that does not report the role master yet', async () => {
    await using fakes = await startFakes();
    fakes.master.role = 'replica';
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const waiting = resolver.master(within(20_000));
    await eventually(() => expect(fakes.master.received.length > 1).toEqual(true));
    expect(resolver.topology.phase).toBe('discovering');
    fakes.master.promote();
    expect(await waiting).toEqual(addressOnly(fakes.master));
    expect(resolver.topology).toMatchObject({ phase: 'following', verified: true });
  });

  it('waits for sentinels that start later', async () => {
    await using fakes = await startFakes();
    for (const fake of fakes.sentinels) {
      await fake.refuse();
      fake.dropConnections();
    }
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const waiting = resolver.master(within(20_000));
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(['lost', 'lost', 'lost']),
    );
    await Promise.all(fakes.sentinels.map((fake) => fake.accept()));
    expect(await waiting).toEqual(addressOnly(fakes.master));
  });

  it('takes the name from the URL', async () => {
    await using fakes = await startFakes();
    const hosts = fakes.addresses.map(({ host, port }) => `${host}:${port}`).join(',');
    await using resolver = fastResolver({
      name: undefined,
      sentinels: `redis+sentinel://${hosts}/mymaster`,
    });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    expect(resolver.name).toBe('mymaster');
  });
});

interface Rejection {
  readonly code: string;
  readonly message: string;
  /** Whether it failed before the timeout. */
  readonly early: boolean;
}

/**
 * Returns the error of `master()`: either an immediate one, or the one at a timeout once the expected error has
 * occurred.
 */
async function rejection(
  sentinels: readonly NodeAddress[],
  expected: RegExp | 'at once',
  name = 'mymaster',
): Promise<Rejection> {
  await using resolver = fastResolver({ name, sentinels, ...fastTimeouts });
  const deadline = new AbortController();
  let early = false;
  const waiting = resolver.master({ signal: deadline.signal }).catch((error: unknown) => {
    early = !deadline.signal.aborted;
    return error;
  });
  if (expected !== 'at once') {
    const text = (): Promise<string> => resolver.master(expiredSignal()).then(formatAddress, String);
    await eventually(async () => expected.test(await text()));
    deadline.abort(expiredSignal().signal.reason);
  }
  const { code, message } = (await waiting) as SwitchmasterError;
  return { code, message, early };
}

describe('the wait for a master', () => {
  it('fails with the reason immediately if the sentinels do not know the name', async () => {
    await using fakes = await startFakes();
    const queried = fakes.addresses.map(({ port }) => `${loopback}:${port}`).join(', ');
    expect(await rejection(fakes.addresses, 'at once', 'other')).toEqual({
      code: 'NAME_UNKNOWN',
      message: `No master named 'other' is monitored by ${queried}. Check that \`name\` matches \`sentinel monitor\` in sentinel.conf.`,
      early: true,
    });
  });

  it('fails with the reason immediately even if one sentinel is down and one hangs', async () => {
    await using fakes = await startFakes();
    await at(fakes.sentinels, 0).close();
    at(fakes.sentinels, 1).hang();
    expect(await rejection(fakes.addresses, 'at once', 'other')).toMatchObject({
      code: 'NAME_UNKNOWN',
      early: true,
    });
  });

  it('succeeds if one sentinel knows the name', async () => {
    await using fakes = await startFakes();
    at(fakes.sentinels, 0).forget('mymaster');
    at(fakes.sentinels, 1).forget('mymaster');
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
  });

  it('fails with the reason at the timeout if no sentinel is reachable', async () => {
    const { host, port } = await deadAddress();
    expect(await rejection([{ host, port }], /ECONNREFUSED/)).toEqual({
      code: 'SENTINELS_UNREACHABLE',
      message: `No sentinel replied for master 'mymaster' (tried ${loopback}:${port}). Sentinel ${loopback}:${port} cannot be reached: connect ECONNREFUSED ${loopback}:${port}. The call timed out.`,
      early: false,
    });
  });

  it('fails with the reason at the timeout if all sentinels hang', async () => {
    await using fake = await startFakeSentinel({ host: loopback });
    fake.hang();
    expect(await rejection([fake], /did not reply to HELLO/)).toEqual({
      code: 'SENTINELS_UNREACHABLE',
      message: `No sentinel replied for master 'mymaster' (tried ${loopback}:${fake.port}). Sentinel ${loopback}:${fake.port} did not reply to HELLO within 500 ms. The call timed out.`,
      early: false,
    });
  });

  it('fails with the reason immediately if a Redis node was configured as a sentinel', async () => {
    await using node = await startFakeNode({ host: loopback });
    expect(await rejection([node], 'at once')).toEqual({
      code: 'PROTOCOL_ERROR',
      message: `Sentinel ${loopback}:${node.port} is a Redis node, not a sentinel. Use the Sentinel port (26379 by default).`,
      early: true,
    });
  });

  it('continues if one address is a Redis node, but another sentinel may come back', async () => {
    await using node = await startFakeNode({ host: loopback });
    expect(await rejection([node, await deadAddress()], /not a sentinel/)).toMatchObject({ early: false });
  });

  it('continues with waitForName if the sentinels do not know the name', async () => {
    await using fakes = await startFakes();
    for (const fake of fakes.sentinels) fake.forget('mymaster');
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const master = resolver.master({ ...within(20_000), waitForName: true });
    await expect(resolver.master(within(20_000))).rejects.toMatchObject({ code: 'NAME_UNKNOWN' });
    for (const fake of fakes.sentinels) fake.monitor('mymaster', { master: addressOnly(fakes.master) });
    expect(await master).toEqual(addressOnly(fakes.master));
  });

  it('fails with the reason at the timeout if the sentinel does not speak RESP', async () => {
    await using web = await startServer((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    expect(await rejection([web], /invalid RESP/)).toMatchObject({
      code: 'PROTOCOL_ERROR',
      message: expect.stringContaining(`Sentinel ${loopback}:${web.port} sent invalid RESP: `) as string,
    });
  });

  it('fails with the reason at the timeout if the master is unreachable', async () => {
    await using fakes = await startFakes();
    await fakes.master.close();
    const { port } = fakes.master;
    expect(await rejection(fakes.addresses, /ECONNREFUSED/)).toEqual({
      code: 'MASTER_UNREACHABLE',
      message: `The sentinels report ${loopback}:${port} as master 'mymaster', but it is unavailable. Node ${loopback}:${port} cannot be reached: connect ECONNREFUSED ${loopback}:${port}. If it has a different address from here (containers, NAT), set \`mapAddress\`. The call timed out.`,
      early: false,
    });
  });

  it('fails with the reason at the timeout if the master is a replica', async () => {
    await using fakes = await startFakes();
    fakes.master.role = 'replica';
    expect(await rejection(fakes.addresses, /but it is a replica/)).toEqual({
      code: 'ROLE_MISMATCH',
      message: `The sentinels report ${loopback}:${fakes.master.port} as master 'mymaster', but it is a replica. The call timed out.`,
      early: false,
    });
  });

  it('fails with the reason at the timeout if the master is a sentinel', async () => {
    await using fakes = await startFakes({ sentinels: 2 });
    const [one, other] = [at(fakes.sentinels, 0), at(fakes.sentinels, 1)];
    for (const fake of fakes.sentinels) fake.master = addressOnly(other);
    expect(await rejection([one], /is a sentinel, not/)).toEqual({
      code: 'ROLE_MISMATCH',
      message: `Node ${loopback}:${other.port} is a sentinel, not a Redis node. The call timed out.`,
      early: false,
    });
  });

  it('fails with the reason at the timeout if the master does not speak RESP', async () => {
    await using fakes = await startFakes();
    await using web = await startServer((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    for (const fake of fakes.sentinels) fake.master = addressOnly(web);
    expect(await rejection(fakes.addresses, /invalid RESP/)).toMatchObject({
      code: 'PROTOCOL_ERROR',
      message: expect.stringContaining(`Node ${loopback}:${web.port} sent invalid RESP: `) as string,
    });
  });

  it('fails with the same errors in connect() as in master()', async () => {
    await using fakes = await startFakes();
    await using unknown = fastResolver({ name: 'other', sentinels: fakes.addresses });
    await expect(unknown.connect(within(20_000))).rejects.toMatchObject({ code: 'NAME_UNKNOWN' });
    fakes.master.role = 'replica';
    await using mismatch = fastResolver({ sentinels: fakes.addresses });
    await eventually(() =>
      expect(mismatch.connect(within(100))).rejects.toMatchObject({ code: 'ROLE_MISMATCH' }),
    );
  });
});
