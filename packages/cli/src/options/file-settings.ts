import { dirname, resolve } from 'node:path';
import { parseSetting } from '@switchmaster/core/internal';
import { UsageError } from '../terminal/errors.ts';
import { kinds, type ServerSettings, type Settings } from './settings.ts';

/** The allowed top-level keys. `$schema` is allowed because editors use it for validation and completion. */
const knownKeys = ['name', 'url', 'sentinels', ...kinds, 'mapAddress', 'timeoutMs', '$schema'];

/** Validates the keys and types of a config file, and makes its paths absolute. Core validates the addresses. */
export function checkSettings(value: unknown, file: string): Settings {
  const { $schema: _, ...entries } = expectKeys(value, undefined, knownKeys, file);
  const { mapAddress, timeoutMs } = entries;
  const strings = ['name', 'url'].filter((key) => key in entries);
  return {
    ...(entries as Settings),
    ...Object.fromEntries(strings.map((key) => [key, expectString(entries[key], key, file)])),
    ...(mapAddress !== undefined && { mapAddress: checkMappings(mapAddress, file) }),
    ...(timeoutMs !== undefined && {
      timeoutMs: parseSetting.milliseconds(timeoutMs, `${file}: \`timeoutMs\``),
    }),
    ...Object.fromEntries(
      kinds.filter((kind) => kind in entries).map((kind) => [kind, checkServer(entries[kind], kind, file)]),
    ),
  };
}

function checkServer(server: unknown, kind: string, file: string): ServerSettings {
  const entries = expectKeys(server, kind, [...parseSetting.serverTexts, 'tls'], file);
  const tls = entries['tls'] === undefined ? undefined : parseSetting.onOrOff(entries['tls']);
  if ('tls' in entries && tls === undefined) throw invalidKey(`${kind}.tls`, 'true or false', file);
  const strings = parseSetting.serverTexts
    .filter((key) => key in entries)
    .map((key): [string, string] => [key, expectString(entries[key], `${kind}.${key}`, file)]);
  return {
    ...Object.fromEntries(
      strings.map(([key, string]) => [key, isPath(key) ? resolve(dirname(file), string) : string]),
    ),
    ...(tls !== undefined && { tls }),
  };
}

function isPath(key: string): boolean {
  return ['passwordFile', 'ca', 'cert', 'key'].includes(key);
}

function checkMappings(mappings: unknown, file: string): Record<string, string> {
  const entries = Object.entries(expectObject(mappings, 'mapAddress', file));
  return Object.fromEntries(
    entries.map(([from, to]) => [from, expectString(to, `mapAddress.${from}`, file)]),
  );
}

function expectKeys(
  value: unknown,
  keyPath: string | undefined,
  keys: readonly string[],
  file: string,
): Record<string, unknown> {
  const entries = expectObject(value, keyPath ?? 'file', file);
  const unknown = Object.keys(entries).find((key) => !keys.includes(key));
  if (unknown === undefined) return entries;
  throw invalidKey([keyPath, unknown].filter(Boolean).join('.'), `one of ${keys.join(', ')}`, file);
}

/** A key whose value is `null` counts as absent. */
function expectObject(value: unknown, keyPath: string, file: string): Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw invalidKey(keyPath, 'an object', file);
  return Object.fromEntries(Object.entries(value).filter(([, one]) => one !== null));
}

/** The error does not show the value, which may be a password. */
function expectString(value: unknown, keyPath: string, file: string): string {
  if (typeof value === 'number') throw invalidKey(keyPath, 'a string (put the number in quotes)', file);
  if (typeof value !== 'string' || value.trim() === '') throw invalidKey(keyPath, 'a non-empty string', file);
  // A password may start or end with whitespace.
  return keyPath.endsWith('.password') ? value.replace(/[\r\n]+$/, '') : value.trim();
}

function invalidKey(keyPath: string, expected: string, file: string): UsageError {
  return new UsageError(`${file}: \`${keyPath}\`: expected ${expected}`);
}
