import { dirname, resolve } from 'node:path';
import { setting } from '@switchmaster/core';
import { UsageError } from '../errors.ts';
import { kinds, type ServerSettings, type Settings } from './settings.ts';

/** Editors add `$schema`. */
const known = ['name', 'url', 'sentinels', ...kinds, 'mapAddress', 'timeoutMs', '$schema'];

/** Checks the keys and types of a config file, and makes its paths absolute. Core checks the addresses. */
export function checkSettings(value: unknown, file: string): Settings {
  const { $schema: _, ...given } = expectKeys(value, undefined, known, file);
  const { mapAddress, timeoutMs } = given;
  const texts = ['name', 'url'].filter((key) => key in given);
  return {
    ...(given as Settings),
    ...Object.fromEntries(texts.map((key) => [key, expectText(given[key], key, file)])),
    ...(mapAddress !== undefined && { mapAddress: checkMappings(mapAddress, file) }),
    ...(timeoutMs !== undefined && { timeoutMs: setting.milliseconds(timeoutMs, `${file}: \`timeoutMs\``) }),
    ...Object.fromEntries(
      kinds.filter((kind) => kind in given).map((kind) => [kind, checkServer(given[kind], kind, file)]),
    ),
  };
}

function checkServer(server: unknown, kind: string, file: string): ServerSettings {
  const given = expectKeys(server, kind, [...setting.serverTexts, 'tls'], file);
  const tls = given['tls'] === undefined ? undefined : setting.onOrOff(given['tls']);
  if ('tls' in given && tls === undefined) throw wrong(`${kind}.tls`, 'true or false', file);
  const texts = setting.serverTexts
    .filter((key) => key in given)
    .map((key): [string, string] => [key, expectText(given[key], `${kind}.${key}`, file)]);
  return {
    ...Object.fromEntries(
      texts.map(([key, text]) => [key, isPath(key) ? resolve(dirname(file), text) : text]),
    ),
    ...(tls !== undefined && { tls }),
  };
}

function isPath(key: string): boolean {
  return ['passwordFile', 'ca', 'cert', 'key'].includes(key);
}

function checkMappings(mappings: unknown, file: string): Record<string, string> {
  const given = Object.entries(expectObject(mappings, 'mapAddress', file));
  return Object.fromEntries(given.map(([from, to]) => [from, expectText(to, `mapAddress.${from}`, file)]));
}

function expectKeys(
  value: unknown,
  where: string | undefined,
  keys: readonly string[],
  file: string,
): Record<string, unknown> {
  const given = expectObject(value, where ?? 'file', file);
  const unknown = Object.keys(given).find((key) => !keys.includes(key));
  if (unknown === undefined) return given;
  throw wrong([where, unknown].filter(Boolean).join('.'), `one of ${keys.join(', ')}`, file);
}

/** A key with `null` counts as left out. */
function expectObject(value: unknown, where: string, file: string): Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw wrong(where, 'an object', file);
  return Object.fromEntries(Object.entries(value).filter(([, one]) => one !== null));
}

/** The error does not show the value, which may be a password. */
function expectText(value: unknown, where: string, file: string): string {
  if (typeof value === 'number') throw wrong(where, 'a text, in quotes', file);
  if (typeof value !== 'string' || value.trim() === '') throw wrong(where, 'a text', file);
  // A password may have blanks of its own.
  return where.endsWith('.password') ? value.replace(/[\r\n]+$/, '') : value.trim();
}

function wrong(where: string, expected: string, file: string): UsageError {
  return new UsageError(`${file}: \`${where}\`: expected ${expected}`);
}
