import { SwitchmasterError } from '@switchmaster/core';

/** The error for code that needs a real connection in a test that has only mocks. */
export function needsRealRedis(what: string): SwitchmasterError {
  return new SwitchmasterError(
    'INVALID_OPTION',
    `${what}. BullMQ, sentinelTransport() and other code that opens its own connections cannot run on a mock. ` +
      'Use replaceRedis(builder, { master }) with a Redis server for tests, or override the providers that use them: for BullMQ, each getQueueToken() and each processor.',
  );
}

function refuse(): never {
  throw needsRealRedis('A mock Redis client was used to open a connection');
}

/**
 * Libraries that accept either a client or connection options mistake an incomplete mock for options, and connect to
 * localhost:6379. These members make them throw instead.
 */
const traps: PropertyDescriptorMap = {
  // BullMQ recognizes a client by reading these three, in this order.
  connect: { value: refuse, writable: true },
  disconnect: { value: () => {}, writable: true },
  duplicate: {
    get: refuse,
    set(this: object, value: unknown) {
      Object.defineProperty(this, 'duplicate', {
        value,
        writable: true,
        enumerable: true,
        configurable: true,
      });
    },
  },
  // `new Redis(mock)` copies enumerable options, including inherited ones, and instantiates `Connector`.
  Connector: { value: refuse, writable: true, enumerable: true },
};

/** Adds the traps that `mock` does not implement to its prototype chain, so its identity and own properties stay the same. */
export function guardMock(mock: object): object {
  // A proxy-based mock returns a value for names that `in` does not report.
  const isMissing = (name: string): boolean => !(name in mock) && Reflect.get(mock, name) === undefined;
  const missing = Object.fromEntries(Object.entries(traps).filter(([name]) => isMissing(name)));
  if (Object.keys(missing).length === 0) return mock;
  if (!Object.isExtensible(mock)) return Object.create(mock, missing) as object;
  const prototype = Object.create(Object.getPrototypeOf(mock) as object | null, missing) as object;
  return Object.setPrototypeOf(mock, prototype) as object;
}
