import { ofIoredis, type ClientOptions, type DifferentialHarness } from '@switchmaster/testing/differential';
import { Redis, type RedisOptions } from 'ioredis';
import { Redis as Redis5 } from 'ioredis5';
import { Redis as Valkey } from 'iovalkey';
import { createRedis } from '../src/index.ts';
import type { RedisClass } from '../src/internals.ts';
import { patchClass } from '../src/register/patch-class.ts';

type Library = typeof Redis;

const optionsOf = ({ database: db = 0, ...others }: ClientOptions) => ({ db, ...others });

/** A plain client of a library, and one that follows the master. */
function byCode(name: string, library: Library): DifferentialHarness {
  return {
    name,
    options: [
      'durable',
      'readReplicas',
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
            { name: deployment.name, sentinels: deployment.sentinels },
            { ...optionsOf(options), client: library },
          ),
        ),
    }),
  };
}

/** The same with the flag, for a class of its own, whose duplicates are of it as well: the library's class stays as it is. */
function byFlag(name: string, library: Library): DifferentialHarness {
  const Registered = class extends library {
    override duplicate(override?: Partial<RedisOptions>): Redis {
      return new Registered({ ...this.options, ...override } as never);
    }
  };
  patchClass(Registered as unknown as RedisClass, name, () => {});
  return {
    ...byCode(`${name} with the flag`, library),
    options: ['database', 'keyPrefix'],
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

/** All clients, by the name that `pnpm chaos twins --client` takes. */
export const harnesses: Readonly<Record<string, DifferentialHarness>> = Object.fromEntries(
  Object.entries(libraries).flatMap(([name, library]) => [
    [name, byCode(name, library)],
    [`${name}-flag`, byFlag(name, library)],
  ]),
);
