import { closedPort } from '@switchmaster/test-support/closed-port';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { patchClass } from '../src/register/patch-class.ts';

test('a class is patched only once', () => {
  class Patched extends Redis {}
  const lines: string[] = [];
  for (const library of ['first', 'second'])
    patchClass(Patched as never, library, (line) => lines.push(line));
  new Patched({
    name: 'mymaster',
    sentinels: [{ host: '127.0.0.1', port: closedPort }],
    lazyConnect: true,
  }).disconnect();
  expect(lines).toEqual([expect.stringMatching(/^first follows the master 'mymaster'/)]);
});
