import * as redis from 'redis';
import { isExecuteReplaced, newSentinelLike } from '../src/internals.ts';
import type { Library } from '../src/library.ts';
import { createFailoverSentinel } from '../src/sentinel/create-sentinel.ts';
import { patchSentinel } from '../src/sentinel/patch.ts';

type Put = (key: string, value: string) => Promise<unknown>;

/** Both versions are typed as version 6, with the module and the script of {@link extensions}. */
export type Sentinel = redis.RedisSentinelType & { put: Put; mine: { put: Put } };

export type Create = (options: object) => Sentinel;

/** The three ways in which an application gets a sentinel object. */
export function creators(library: Library): Record<'plain' | 'import' | 'preload hook', Create> {
  const plain = (options: object): Sentinel => {
    const created = library.createSentinel(options as never) as Sentinel;
    // An earlier test file in this worker may have loaded the preload hook.
    return isExecuteReplaced(created) ? newSentinelLike(created, options) : created;
  };
  return {
    plain,
    import: (options) => createFailoverSentinel(library, options as never) as Sentinel,
    // What the hook does to each object. It would change the class for all other tests.
    'preload hook': (options) => patchSentinel(plain(options), library, options as never) as Sentinel,
  };
}

function parseKeyAndValue(parser: redis.CommandParser, key: string, value: string): void {
  parser.pushKey(key);
  parser.push(value);
}

/** A module command and a script, both of which set a key. */
export const extensions: object = {
  modules: {
    mine: {
      put: {
        parseCommand(parser: redis.CommandParser, key: string, value: string) {
          parser.push('SET');
          parseKeyAndValue(parser, key, value);
        },
      },
    },
  },
  scripts: {
    put: redis.defineScript({
      NUMBER_OF_KEYS: 1,
      SCRIPT: "return redis.call('SET', KEYS[1], ARGV[1])",
      parseCommand: parseKeyAndValue,
      transformReply: (reply: unknown) => reply,
    }),
  },
};
