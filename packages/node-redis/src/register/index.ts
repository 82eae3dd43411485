/*
 * The preload hook: with `node --require @switchmaster/node-redis/register` or `--import`, the objects that node-redis'
 * `createSentinel()` returns follow the master, without changes to the application.
 */
import { readFileSync } from 'node:fs';
import * as switchmasterNodeModule from 'node:module';
import { join } from 'node:path';
import { Hook } from 'require-in-the-middle';
import { SwitchmasterError } from '@switchmaster/core';
import { checkNodeVersion, logRestrictions, preloadSettings } from '@switchmaster/core/internal';
import { isSentinelClass, sentinelFile } from '../internals.ts';
import type { Library } from '../library.ts';
import { patchClass } from './hook.ts';

const { isEnabled, log, patchUnseen } = preloadSettings();
// A bundle may lack `import.meta.url`, and its banner may declare any ordinary name for `node:module`.
const load = switchmasterNodeModule.createRequire(process.execPath);

/**
 * Applies the preload hook to a bundled copy of node-redis 6, which the hook cannot see being loaded.
 *
 * @throws SwitchmasterError `INVALID_OPTION` if `redis` is another module.
 *
 * @example
 * import * as redis from 'redis';
 * import { register } from '@switchmaster/node-redis/register';
 * register(redis);
 */
export function register(redis: object): void {
  const { RedisSentinel } = redis as { readonly RedisSentinel?: unknown };
  if (!isSentinelClass(RedisSentinel)) {
    throw new SwitchmasterError(
      'INVALID_OPTION',
      "register() expects the module `redis`, version 6. Pass the result of `import * as redis from 'redis'`.",
    );
  }
  if (isEnabled) patchClass(RedisSentinel, () => redis as Library, 'node-redis', log);
}

if (isEnabled) {
  checkNodeVersion('@switchmaster/node-redis');
  patchUnseen(['redis', '@redis/client'], patchLoaded);
  logRestrictions(log);
  // oxlint-disable-next-line no-new
  new Hook(['@redis/client'], { internals: true }, (exports, file, folder) => {
    if (folder) onLoad(exports, file, folder);
    return exports;
  });
}

function patchLoaded(): boolean {
  const patched = Object.entries(load.cache).filter(([file, module]) => {
    const folder = /^.*[\\/]node_modules[\\/]@redis[\\/]client(?=[\\/])/.exec(file)?.[0];
    return folder && onLoad(module?.exports, file, folder);
  });
  return patched.length > 0;
}

function onLoad(exports: unknown, file: string, folder: string): boolean {
  if (!sentinelFile.test(file)) return false;
  const { version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { version: string };
  const name = `node-redis ${version}`;
  const { default: Class } = { ...(exports as { readonly default?: unknown }) };
  if (isSentinelClass(Class)) return patchClass(Class, () => load(folder) as Library, name, log);
  log(`${name} is not supported and keeps its own Sentinel support. Update @switchmaster/node-redis.`);
  return false;
}
