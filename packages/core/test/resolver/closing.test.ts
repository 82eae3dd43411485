import { spawn } from 'node:child_process';
import { getEventListeners } from 'node:events';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { eventually, startFakeSentinel, startProxy } from '@switchmaster/testing';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createResolver, type Resolver } from '../../src/index.ts';
import {
  addressOnly,
  at,
  deadAddress,
  type Fakes,
  fastTimeouts,
  assertNoLeaks,
  loopback,
  fastResolver,
  Recorder,
  startFakes,
  startServer,
  within,
} from '../support/index.ts';

const core = await bundleProgram('packages/core/src/index.ts');
assertNoLeaks();

const closed = {
  name: 'SwitchmasterError',
  code: 'CLOSED',
  message: "The resolver for 'mymaster' is closed.",
};

/** Setups in which `master()` has to wait. */
const waits: Record<string, (fakes: Fakes, resolver: () => Resolver) => Promise<Resolver>> = {
  'no sentinel can be reached': async (fakes, resolver) => {
    await Promise.all(fakes.sentinels.map((fake) => fake.close()));
    return resolver();
  },
  'sentinel connections are being opened': (_, resolver) => Promise.resolve(resolver()),
  'sentinels hang': async (fakes, resolver) => {
    for (const fake of fakes.sentinels) fake.hang();
    const made = resolver();
    await eventually(() => expect(fakes.sentinels.every(({ received }) => received.length > 0)).toBe(true));
    return made;
  },
  'sentinels hang on a query': async (fakes, resolver) => {
    for (const fake of fakes.sentinels) fake.hang('sentinel master');
    const made = resolver();
    await eventually(() =>
      expect(made.topology.sentinels.map(({ state }) => state)).toEqual([
        'connected',
        'connected',
        'connected',
      ]),
    );
    return made;
  },
  'the master cannot be reached': async (fakes, resolver) => {
    await fakes.master.close();
    const made = resolver();
    await eventually(() => expect(made.topology.sentinels.every(({ master }) => master)).toBe(true));
    return made;
  },
  'the master hangs': async (fakes, resolver) => {
    fakes.master.hang();
    const made = resolver();
    await eventually(() => expect(fakes.master.received.length).toBeGreaterThan(0));
    return made;
  },
  'traffic is held': async (fakes, resolver) => {
    const made = resolver();
    await made.master(within(20_000));
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(made.topology.phase).toBe('holding'));
    return made;
  },
};

/** Setups in which no call is waiting. */
const idleStates: Record<string, (fakes: Fakes, resolver: Resolver) => Promise<void>> = {
  'everything is healthy': () => Promise.resolve(),
  'a move is provisional': async (fakes, resolver) => {
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    fakes.promote(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(resolver.topology.phase).toBe('provisional'));
  },
  'a former master is monitored': async (fakes, resolver) => {
    fakes.announce(fakes.replica);
    fakes.replica.promote();
    await eventually(() => expect(resolver.topology).toMatchObject({ phase: 'following', configEpoch: 2 }));
  },
  'sentinels are disconnected': async (fakes, resolver) => {
    await Promise.all(fakes.sentinels.map((fake) => fake.close()));
    await eventually(() => expect(resolver.topology.minority).toBe(true));
  },
};

describe('close()', () => {
  it.each(Object.keys(waits))('rejects pending calls while %s, and leaks nothing', async (state) => {
    await using fakes = await startFakes();
    const resolver = await waits[state]?.(fakes, () => fastResolver({ sentinels: fakes.addresses }));
    if (resolver === undefined) throw new Error('no resolver');
    const { signal } = new AbortController();
    const calls = Promise.allSettled([
      resolver.master(),
      resolver.master({ signal }),
      resolver.connect({ signal }),
      resolver.connect({ signal }),
    ]);
    await resolver.close();
    const rejected = { status: 'rejected', reason: closed };
    expect(await calls).toMatchObject([rejected, rejected, rejected, rejected]);
    expect(getEventListeners(signal, 'abort')).toEqual([]);
    await eventually(() =>
      expect([...fakes.nodes, ...fakes.sentinels].map(({ connections }) => connections)).toEqual([
        0, 0, 0, 0, 0,
      ]),
    );
  });

  it.each(Object.keys(idleStates))('leaks nothing while %s', async (state) => {
    await using fakes = await startFakes();
    const resolver = fastResolver({ sentinels: fakes.addresses, switchOn: 'promotion', ...fastTimeouts });
    await resolver.master(within(20_000));
    await idleStates[state]?.(fakes, resolver);
    await resolver.close();
    expect(resolver.topology.phase).toBe('closed');
    await eventually(() =>
      expect([...fakes.nodes, ...fakes.sentinels].map(({ connections }) => connections)).toEqual([
        0, 0, 0, 0, 0,
      ]),
    );
  });

  it('cancels a connection attempt, including a TLS handshake', async () => {
    await using proxy = await startProxy({ to: await deadAddress(), mode: 'blackhole' });
    const resolver = fastResolver({ sentinels: [proxy], sentinel: { tls: true }, connectTimeoutMs: 60_000 });
    await eventually(() => expect(proxy.connections).toBe(1));
    await resolver.close();
    await expect(resolver.master()).rejects.toMatchObject(closed);
  });

  it('is final', async () => {
    await using fakes = await startFakes();
    const resolver = fastResolver({ sentinels: fakes.addresses });
    const { calls: reported, events } = new Recorder(resolver);
    await resolver.master(within(20_000));
    await Promise.all([resolver.close(), resolver.close()]);
    await resolver.close();
    const follower = { hold() {}, move() {}, release() {} };
    await expect(resolver.master()).rejects.toMatchObject(closed);
    await expect(resolver.connect()).rejects.toMatchObject(closed);
    await expect(resolver.connect({ role: 'replica' })).rejects.toMatchObject(closed);
    expect(() => resolver.follow(follower)).toThrow(expect.objectContaining(closed) as Error);
    expect(() => resolver.suspect(addressOnly(fakes.master))).not.toThrow();
    expect(events.topology.at(-1)).toMatchObject({ phase: 'closed', master: addressOnly(fakes.master) });
    expect(resolver.topology).toBe(events.topology.at(-1));
    expect(reported).toEqual([]);
  });

  it('leaves sockets from connect() open', async () => {
    await using fakes = await startFakes();
    const resolver = fastResolver({ sentinels: fakes.addresses });
    const socket = await resolver.connect(within(20_000));
    await resolver.close();
    const answer = new Promise((resolve) => socket.once('data', (bytes: Buffer) => resolve(String(bytes))));
    socket.write('*1\r\n$4\r\nPING\r\n');
    expect(await answer).toBe('+PONG\r\n');
    expect(
      socket.listenerCount('data') + socket.listenerCount('close') + socket.listenerCount('end'),
    ).toBeLessThan(3);
    socket.destroy();
  });

  it('can be called from a listener during a failover', async () => {
    await using fakes = await startFakes();
    const resolver = fastResolver({ sentinels: fakes.addresses });
    resolver.on('switch', () => void resolver.close());
    await expect(resolver.master(within(20_000))).rejects.toMatchObject(closed);
  });

  it('is called by `await using`', async () => {
    await using fakes = await startFakes();
    let kept: Resolver;
    {
      await using resolver = fastResolver({ sentinels: fakes.addresses });
      await resolver.master(within(20_000));
      kept = resolver;
    }
    expect(kept.topology.phase).toBe('closed');
  });
});

interface Child {
  readonly output: string[];
  readonly ended: Promise<number | null>;
}

/** Runs a program in a child process, with `createResolver` and `options` in scope. It reports through stdout. */
function run(program: string, options: object): Child {
  const source = `
    import { createResolver } from ${JSON.stringify(core)};
    const options = ${JSON.stringify(options)};
    ${program}
  `;
  const args = ['--input-type=module', '--eval', source];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  const output: string[] = [];
  child.stdout.setEncoding('utf8').on('data', (text: string) => output.push(...text.trimEnd().split('\n')));
  const ended = new Promise<number | null>((resolve) => child.on('close', resolve));
  return { output, ended };
}

describe('a process', () => {
  it.each(['dead', 'alive'])('exits even if its resolver is never closed (sentinels %s)', async (state) => {
    await using fakes = await startFakes();
    if (state === 'dead') await Promise.all(fakes.sentinels.map((fake) => fake.close()));
    const child = run(
      `const resolver = createResolver(options);
       resolver.follow({ hold() {}, move() {}, release() {} });
       resolver.on('topology', () => {});
       ${state === 'alive' ? 'await resolver.master();' : ''}
       console.log('done');`,
      { name: 'mymaster', sentinels: fakes.addresses },
    );
    expect(await child.ended).toBe(0);
    expect(child.output).toEqual(['done']);
  });

  describe('whose host names fall back to a second address', () => {
    const lookup = `(_name, _options, done) =>
      done(null, ${JSON.stringify([loopback.replace(/\d+$/, '2'), loopback].map((address) => ({ address, family: 4 })))})`;
    const named = ({ port }: { port: number }): string => `server.test:${port}`;
    beforeEach(requireLoopbacks);

    it("stays alive only for a client's socket", async () => {
      await using fakes = await startFakes({ sentinels: 1 });
      const child = run(
        `const lookup = ${lookup};
         const mapAddress = ({ port }) => ({ host: 'server.test', port });
         const resolver = createResolver({ ...options, mapAddress, sentinel: { lookup }, node: { lookup } });
         const socket = await resolver.connect();
         setTimeout(() => console.log(socket.destroy().destroyed), 100).unref();`,
        { name: 'mymaster', sentinels: fakes.addresses.map(named) },
      );
      expect(await child.ended).toBe(0);
      expect(child.output).toEqual(['true']);
    });

    it('exits during a TLS handshake and its probe', async () => {
      await using hung = await startServer(() => {});
      const child = run(
        `createResolver({ ...options, sentinel: { lookup: ${lookup}, tls: true } });
         await new Promise((done) => setTimeout(done, 700));`,
        { name: 'mymaster', sentinels: [named(hung)], connectTimeoutMs: 200 },
      );
      expect(await child.ended).toBe(0);
    });
  });

  it('that waits for an unreachable master stays alive until its signal aborts', async () => {
    const child = run(
      `const resolver = createResolver(options);
       const began = performance.now();
       const error = await resolver.master({ signal: AbortSignal.timeout(300) }).catch((reason) => reason);
       console.log(error.code, performance.now() - began >= 299);`,
      { name: 'mymaster', sentinels: [await deadAddress()] },
    );
    expect(await child.ended).toBe(0);
    expect(child.output).toEqual(['SENTINELS_UNREACHABLE true']);
  });

  it.each(['master', 'connect'])(
    'that waits in %s() without a signal stays alive until the call resolves',
    async (call) => {
      await using fakes = await startFakes({ sentinels: 1 });
      await using gateway = await startFakeSentinel({ host: loopback, master: addressOnly(fakes.master) });
      await gateway.refuse();
      const child = run(
        `const resolver = createResolver(options);
       const found = await resolver.${call}();
       console.log('found', found.port ?? found.remotePort);
       found.destroy?.();`,
        { name: 'mymaster', sentinels: [addressOnly(gateway), await deadAddress()], backoff: { maxMs: 50 } },
      );
      // By now the process has had enough time to exit.
      await gateway.accept();
      gateway.hang();
      await eventually(() => expect(gateway.accepted).toBeGreaterThan(1), { timeoutMs: 20_000 });
      gateway.resume();
      expect(await child.ended).toBe(0);
      expect(child.output).toEqual([`found ${fakes.master.port}`]);
    },
  );

  it('can use top-level await on several resolvers', async () => {
    await using fakes = await startFakes();
    const child = run(
      `const resolvers = [createResolver(options), createResolver(options)];
       const found = await Promise.all(resolvers.map((one) => one.master()));
       console.log(found.map(({ port }) => port).join());`,
      { name: 'mymaster', sentinels: fakes.addresses },
    );
    expect(await child.ended).toBe(0);
    expect(child.output).toEqual([`${fakes.master.port},${fakes.master.port}`]);
  });
});

it('a resolver with default options leaks nothing', async () => {
  await using fakes = await startFakes();
  const resolver = createResolver({ name: 'mymaster', sentinels: fakes.addresses });
  await resolver.master(within(20_000));
  await resolver.close();
  await eventually(() => expect(fakes.sentinels.map(({ connections }) => connections)).toEqual([0, 0, 0]));
});
