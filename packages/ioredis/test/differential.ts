import type { ResolverOptions } from '@switchmaster/core';
import { ofIoredis, type ClientOptions, type DifferentialHarness } from '@switchmaster/testing/differential';
import { Redis, type RedisOptions } from 'ioredis';
import { Redis as Redis5 } from 'ioredis5';
import { Redis as Valkey } from 'iovalkey';
import { createRedis } from '../src/index.ts';
import type { RedisClass } from '../src/internals.ts';
import { patchClass } from '../src/register/patch-class.ts';

type Library = typeof Redis;

const optionsOf = ({ database: db = 0, repeat, ...others }: ClientOptions) => ({
  db,
  autoResendUnfulfilledCommands: repeat === true,
  ...others,
});

/** Compares a plain client with one from `createRedis()`. */
function withCreateRedis(
  name: string,
  library: Library,
  switchOn?: ResolverOptions['switchOn'],
): DifferentialHarness {
  return {
    name,
    options: [
      'durable',
      'readReplicas',
      'repeat',
      'database',
      'keyPrefix',
      ...(library === Redis ? ['protocol' as const] : []),
    ],
    plain: ({ master }) => ({
      connect: (options) => ofIoredis(new library({ ...master, ...optionsOf(options) })),
    }),
    subject: (deployment) => ({
      connect: (options) =>
        ofIoredis(
          createRedis(
            { name: deployment.name, sentinels: deployment.sentinels, switchOn },
            { ...optionsOf(options), client: library },
          ),
        ),
    }),
  };
}

/**
 * Compares a plain client with a patched one. The patch applies to a subclass and its duplicates, so the library's own
 * class is unchanged.
 */
function withPreloadHook(name: string, library: Library): DifferentialHarness {
  const Registered = class extends library {
    override duplicate(override?: Partial<RedisOptions>): Redis {
      return new Registered({ ...this.options, ...override } as never);
    }
  };
  patchClass(Registered as unknown as RedisClass, name, () => {});
  return {
    ...withCreateRedis(`${name} with the preload hook`, library),
    options: ['repeat', 'database', 'keyPrefix'],
    subject: (deployment) => ({
      connect: (options) =>
        ofIoredis(
          new Registered({
            ...optionsOf(options),
            name: deployment.name,
            sentinels: [...deployment.sentinels],
          }),
        ),
    }),
  };
}

const libraries = {
  ioredis6: Redis,
  ioredis5: Redis5 as unknown as Library,
  iovalkey: Valkey as unknown as Library,
};

export const withEarlyMove: DifferentialHarness = withCreateRedis(
  "ioredis6 with switchOn: 'promotion'",
  Redis,
  'promotion',
);

export const harnesses: Readonly<Record<string, DifferentialHarness>> = {
  ...Object.fromEntries(
    Object.entries(libraries).flatMap(([name, library]) => [
      [name, withCreateRedis(name, library)],
      [`${name}-flag`, withPreloadHook(name, library)],
    ]),
  ),
  'ioredis6-promotion': withEarlyMove,
};
