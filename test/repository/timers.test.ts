import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const packages = new URL('../../packages/', import.meta.url);
const libraries = ['cache-manager', 'core', 'ioredis', 'nestjs', 'node-redis', 'telemetry', 'valkey-glide'];

function mayUnrefGlobalTimer(source: string): boolean {
  const isGlobal = (name: string): boolean =>
    new RegExp(`(?<![.\`])\\b${name}\\(`).test(source) &&
    !new RegExp(`\\b${name}\\b.*} (from 'node:timers|= timers)`).test(source.replaceAll(/\w+ as /g, ''));
  return source.includes('.unref()') && ['setTimeout', 'setInterval', 'setImmediate'].some(isGlobal);
}

test.each(libraries)('%s calls unref() on no global timer, which is a number in jsdom', (name) => {
  const folder = new URL(`${name}/src/`, packages);
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .filter((file) => mayUnrefGlobalTimer(readFileSync(new URL(file, folder), 'utf8')));
  expect(files).toEqual([]);
});
