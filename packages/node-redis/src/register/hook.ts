import { formatAddress } from '@switchmaster/core';
import { debug, needsHook, parseLocation, renameOptionsInError } from '@switchmaster/core/internal';
import type { SentinelClass } from '../internals.ts';
import type { Library } from '../library.ts';
import { checkSentinelOptions } from '../sentinel/wanted.ts';
import { optionNames, type SentinelOptions } from '../sentinel/options.ts';
import { patchSentinel, type Sentinel } from '../sentinel/patch.ts';
import { checkKeyPrefix } from '../wanted.ts';

/** Shared by all copies of this package, so that a class is patched only once. */
const patched: unique symbol = Symbol.for('switchmaster.patched');

/** Patches every later sentinel object of the class. `name` is for log lines. */
export function patchClass(
  Class: SentinelClass,
  library: () => Library,
  name: string,
  log: (line: string) => void,
): void {
  if (patched in Class) return;
  debug?.(`hook: leave all clients of ${name} alone, except those of createSentinel()`);
  const { factory } = Class;
  const patch = (sentinel: Sentinel, options: SentinelOptions): Sentinel => {
    checkSentinelOptions(options, true);
    checkKeyPrefix(sentinel, options);
    try {
      patchSentinel(sentinel, library(), options);
      const { addresses } = parseLocation(options.sentinelRootNodes, 'sentinels', 'sentinel');
      const sentinels = addresses.map(formatAddress).join(', ');
      debug?.(`hook: adopt a client of ${name} for the master '${options.name}'`);
      log(`${name} follows the master '${options.name}', sentinels ${sentinels}`);
    } catch (error) {
      const renamed = renameOptionsInError(error as Error, optionNames);
      if (needsHook(options) || needsHook(options.nodeClientOptions)) throw renamed;
      const { message } = renamed;
      debug?.(`hook: leave a client of ${name} alone: ${message}`);
      log(`${name} keeps its own Sentinel support for '${options.name}': ${message}`);
    }
    return sentinel;
  };
  Object.assign(Class, {
    [patched]: true,
    factory(config: object) {
      const create = factory(config);
      return (options: SentinelOptions) => patch(create(options as never) as Sentinel, options);
    },
  });
}
