/*
 * For `node --import @switchmaster/ioredis/register`, or `--require`: every ioredis client of the process that is given
 * `sentinels` follows the master, without a change to the application.
 */
import { subscribe } from 'node:diagnostics_channel';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { SwitchmasterError, type DiagnosticMessages } from '@switchmaster/core';
import { renameOptionsInError } from '@switchmaster/core/adapter';
import { Hook } from 'require-in-the-middle';
import { classIn, isRedisClass, loadedClasses } from '../classes.ts';
import { words } from '../sentinel-options.ts';
import { adopt, isIdle } from './adopt.ts';

export type { RedisClass } from '../classes.ts';

const libraries = ['ioredis', 'iovalkey'];
const told = new Set<string>();

/**
 * Does for one class what `--import @switchmaster/ioredis/register` does for all: for an ioredis that was packed into a
 * bundle, where no other module can see it being loaded.
 *
 * @example
 * import { Redis } from 'ioredis';
 * import { register } from '@switchmaster/ioredis/register';
 * register(Redis);
 */
export function register(Redis: object): void {
  if (!isOn || !isRedisClass(Redis)) return;
  adopt(Redis, 'ioredis', tell);
  const tellIfIdle = (): void => {
    if (isIdle(Redis)) tell(idle);
  };
  setTimeout(tellIfIdle, idleMs).unref();
}

const idleMs = 10_000;
const idle =
  'no client was made yet of the class that register() got. If your application makes clients, a bundler has packed ' +
  'another copy of ioredis for them (Next.js does): call register() in the file that makes them';

/** `SWITCHMASTER_REGISTER`: `off` leaves ioredis alone, `quiet` says nothing. */
const setting = process.env['SWITCHMASTER_REGISTER']?.trim().toLowerCase();
const isOn = !['off', '0', 'false', 'no'].includes(setting ?? '');

if (isOn) {
  for (const { found, folder } of loadedClasses()) adopt(found, nameOf(folder), tell);
  subscribe('switchmaster:restricted', (event) => {
    const { message } = event as DiagnosticMessages['restricted'];
    tell(renameOptionsInError(new SwitchmasterError('AUTH_REFUSED', message), words).message);
  });
  // The hook sees each module of the library, and so the one with the class, whichever way the library is loaded.
  // oxlint-disable-next-line no-new
  new Hook(libraries, { internals: true }, (exports, _, folder) => {
    const found = folder && classIn(exports);
    if (found) adopt(found, nameOf(folder), tell);
    return exports;
  });
}

function nameOf(folder: string): string {
  const { name, version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<
    'name' | 'version',
    string
  >;
  return `${name} ${version}`;
}

/** Writes to stderr: another program may read what the application prints to stdout. */
function tell(line: string): void {
  if (told.has(line) || setting === 'quiet') return;
  told.add(line);
  process.stderr.write(`switchmaster: ${line}\n`);
}
