import crypto from 'node:crypto';
import fs, { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { createServer } from 'node:net';
import os, { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { eventually } from '../eventually.ts';
import { Reservations } from './ports.ts';

const folder = join(tmpdir(), `switchmaster-reserved-${process.getuid?.() ?? -1}`);

function held(): string[] {
  return existsSync(folder) ? readdirSync(folder) : [];
}

test('a reserved port is free and below the ephemeral range', async () => {
  const reservations = new Reservations();
  const port = await reservations.port('127.0.0.1');
  expect(port).toBeGreaterThanOrEqual(20_000);
  expect(port).toBeLessThan(32_000);
  const server = createServer().listen(port, '127.0.0.1');
  await new Promise((resolve) => server.once('listening', resolve));
  await new Promise((resolve) => server.close(resolve));
  reservations.release();
});

test('a user ID without an entry in /etc/passwd can reserve a port', async () => {
  const userInfo = vi.spyOn(os, 'userInfo').mockImplementation(() => {
    throw new Error('uv_os_get_passwd returned ENOENT');
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    userInfo.mockRestore();
    syncBuiltinESMExports();
  });
  const reservations = new Reservations();
  const port = await reservations.port('127.0.0.1');
  expect(held()).toContain(`port-${port}`);
  reservations.release();
});

test('a port is reserved even if another process removes the folder during its creation', async () => {
  const mkdir = vi.spyOn(fs, 'mkdirSync').mockImplementationOnce(() => {
    throw Object.assign(new Error('no such file or directory'), { code: 'ENOENT' });
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    mkdir.mockRestore();
    syncBuiltinESMExports();
  });
  const reservations = new Reservations();
  const port = await reservations.port('127.0.0.1');
  expect(held()).toContain(`port-${port}`);
  reservations.release();
});

test('a port is reserved only once until it is released', async () => {
  const many = Array.from({ length: 20 }, () => new Reservations());
  const ports = await Promise.all(many.flatMap((one) => [one.port('127.0.0.1'), one.port('127.0.0.1')]));
  expect(new Set(ports).size).toBe(ports.length);
  const names = ports.map((port) => `port-${port}`);
  expect(held()).toEqual(expect.arrayContaining(names));
  for (const one of many) one.release();
  expect(held().filter((name) => names.includes(name))).toEqual([]);
});

test('a loopback network is reserved only once', () => {
  const reservations = new Reservations();
  const networks = Array.from({ length: 20 }, () => reservations.network());
  expect(new Set(networks).size).toBe(20);
  expect(networks[0]).toMatch(/^127\.\d+\.\d+\.$/);
  reservations.release();
});

test('reclaims the reservations of a dead process', async () => {
  // The reservation below names a process that cannot exist: pids end at 2^22.
  const reservations = new Reservations();
  const port = await reservations.port('127.0.0.1');
  reservations.release();
  // Another process may remove the folder while it is empty.
  await eventually(() => {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `port-${port}`), '99999999');
  });
  const taken = new Reservations();
  const randomInt = vi.spyOn(crypto, 'randomInt').mockImplementation(() => port);
  syncBuiltinESMExports();
  try {
    expect(await taken.port('127.0.0.1')).toBe(port);
  } finally {
    randomInt.mockRestore();
    syncBuiltinESMExports();
    taken.release();
  }
});
