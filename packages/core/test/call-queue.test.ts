import { eventually } from '@switchmaster/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  createClientFactory,
  type CallFailure,
  type ClientFactory,
  type ClientFactoryOptions,
  type NodeAddress,
  type Resolver,
  type RunOptions,
} from '../src/index.ts';
import { addressOnly, at, type Fakes, assertNoLeaks, fastResolver, startFakes } from './support.ts';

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
  readonly made: readonly Client[];
}

async function createFixture(options: Partial<ClientFactoryOptions<Client>> = {}): Promise<Fixture> {
  const fakes = await startFakes();
  const resolver = fastResolver({ sentinels: fakes.addresses });
  const made: Client[] = [];
  const clients = createClientFactory<Client>(resolver, {
    create: (address) => {
      const client = { address, closed: false };
      made.push(client);
      return client;
    },
    close: (client) => (client.closed = true),
    classifyError: (error) => (error instanceof ClassifiedError ? error.kind : undefined),
    ...options,
  });
  return {
    ...{ fakes, resolver, clients, made },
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
  fakes.promote(at(fakes.sentinels, 0), fakes.replica);
}

const portOf = async ({ address }: Client): Promise<number> => address.port;

/** A call that the test settles. */
class PendingCall<T> {
  resolve!: (value: T) => void;
  reject!: (error: Error) => void;
  readonly answer: Promise<T> = new Promise((resolve, reject) => {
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
    const { clients, fakes, made } = fixture;
    await clients.run(portOf);
    await hold(fixture);
    const order: number[] = [];
    const waiting = [1, 2, 3].map((number) =>
      clients.run(async (client) => (order.push(number), portOf(client))),
    );
    promote(fixture);
    expect(await Promise.all(waiting)).toEqual([1, 2, 3].map(() => fakes.replica.port));
    expect(order).toEqual([1, 2, 3]);
    await eventually(() => expect(made.map(({ closed }) => closed)).toEqual([true, false]));
  });

  it('are limited to maxPending at a time', async () => {
    await using fixture = await createFixture({ maxPending: 2 });
    const calls = [new PendingCall<number>(), new PendingCall<number>(), new PendingCall<number>()];
    let input = 0;
    const answers = calls.map(({ answer }) => fixture.clients.run(() => (input++, answer)));
    await eventually(() => expect(input).toBe(2));
    at(calls, 0).resolve(0);
    await eventually(() => expect(input).toBe(3));
    calls.forEach(({ resolve }, i) => resolve(i));
    expect(await Promise.all(answers)).toEqual([0, 1, 2]);
  });

  it("reject with the server's error and are not retried", async () => {
    await using fixture = await createFixture();
    let input = 0;
    const wrong = new Error('WRONGTYPE');
    const call = fixture.clients.run(() => (input++, Promise.reject(wrong)), { repeat: 'lost' });
    await expect(call).rejects.toBe(wrong);
    expect(input).toBe(1);
  });

  it('fail after masterTimeoutMs with the reason', async () => {
    await using fixture = await createFixture({ masterTimeoutMs: 100 });
    await fixture.clients.get();
    await hold(fixture);
    await expect(fixture.clients.run(portOf)).rejects.toThrow('traffic is held (failover)');
  });

  it('fail with the error from creating their client', async () => {
    const create = (): never => {
      throw new ClassifiedError('lost');
    };
    await using fixture = await createFixture({ masterTimeoutMs: 300, create });
    await expect(fixture.clients.run(portOf)).rejects.toThrow(/lost|The sentinels report/i);
  });

  const cases: [trouble: CallFailure, repeat: RunOptions['repeat'], outcome: string, times: number][] = [
    ['refused', 'never', 'refused', 1],
    ['refused', undefined, 'answered', 2],
    ['lacks-replicas', undefined, 'lacks-replicas', 1],
    ['lost', undefined, 'lost', 1],
    ['lost', 'moved', 'lost', 1],
    ['lost', 'lost', 'answered', 2],
  ];
  it.each(cases)('that fail as %s, with `repeat: %s`, are %s', async (kind, repeat, outcome, times) => {
    await using fixture = await createFixture();
    let input = 0;
    const call = async (): Promise<string> => {
      if (++input === 1) throw new ClassifiedError(kind);
      return 'answered';
    };
    const answer = fixture.clients
      .run(call, { repeat })
      .catch((error: unknown) => (error as ClassifiedError).message);
    expect([await answer, input]).toEqual([outcome, times]);
  });

  it('cause no MaxListenersExceededWarning when many are refused', async () => {
    await using fixture = await createFixture();
    const warnings: string[] = [];
    const note = ({ message }: Error): number => warnings.push(message);
    process.on('warning', note);
    onTestFinished(() => void process.off('warning', note));
    let input = 0;
    const call = async (): Promise<void> => {
      if (++input <= 24) throw new ClassifiedError('refused');
    };
    await Promise.all(Array.from({ length: 24 }, () => fixture.clients.run(call)));
    expect([input, warnings]).toEqual([48, []]);
  });

  it('that are blocking continue on the new master', async () => {
    await using fixture = await createFixture();
    const { clients, fakes } = fixture;
    const old = new PendingCall<number>();
    let input = 0;
    const call = (client: Client): Promise<number> => (++input === 1 ? old.answer : portOf(client));
    const answer = clients.run(call, { repeat: 'moved', blocking: true });
    await eventually(() => expect(input).toBe(1));
    await hold(fixture);
    promote(fixture);
    await eventually(() => expect(fixture.made).toHaveLength(2));
    old.reject(new ClassifiedError('lost'));
    expect(await answer).toBe(fakes.replica.port);
  });

  it('replace an unresponsive client, which is closed after its last call', async () => {
    await using fixture = await createFixture();
    const { clients, made } = fixture;
    const slow = new PendingCall<string>();
    const slowAnswer = clients.run(() => slow.answer);
    await expect(clients.run(() => Promise.reject(new ClassifiedError('lost')))).rejects.toThrow('lost');
    expect(await clients.run(portOf)).toBe(fixture.fakes.master.port);
    expect(made.map(({ closed }) => closed)).toEqual([false, false]);
    slow.resolve('late');
    expect(await slowAnswer).toBe('late');
    await eventually(() => expect(made.map(({ closed }) => closed)).toEqual([true, false]));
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
