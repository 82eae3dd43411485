import { expect, test } from 'vitest';
import { resolveOptions } from './cluster-options.ts';

test.each([
  [1, 1],
  [2, 2],
  [3, 2],
  [5, 3],
])('with %i sentinels, the default quorum is %i', (sentinels, quorum) => {
  expect(resolveOptions({ sentinels, server: 'x' }).quorum).toBe(quorum);
});

test('explicit options override the defaults', () => {
  const options = resolveOptions({ sentinels: 5, quorum: 1, name: 'cache', server: '/opt/redis-server' });
  expect(options).toMatchObject({ quorum: 1, names: ['cache'], server: '/opt/redis-server', replicas: 2 });
});

test("`addressing: 'hosts'` needs Linux", () => {
  expect(() => resolveOptions({ addressing: 'hosts', server: 'x' }, 'darwin')).toThrow(
    "addressing: 'hosts' needs Linux, where all of 127.0.0.0/8 is local. This is darwin.",
  );
});

test('on Windows, the error names WSL', () => {
  expect(() => resolveOptions({ server: 'x' }, 'win32')).toThrow('Run the tests in WSL.');
});
