import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { isBefore7, serverBinary } from './server-binary.ts';

describe('serverBinary', () => {
  let folder: string;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'server-binary-'));
  });

  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  function executable(name: string, script = ''): string {
    const path = join(folder, name);
    writeFileSync(path, script);
    chmodSync(path, 0o755);
    return path;
  }

  test('finds valkey-server on PATH', () => {
    const path = executable('valkey-server');
    expect(serverBinary({ PATH: `/nowhere${delimiter}${folder}` })).toBe(path);
  });

  test('prefers redis-server', () => {
    executable('valkey-server');
    const path = executable('redis-server');
    expect(serverBinary({ PATH: folder })).toBe(path);
  });

  test('uses REDIS_SERVER', () => {
    executable('redis-server');
    const path = executable('my-own');
    expect(serverBinary({ PATH: folder, REDIS_SERVER: path })).toBe(path);
  });

  test('does not fall back when REDIS_SERVER is wrong', () => {
    executable('redis-server');
    const missing = join(folder, 'missing');
    expect(() => serverBinary({ PATH: folder, REDIS_SERVER: missing })).toThrow(
      `REDIS_SERVER is ${missing}, which is not an executable file.`,
    );
  });

  test('skips a file that is not executable', () => {
    writeFileSync(join(folder, 'redis-server'), '', { mode: 0o644 });
    expect(() => serverBinary({ PATH: folder })).toThrow('No redis-server or valkey-server was found');
  });

  test('explains how to install a server', () => {
    expect(() => serverBinary({ PATH: folder })).toThrow(
      /apt-get install redis-server[^]*brew install redis[^]*REDIS_SERVER/,
    );
  });

  test.each([
    ['Redis server v=6.2.6 sha=00000000:0', true],
    ['Redis server v=7.0.15 sha=00000000:0', false],
    ['Redis server v=10.0.0 sha=00000000:0', false],
    ['Valkey server v=8.0.1 sha=00000000:0', false],
    ['', false],
  ])('isBefore7() parses: %s', (version, expected) => {
    expect(isBefore7(executable('server', `#!/bin/sh\necho '${version}'\n`))).toBe(expected);
  });
});
