import { spawnSync } from 'node:child_process';
import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const names = ['redis-server', 'valkey-server'];

const installHint = `No redis-server or valkey-server was found.
  Debian, Ubuntu:  sudo apt-get install redis-server   (or valkey-server)
  Fedora:          sudo dnf install valkey
  macOS:           brew install redis                  (or valkey)
  elsewhere:       set REDIS_SERVER to the path of the executable
Sentinels are the same executable in another mode: nothing else is needed.`;

/**
 * Finds the server executable: the one that `REDIS_SERVER` names, else `redis-server` or `valkey-server` on `PATH`.
 * Nothing is ever installed or downloaded.
 *
 * @param env The environment to search. Default: `process.env`.
 * @returns the path of the executable
 * @throws if there is none. The message explains how to install one.
 *
 * @example
 * ```ts
 * const path = serverBinary(); // '/usr/bin/redis-server'
 * ```
 */
export function serverBinary(env: NodeJS.ProcessEnv = process.env): string {
  const named = env['REDIS_SERVER'];
  if (named) {
    if (isExecutable(named)) return named;
    throw new Error(`REDIS_SERVER is ${named}, which is not an executable file.`);
  }
  const folders = (env['PATH'] ?? '').split(delimiter).filter(Boolean);
  const found = names.flatMap((name) => folders.map((folder) => join(folder, name))).find(isExecutable);
  if (found === undefined) throw new Error(installHint);
  return found;
}

/** Whether a server is Redis before 7.0. Every Valkey is newer. */
export function isBefore7(path: string): boolean {
  return /^Redis server v=[0-6]\./.test(spawnSync(path, ['--version'], { encoding: 'utf8' }).stdout ?? '');
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
