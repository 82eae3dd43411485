import type { ResolverOptions } from '@switchmaster/core';
import { startFakeNode, startFakeSentinel, type FakeNode, type FakeSentinel } from '@switchmaster/testing';
import type { Redis, RedisOptions } from 'ioredis';
import { describe, expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import type { RedisClass } from '../src/internals.ts';
import { patchClass } from '../src/register/patch-class.ts';
import { libraries } from './harness.ts';
import { tend } from './support.ts';

interface Servers {
  readonly sentinel: FakeSentinel;
  readonly master: FakeNode;
}

interface Situation {
  readonly options: RedisOptions;
  /** Before the client is made. */
  readonly begin: (servers: Servers) => unknown;
  /** Once the client has told an error. */
  readonly mend?: (servers: Servers) => unknown;
  readonly outcome: string | RegExp;
}

const late = {
  begin: ({ sentinel }: Servers) => sentinel.refuse(),
  mend: ({ sentinel }: Servers) => sentinel.accept(),
  outcome: 'OK',
};

const situations: Record<string, Situation> = {
  'the master refuses connections': {
    options: { maxRetriesPerRequest: 3, retryStrategy: () => 5 },
    begin: ({ master }) => master.close(),
    outcome: /^Reached the max retries per request limit \(which is 3\)/,
  },
  'the password is wrong': {
    options: { password: 'wrong', maxRetriesPerRequest: null, retryStrategy: () => 60_000 },
    begin: () => {},
    outcome: /^WRONGPASS/,
  },
  'the sentinels start late, and a lost connection ends the client': {
    options: { retryStrategy: () => null },
    ...late,
  },
  'the sentinels start late, and commands have no second try': {
    options: { maxRetriesPerRequest: 0 },
    ...late,
  },
};

/** The class of a client, as it is used here. */
type Class = new (options: object) => Redis;

/** The class as the flag changes it. */
function adopted(client: Class): Class {
  const flagged = class extends client {};
  patchClass(flagged as unknown as RedisClass, 'ioredis', () => {});
  return flagged;
}

const ways: Record<string, (client: Class, options: RedisOptions) => Redis> = {
  'ioredis alone': (client, options) => new client(options),
  'with the flag': (client, options) => new (adopted(client))(options),
  'createRedis()': (client, { sentinels, name, ...own }) =>
    createRedis({ sentinels, name } as ResolverOptions, { ...(own as object), client }),
};

describe.each(libraries)('%s: an attempt ends when that of a plain client does', (_, client) => {
  describe.each(Object.entries(situations))('%s', (__, { options, begin, mend, outcome }) => {
    test.each(Object.keys(ways))('%s', async (way) => {
      await using master = await startFakeNode({ password: options.password ? 'right' : undefined });
      await using sentinel = await startFakeSentinel({ master });
      await begin({ master, sentinel });
      const { host, port } = sentinel;
      const place = { sentinels: [{ host, port }], name: 'mymaster' };
      const redis = tend(ways[way]?.(client as Class, { ...place, ...options, lazyConnect: true }) as Redis);
      if (mend) redis.once('error', () => void mend({ master, sentinel }));
      const said = await redis.set('key', 'value').catch((error: unknown) => (error as Error).message);
      expect(said).toMatch(outcome);
    });
  });
});
