import { bundleProgram } from '@switchmaster/test-support/bundle';
import { type ProcessInfo, Program, stillRunning } from '@switchmaster/test-support/program';
import { eventually, until } from '@switchmaster/testing';
import { expect, test } from 'vitest';

/** Loading Nest and starting the servers is slow on a busy machine. */
const startTimeoutMs = 100_000;

const main = await bundleProgram('apps/example/src/main.ts');
const run = (...args: readonly string[]): Program => new Program(main, args);

const serversOf = (program: Program): readonly ProcessInfo[] => program.descendants(/^\S*(redis|valkey)/);

test('reports an invalid option and exits with 2', async () => {
  const program = run('--port', 'http');
  expect(await program.end()).toBe(2);
  expect(program.stdout).toBe('');
  expect(program.stderr).toMatch(/^error: .*--port.*'http'.*0 to 65535.*\n$/);
});

test(
  'prints its URL, reports a port that is in use, and leaves no process behind after Ctrl-C',
  { timeout: 3 * startTimeoutMs },
  async () => {
    // A low rate, so that the application stays responsive on a busy machine.
    const program = run('--json', '--port', '0', '--rate', '1', '--no-baselines');
    const line = await program.whileRunning(
      until(() => /^.*\n/.exec(program.stdout)?.[0], { timeoutMs: startTimeoutMs }),
    );
    const { url } = JSON.parse(line) as { url: string };
    expect(url).toMatch(/^http:\/\/127\.0\.0\.1:\d+$/);
    const waitOptions = { timeoutMs: startTimeoutMs, intervalMs: 100 };
    await eventually(async () => expect((await fetch(`${url}/health`)).status).toBe(200), waitOptions);

    const second = run('--port', new URL(url).port);
    expect(await second.end()).toBe(1);
    expect(second.stderr).toMatch(/^error: .*EADDRINUSE.*\n$/);

    const servers = serversOf(program);
    expect(servers).toHaveLength(6);
    program.child.kill('SIGINT');
    expect(await program.end()).toBe('SIGINT');
    await eventually(() => expect(stillRunning(servers)).toEqual([]), { intervalMs: 100 });
    expect(program.stderr).toBe('');
  },
);
