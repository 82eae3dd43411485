import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { file } from './settings.ts';

function saved(bytes: Buffer): string {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-settings-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'password');
  writeFileSync(path, bytes);
  return path;
}

test('a file loses its byte order mark', () => {
  expect(file(saved(Buffer.from('\uFEFFs3crét')), 'PASSWORD_FILE')).toBe('s3crét');
});

test.each([
  ['Latin-1', Buffer.from('s3crét', 'latin1')],
  ['UTF-16', Buffer.from('\uFEFFs3crét', 'utf16le')],
])('a file in %s is refused, with its name and the expected encoding', (_, bytes) => {
  const path = saved(bytes);
  expect(() => file(path, 'PASSWORD_FILE')).toThrow(`\`PASSWORD_FILE\`: the file ${path} is not in UTF-8.`);
});
