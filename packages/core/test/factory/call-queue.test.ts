import { AsyncLocalStorage } from 'node:async_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { fillHoldLimit } from '@switchmaster/test-support/hold-limit';
import { eventually } from '@switchmaster/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  createClientFactory,
  type CallFailure,
  type ClientFactory,
  type ClientFactoryOptions,
  type NodeAddress,
  type Resolver,
  type RunOptions,
} from '../../src/index.ts';
import { isPromotionExpected } from '../../src/event-loop/event-loop-lag.ts';
import { reserve } from '../../src/hold-limit.ts';
import { addressOnly, at, type Fakes, assertNoLeaks, fastResolver, startFakes } from '../support/index.ts';

assertNoLeaks();

interface Client {
  readonly address: NodeAddress;
  closed: boolean;
}

/** An error with a failure classification. */
class ClassifiedError extends Error {
  readonly kind: CallFailure;

  constructor(kind: CallFailure) {
    super(kind);
    this.kind = kind;
  }
}

interface Fixture extends AsyncDisposable {
  readonly fakes: Fakes;
  readonly resolver: Resolver;
  readonly clients: ClientFactory<Client>;
  readonly created: readonly Client[];
}

async function createFixture(options: Partial<ClientFactoryOptions<Client>> = {}): Promise<Fixture> {
  const fakes = await startFakes();
  const resolver = fastResolver({ sentinels: fakes.addresses });
  const created: Client[] = [];
  const clients = createClientFactory<Client>(resolver, {
    create: (address) => {
      const client = { address, closed: false };
      created.push(client);
      return client;
    },
    close: (client) => (client.closed = true),
    classifyError: (error) => (error instanceof ClassifiedError ? error.kind : undefined),
    ...options,
  });
  return {
    ...{ fakes, resolver, clients, created },
    async [Symbol.asyncDispose]() {
      await clients.close();
      await resolver.close();
      await fakes[Symbol.asyncDispose]();
    },
  };
}

async function hold({ fakes, resolver }: Fixture): Promise<void> {
  fakes.select(at(fakes.sentinels, 0), fakes.replica);
  await eventually(() => expect(resolver.topology.phase).toBe('holding'));
}

function promote({ fakes }: Fixture): void {
  fakes.complete(at(fakes.sentinels, 0), fakes.replica);
}

const timeOut = (): Promise<never> =>
  Promise.reject(Object.assign(new ClassifiedError('lost'), { message: 'Command timed out' }));

const portOf = async ({ address }: Client): Promise<number> => address.port;

const codeOf = (error: unknown): unknown => (error as NodeJS.ErrnoException).code;

const never = (): Promise<never> => new Promise(() => {});

/** A call that the test settles. */
class PendingCall<T> {
  resolve!: (value: T) => void;
  reject!: (error: Error) => void;
  readonly result: Promise<T> = new Promise((resolve, reject) => {
    this.resolve = resolve;
    this.reject = reject;
  });
}

describe('calls through a client factory', () => {
  it('reach the master in order', async () => {
    await using fixture = await createFixture();
    const order: number[] = [];
    const calls = [1, 2, 3].map((number) => fixture.clients.run(async () => order.push(number)));
    await Promise.all(calls);
    expect(await fixture.clients.run(portOf)).toBe(fixture.fakes.master.port);
    expect(order).toEqual([1, 2, 3]);
  });

  it('wait during a hold, then go to the new master', async () => {
    await using fixture = await createFixture();
    const { clients, fakes, created } = fixture;
    await clients.run(portOf);
    await hold(fixture);
    const order: number[] = [];
    const waiting = [1, 2, 3].map((number) =>
      clients.run(async (client) => {
        order.push(number);
        return portOf(client);
      }),
    );
    promote(fixture);
    expect(await Promise.all(waiting)).toEqual([1, 2, 3].map(() => fakes.replica.port));
    expect(order).toEqual([1, 2, 3]);
    await eventually(() => expect(created.map(({ closed }) => closed)).toEqual([true, false]));
  });

  it('are limited to maxPending at a time', async () => {
    await using fixture = await createFixture({ maxPending: 2 });
    const calls = [new PendingCall<number>(), new PendingCall<number>(), new PendingCall<number>()];
    let attempts = 0;
    const results = calls.map(({ result }) =>
      fixture.clients.run(() => {
        attempts++;
        return result;
      }),
    );
    await eventually(() => expect(attempts).toBe(2));
    at(calls, 0).resolve(0);
    await eventually(() => expect(attempts).toBe(3));
    calls.forEach(({ resolve }, i) => resolve(i));
    expect(await Promise.all(results)).toEqual([0, 1, 2]);
  });

  it("reject with the server's error and are not retried", async () => {
    await using fixture = await createFixture();
    let attempts = 0;
    const wrong = new Error('WRONGTYPE');
    const call = fixture.clients.run(
      () => {
        attempts++;
        return Promise.reject(wrong);
      },
      { repeat: 'lost' },
    );
    await expect(call).rejects.toBe(wrong);
    expect(attempts).toBe(1);
  });

  it('fail after masterTimeoutMs with the reason', async () => {
    await using fixture = await createFixture({ masterTimeoutMs: 100 });
    await fixture.clients.get();
    await hold(fixture);
    await expect(fixture.clients.run(portOf)).rejects.toThrow(
      'traffic is held because a failover is in progress',
    );
  });

  it('fail with the error from creating their client', async () => {
    const create = (): never => {
      throw new ClassifiedError('lost');
    };
    await using fixture = await createFixture({ masterTimeoutMs: 300, create });
    await fixture.resolver.master();
    await expect(fixture.clients.run(portOf)).rejects.toThrow(/lost|The sentinels report/i);
  });

  const cases: [failure: CallFailure, repeat: RunOptions['repeat'], outcome: string, times: number][] = [
    ['refused', 'never', 'refused', 1],
    ['refused', undefined, 'resolved', 2],
    ['lacks-replicas', undefined, 'lacks-replicas', 1],
    ['lost', undefined, 'lost', 1],
    ['lost', 'moved', 'lost', 1],
    ['lost', 'lost', 'resolved', 2],
  ];
  it.each(cases)('that fail as %s, with `repeat: %s`, end as %s', async (kind, repeat, outcome, times) => {
    await using fixture = await createFixture();
    let attempts = 0;
    const call = async (): Promise<string> => {
      if (++attempts === 1) throw new ClassifiedError(kind);
      return 'resolved';
    };
    const result = fixture.clients
      .run(call, { repeat })
      .catch((error: unknown) => (error as ClassifiedError).message);
    expect([await result, attempts]).toEqual([outcome, times]);
  });

  it('cause no MaxListenersExceededWarning when many are refused', async () => {
    await using fixture = await createFixture();
    const warnings: string[] = [];
    const record = ({ name, message }: Error): void => {
      if (name === 'MaxListenersExceededWarning') warnings.push(message);
    };
    process.on('warning', record);
    onTestFinished(() => void process.off('warning', record));
    let attempts = 0;
    const call = async (): Promise<void> => {
      if (++attempts <= 24) throw new ClassifiedError('refused');
    };
    await Promise.all(Array.from({ length: 24 }, () => fixture.clients.run(call)));
    expect([attempts, warnings]).toEqual([48, []]);
  });

  it('that are blocking continue on the new master', async () => {
    await using fixture = await createFixture();
    const { clients, fakes } = fixture;
    const old = new PendingCall<number>();
    let attempts = 0;
    const call = (client: Client): Promise<number> => (++attempts === 1 ? old.result : portOf(client));
    const result = clients.run(call, { repeat: 'moved', blocking: true });
    await eventually(() => expect(attempts).toBe(1));
    await hold(fixture);
    promote(fixture);
    await eventually(() => expect(fixture.created).toHaveLength(2));
    old.reject(new ClassifiedError('lost'));
    expect(await result).toBe(fakes.replica.port);
  });

  it('do not overtake a call that timed out: its client is closed first, after its last call', async () => {
    await using fixture = await createFixture();
    const { clients, created } = fixture;
    const blocked = new PendingCall<string>();
    const blockedResult = clients.run(() => blocked.result, { blocking: true });
    await expect(clients.run(timeOut)).rejects.toThrow('timed out');
    const next = clients.run(async (client) => [created.indexOf(client), at(created, 0).closed]);
    expect(await clients.get()).toBe(at(created, 1));
    expect(created.map(({ closed }) => closed)).toEqual([false, false]);
    blocked.resolve('late');
    expect(await blockedResult).toBe('late');
    expect(await next).toEqual([1, true]);
  });

  it('wait no longer than masterTimeoutMs for the calls of an unresponsive client', async () => {
    await using fixture = await createFixture({ masterTimeoutMs: 1000 });
    const { clients, created } = fixture;
    await clients.get();
    const blocked = clients.run(() => new PendingCall().result, { blocking: true }).catch(codeOf);
    await expect(clients.run(timeOut)).rejects.toThrow('timed out');
    expect(await clients.run(async () => created.map(({ closed }) => closed))).toEqual([true, false]);
    expect(await blocked).toBe('IN_DOUBT');
  });

  it('do not overtake a call in flight after renew(), unless it is blocking', async () => {
    await using fixture = await createFixture();
    const { clients, created } = fixture;
    await clients.run(portOf);
    const [write, pop] = [new PendingCall<number>(), new PendingCall<number>()];
    const order: string[] = [];
    void clients.run(
      () => {
        order.push('pop');
        return pop.result;
      },
      { blocking: true },
    );
    void clients.run(() => {
      order.push('write');
      return write.result;
    });
    await eventually(() => expect(order).toHaveLength(2));
    clients.renew();
    const next = clients.run(async () => order.push('next'));
    await clients.get();
    await new Promise(setImmediate);
    order.push('reply');
    write.resolve(1);
    await next;
    expect([order, at(created, 0).closed]).toEqual([['pop', 'write', 'reply', 'next'], false]);
    pop.resolve(1);
    await eventually(() => expect(at(created, 0).closed).toBe(true));
  });

  it('are retried before later calls', async () => {
    await using fixture = await createFixture();
    const order: string[] = [];
    const refuseOnce = async (): Promise<void> => {
      if (order.push('first') === 1) throw new ClassifiedError('refused');
    };
    const first = fixture.clients.run(refuseOnce);
    await eventually(() => expect(order).not.toEqual([]), { intervalMs: 1 });
    await Promise.all([first, fixture.clients.run(async () => order.push('second'))]);
    expect(order).toEqual(['first', 'first', 'second']);
  });

  it.each([
    ['times out', timeOut, 1],
    ['always loses its connection', () => Promise.reject(new ClassifiedError('lost')), 3],
  ])("are not run 17 times on a healthy master if one %s, with repeat: 'lost'", async (_, fail, expected) => {
    await using fixture = await createFixture();
    let attempts = 0;
    const call = fixture.clients.run(
      () => {
        attempts++;
        return fail();
      },
      { repeat: 'lost' },
    );
    await expect(call).rejects.toBeInstanceOf(ClassifiedError);
    expect(attempts).toBe(expected);
  });

  it("that time out on a dead master are retried on the next one, with repeat: 'lost'", async () => {
    await using fixture = await createFixture();
    const { clients, fakes } = fixture;
    const call = async (client: Client): Promise<number> => {
      if (client.address.port === fakes.replica.port) return await portOf(client);
      await fakes.master.close();
      return await timeOut();
    };
    const result = clients.run(call, { repeat: 'lost' });
    await eventually(() => expect(fixture.created).toHaveLength(2));
    fakes.announce(fakes.replica);
    fakes.replica.promote();
    expect(await result).toBe(fakes.replica.port);
  });

  it('that throw synchronously are rejected, and do not block the queue', async () => {
    await using fixture = await createFixture({ maxPending: 1 });
    const failing = fixture.clients.run(() => {
      throw new Error('boom');
    });
    const next = fixture.clients.run(portOf);
    await expect(failing).rejects.toThrow('boom');
    expect(await next).toBe(fixture.fakes.master.port);
  });

  it('keep their AsyncLocalStorage context when queued and when retried', async () => {
    await using fixture = await createFixture();
    const storage = new AsyncLocalStorage<string>();
    await fixture.clients.run(portOf);
    await hold(fixture);
    const storesOfAttempts = async (): Promise<unknown[]> => {
      const seen: unknown[] = [];
      await fixture.clients.run(async () => {
        if (seen.push(storage.getStore()) === 1) throw new ClassifiedError('refused');
      });
      return seen;
    };
    const calls = ['a', 'b'].map((store) => storage.run(store, storesOfAttempts));
    promote(fixture);
    expect(await Promise.all(calls)).toEqual([
      ['a', 'a'],
      ['b', 'b'],
    ]);
  });

  it("reject with the factory's close reason, and immediately after that", async () => {
    await using fixture = await createFixture();
    await fixture.clients.run(portOf);
    await hold(fixture);
    const waiting = fixture.clients.run(portOf);
    const reason = new Error('closed by the user');
    await Promise.all([fixture.clients.close(reason), expect(waiting).rejects.toBe(reason)]);
    await expect(fixture.clients.run(portOf)).rejects.toMatchObject({ code: 'CLOSED' });
  });
});

describe('the result of a call', () => {
  /** Starts a call on the old master, and returns once the promotion of another one is overdue. */
  async function startLateCall(fixture: Fixture, options: RunOptions = {}) {
    const { clients, fakes } = fixture;
    const late = new PendingCall<number>();
    let isSent = false;
    const call = (client: Client): Promise<number> => {
      if (isSent) return portOf(client);
      isSent = true;
      return late.result;
    };
    const outcome = clients.run(call, options).catch((error: unknown) => error);
    await eventually(() => expect(isSent).toBe(true));
    await hold(fixture);
    const dueAt = performance.now() + 150;
    await eventually(() => performance.now() > dueAt);
    const reply = (): void => {
      // The write advances the offset. Otherwise the replica's equal offset would confirm it.
      fakes.master.offset++;
      late.resolve(fakes.master.port);
    };
    return { outcome, reply };
  }

  it.each([
    ['before', undefined],
    ['after', undefined],
    ['before', 'never'],
    ['before', 'moved'],
    ['after', 'lost'],
  ] as const)('is not returned if it arrives too late, %s the move (repeat: %s)', async (when, repeat) => {
    await using fixture = await createFixture();
    const { outcome, reply } = await startLateCall(fixture, { repeat });
    if (when === 'before') reply();
    promote(fixture);
    await eventually(() => expect(fixture.created).toHaveLength(2));
    reply();
    const inDoubt: unknown = expect.objectContaining({ code: 'IN_DOUBT' });
    const isRetried = repeat === 'moved' || repeat === 'lost';
    expect(await outcome).toEqual(isRetried ? fixture.fakes.replica.port : inDoubt);
  });

  it('is returned if the failover is aborted', async () => {
    await using fixture = await createFixture();
    const { fakes } = fixture;
    const { outcome, reply } = await startLateCall(fixture);
    reply();
    fakes.abort(at(fakes.sentinels, 0));
    expect(await outcome).toBe(fakes.master.port);
  });

  it('is not returned if the events of a failover are still unread after an event-loop stall', async () => {
    await using fixture = await createFixture();
    const { clients, fakes } = fixture;
    await clients.run(portOf);
    const call = async (): Promise<string> => {
      fakes.select(at(fakes.sentinels, 0), fakes.replica);
      promote(fixture);
      fakes.master.offset++;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120);
      return 'OK';
    };
    await expect(clients.run(call)).rejects.toMatchObject({ code: 'IN_DOUBT' });
  });

  it('is in doubt if the new master never becomes usable, and does not keep close() waiting', async () => {
    await using fixture = await createFixture({ masterTimeoutMs: 500 });
    const { clients, fakes, resolver } = fixture;
    await clients.get();
    const late = new PendingCall<string>();
    const outcome = clients.run(() => late.result, { repeat: 'moved' }).catch(codeOf);
    await fakes.replica.close();
    fakes.announce(fakes.replica);
    await eventually(() => expect(resolver.diagnose()?.message).toContain('ECONNREFUSED'));
    fakes.master.offset++;
    late.resolve('OK');
    await new Promise(setImmediate);
    await clients.close();
    expect(await outcome).toBe('IN_DOUBT');
  });

  it('is returned if it arrives while the factory closes, before the resolver is closed', async () => {
    const pending = new PendingCall<string>();
    await using fixture = await createFixture({ close: () => pending.resolve('OK') });
    let isSent = false;
    const result = fixture.clients.run(() => {
      isSent = true;
      return pending.result;
    });
    await eventually(() => expect(isSent).toBe(true));
    await fixture.clients.close();
    await fixture.resolver.close();
    expect(await result).toBe('OK');
  });

  it.each([0, Infinity])('is awaited by close() with a masterTimeoutMs of %d', async (masterTimeoutMs) => {
    const pending = new PendingCall<string>();
    const close = (): Promise<void> => sleep(100, 'OK').then(pending.resolve);
    await using fixture = await createFixture({ close, masterTimeoutMs });
    await fixture.clients.get();
    let result: string | undefined;
    const call = vi.fn<() => Promise<string>>(async () => (result = await pending.result));
    const outcome = fixture.clients.run(call);
    await eventually(() => expect(call).toHaveBeenCalled());
    await fixture.clients.close();
    expect([result, await outcome]).toEqual(['OK', 'OK']);
  });
});

describe('a call that its library leaves pending', () => {
  /** Starts a call whose first attempt only the test settles. */
  async function startCall({ clients }: Fixture, options: RunOptions = {}) {
    const first = new PendingCall<number>();
    const ports: number[] = [];
    const call = (client: Client): Promise<number> =>
      ports.push(client.address.port) === 1 ? first.result : portOf(client);
    const outcome = clients.run(call, options).catch(codeOf);
    await eventually(() => expect(ports).toHaveLength(1));
    return { first, ports, outcome };
  }

  it.each([
    ['returns', undefined, () => {}],
    ['never settles', undefined, never],
    ['never settles', 'moved', never],
    ['rejects', 'lost', timeOut],
  ] as const)('is decided after a move if `close` %s (repeat: %s)', async (_, repeat, closeOld) => {
    const close = (client: Client): unknown => client === fixture.created[0] && closeOld();
    await using fixture: Fixture = await createFixture({ close, masterTimeoutMs: 3000 });
    const { master, replica } = fixture.fakes;
    const { first, ports, outcome } = await startCall(fixture, { repeat });
    await hold(fixture);
    promote(fixture);
    // Without an announcement, traffic would be held again after 1.5 s.
    fixture.fakes.announce(replica);
    expect(await outcome).toBe(repeat ? replica.port : 'IN_DOUBT');
    // Too late to cause another attempt.
    first.reject(new ClassifiedError('refused'));
    await new Promise(setImmediate);
    await fixture.clients.run(portOf);
    expect(ports).toEqual(repeat ? [master.port, replica.port] : [master.port]);
  });

  it('does not wait for `close` after a move', async () => {
    const closed = new PendingCall<void>();
    await using fixture = await createFixture({ close: () => closed.result, masterTimeoutMs: 600_000 });
    const { outcome } = await startCall(fixture);
    await hold(fixture);
    promote(fixture);
    expect(await outcome).toBe('IN_DOUBT');
    closed.resolve();
  });

  it('is not in doubt if the old master refuses it after `close` has returned', async () => {
    await using fixture = await createFixture();
    const { first, outcome } = await startCall(fixture);
    await hold(fixture);
    promote(fixture);
    await fixture.clients.run(portOf);
    first.reject(new ClassifiedError('refused'));
    expect(await outcome).toBe(fixture.fakes.replica.port);
  });

  it.each([
    ['returns', () => {}],
    ['never settles', never],
  ])('is in doubt if the factory closes without a master, and `close` %s', async (_, close) => {
    await using fixture = await createFixture({ close, masterTimeoutMs: 300 });
    await fixture.clients.get();
    const { outcome } = await startCall(fixture, { repeat: 'lost' });
    await fixture.fakes.master.close();
    await eventually(() => !fixture.resolver.topology.verified);
    await fixture.clients.close();
    await fixture.resolver.close();
    expect(await outcome).toBe('IN_DOUBT');
  });

  it.each([
    ['lost', ({ fakes }: Fixture) => fakes.master.close()],
    ['no longer monitored', ({ resolver }: Fixture) => resolver.close()],
    ['replaced', (fixture: Fixture) => hold(fixture).then(() => promote(fixture))],
  ])('is in doubt if its master is %s after the factory has closed', async (_, fail) => {
    await using fixture = await createFixture();
    const { outcome } = await startCall(fixture);
    await fixture.clients.close();
    await fail(fixture);
    expect(await outcome).toBe('IN_DOUBT');
  });

  it('is in doubt once the resolver has closed too, and no longer delays close()', async () => {
    await using fixture = await createFixture({ close: never, masterTimeoutMs: 300 });
    await fixture.clients.get();
    const { outcome } = await startCall(fixture, { blocking: true });
    await Promise.all([fixture.clients.close(), fixture.resolver.close()]);
    expect(await outcome).toBe('IN_DOUBT');
  });

  it('gets the reply of a healthy master after close(), even if another client suspects that master', async () => {
    await using fixture = await createFixture();
    const { first, outcome } = await startCall(fixture, { blocking: true });
    await fixture.clients.close();
    fixture.resolver.suspect(addressOnly(fixture.fakes.master), new Error('reset'));
    // Longer than a call on a lost master may stay in flight.
    await sleep(1200);
    first.resolve(1);
    expect(await outcome).toBe(1);
  });

  it('is awaited by a graceful close on a healthy master, so that the resolver can be closed next', async () => {
    await using fixture: Fixture = await createFixture({
      close: (): unknown => first.result,
      masterTimeoutMs: 300,
    });
    await fixture.clients.get();
    const { first, outcome } = await startCall(fixture, { blocking: true });
    const closed = fixture.clients.close().then(() => fixture.resolver.close());
    // Longer than `close` is awaited without a call.
    await sleep(3200);
    first.resolve(1);
    await closed;
    expect(await outcome).toBe(1);
  });

  it("is not resent to the same master with `repeat: 'moved'` if its client stops replying", async () => {
    await using fixture = await createFixture({ masterTimeoutMs: 1000 });
    await fixture.clients.get();
    const { outcome, ports } = await startCall(fixture, { repeat: 'moved' });
    await expect(fixture.clients.run(timeOut)).rejects.toThrow('timed out');
    expect([await outcome, ports]).toEqual(['IN_DOUBT', [fixture.fakes.master.port]]);
  });
});

it('a client that could not be created at the move is retried without a call', async () => {
  const tried: NodeAddress[] = [];
  await using fixture = await createFixture({
    create: (address) => {
      tried.push(address);
      if (tried.length === 2) throw new ClassifiedError('lost');
      return { address, closed: false };
    },
  });
  const { clients, fakes } = fixture;
  await clients.run(portOf);
  await hold(fixture);
  promote(fixture);
  const to = addressOnly(fakes.replica);
  await eventually(() => expect(tried).toEqual([addressOnly(fakes.master), to, to]));
});

it('without a failover, queued calls are sent in one iteration, although they stall the event loop', async () => {
  await eventually(() => expect(isPromotionExpected()).toBe(false));
  await using fixture = await createFixture();
  let iterations = 0;
  const counter = setInterval(() => iterations++, 1);
  onTestFinished(() => clearInterval(counter));
  const slowCall = async (): Promise<number> => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 40);
    return iterations;
  };
  // There is no client yet, so all calls are queued.
  const sentIn = await Promise.all(Array.from({ length: 10 }, () => fixture.clients.run(slowCall)));
  expect(new Set(sentIn).size).toBe(1);
});

it('`create` may add defaults to its address', async () => {
  await using fixture = await createFixture({
    create: (address) => ({ address: Object.assign(address, { connectTimeout: 5000 }), closed: false }),
  });
  expect(await fixture.clients.run(async ({ address }) => address)).toMatchObject({ connectTimeout: 5000 });
});

describe('the limit of a hold', () => {
  it.each<[string, (fixture: Fixture) => unknown, unknown]>([
    ['is sent', promote, 'sent'],
    ['is rejected', ({ clients }) => clients.close(), 'CLOSED'],
  ])('refuses calls at once, until the queued one %s', async (_, end, outcome) => {
    await using fixture = await createFixture();
    const run = (): Promise<unknown> =>
      fixture.clients
        .run(() => Promise.resolve('sent'))
        .catch((error: unknown) => Reflect.get(error as Error, 'code') as unknown);
    onTestFinished(fillHoldLimit(reserve));
    expect(await Promise.all([run(), run()])).toEqual(['sent', 'sent']);
    await hold(fixture);
    const queued = run();
    expect(await run()).toBe('HOLD_LIMIT');
    await end(fixture);
    expect(await queued).toBe(outcome);
    const next = reserve([]);
    next?.release();
    expect(next).toBeDefined();
  });
});
