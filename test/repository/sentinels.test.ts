import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { connectRedis, eventually, serverBinary, startFakeNode, until } from '@switchmaster/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Reservations } from '../../packages/testing/src/process/ports.ts';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { Program, stillRunning } from '@switchmaster/test-support/program';

// These tests start programs and servers.
vi.setConfig({ testTimeout: 60_000 });

const file = await bundleProgram('packages/testing/scripts/sentinels.ts');
const host = '127.0.0.1';

test.for([
  { client: 'the installed client', path: process.env['PATH'] },
  { client: 'Node.js if there is no client', path: '/nonexistent' },
])('serves mymaster until Ctrl-C, and prints a failover command for $client', async ({ path }) => {
  const reservations = new Reservations();
  onTestFinished(() => reservations.release());
  const ports = await Promise.all([1, 2, 3].map(() => reservations.port(host)));
  vi.stubEnv('REDIS_SERVER', serverBinary()).stubEnv('PATH', path);
  const program = new Program(file, ports.map(String));
  vi.unstubAllEnvs();
  const printed = (pattern: RegExp): Promise<string> =>
    program.whileRunning(until(() => pattern.exec(program.stdout)?.[1], { timeoutMs: 30_000 }));
  const command = await printed(/terminal:\n(.+)\n/);
  const folder = await printed(/Logs +(.+)\n/);

  for (const port of ports) {
    using sentinel = await connectRedis({ host, port });
    expect(await sentinel.command('ROLE')).toEqual(['sentinel', ['mymaster']]);
  }
  await eventually(() => expect(execFileSync('sh', ['-c', command], { encoding: 'utf8' })).toMatch(/^\+?OK/));

  const servers = program.descendants(/127\.0\.0\.1:\d+/);
  expect(servers).toHaveLength(6);
  program.child.kill('SIGINT');
  expect(await program.end()).toBe(0);
  expect([stillRunning(servers), existsSync(folder)]).toEqual([[], false]);
});

test('names a port that is taken, and does not connect to it', async () => {
  await using other = await startFakeNode();
  const program = new Program(file, [String(other.port)]);
  expect(await program.end()).toBe(1);
  expect(program.stderr).toContain(`Port ${other.port} is in use.`);
  expect(other.accepted).toBe(0);
});

test.each(['--port', '70000', '27000 27000'])('rejects the arguments %s', async (args) => {
  const program = new Program(file, args.split(' '));
  expect(await program.end()).toBe(1);
  expect(program.stderr).toContain(`got '${args}'`);
});
