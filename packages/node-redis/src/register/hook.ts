import { formatAddress } from '@switchmaster/core';
import { renameOptionsInError } from '@switchmaster/core/adapter';
import type { SentinelClass } from '../internals.ts';
import type { Library } from '../library.ts';
import { optionNames, type SentinelOptions } from '../sentinel/options.ts';
import { patchSentinel, type Sentinel } from '../sentinel/patch.ts';

/** Shared by all copies of this package, so that a class is patched only once. */
const patched: unique symbol = Symbol.for('switchmaster.adopted');

/** Patches every sentinel object that the class creates from now on. `name` is the library's name in log lines. */
export function patchClass(
  Class: SentinelClass,
  library: () => Library,
  name: string,
  log: (line: string) => void,
): void {
  if (patched in Class) return;
  const { factory } = Class;
  const patch = (sentinel: Sentinel, options: SentinelOptions): Sentinel => {
    try {
      patchSentinel(sentinel, library(), options);
      const sentinels = options.sentinelRootNodes.map(formatAddress).join(', ');
      log(`${name} follows the master '${options.name}', sentinels ${sentinels}`);
    } catch (error) {
      const { message } = renameOptionsInError(error as Error, optionNames);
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
