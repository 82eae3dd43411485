import { bundleProgram } from '@switchmaster/test-support/bundle';
import { type ProcessInfo, Program, stillRunning } from '@switchmaster/test-support/program';
import { eventually, until } from '@switchmaster/testing';
import { describe, expect, test, vi } from 'vitest';

// The demo starts eleven processes, which is slow on a busy machine.
vi.setConfig({ testTimeout: 180_000 });

const aNumber: unknown = expect.any(Number);
const main = await bundleProgram('apps/bench/src/demo/main.ts');
const run = (...args: readonly string[]): Program => new Program(main, args);

/** The demo's server and writer processes. */
const children = (demo: Program): readonly ProcessInfo[] =>
  demo.descendants(/^\S*(redis|valkey)|writer-main/);

test('prints one object with --json, and everything else on stderr', async () => {
  const demo = run('--json', '--fault', 'kill');
  expect(await demo.end()).toBe(0);

  const { runs } = JSON.parse(demo.stdout) as { runs: unknown[] };
  const expected = {
    fault: 'kill',
    // A killed master loses the acknowledged writes that it had not yet replicated.
    lost: aNumber,
    failed: 0,
    acked: aNumber,
    hung: aNumber,
    longestGapMs: aNumber,
  };
  expect(runs).toHaveLength(4);
  expect(runs[0]).toMatchObject({ client: 'switchmaster-ioredis', ...expected });
  expect(runs[1]).toMatchObject({ client: 'ioredis', ...expected });
  expect(runs[2]).toMatchObject({
    ...expected,
    client: 'switchmaster-node-redis',
    movedMs: aNumber,
    firstWriteMs: aNumber,
  });
  expect(runs[3]).toMatchObject({ client: 'node-redis', fault: 'kill' });
  expect(demo.stderr).toContain('killed master');
  expect(demo.stderr).toContain('+switch-master');
});

test('reports an invalid option and exits with 2', async () => {
  const demo = run('--fault', 'fire');
  expect(await demo.end()).toBe(2);
  expect(demo.stdout).toBe('');
  expect(demo.stderr).toMatch(/^error: .*--fault.*'fire'.*failover, kill, freeze.*\n$/);
});

describe('leaves no process behind', () => {
  test.each<[string, (demo: Program) => void, unknown]>([
    ['after Ctrl-C', ({ child }) => child.kill('SIGINT'), 'SIGINT'],
    ['when it is killed', ({ child }) => child.kill('SIGKILL'), 'SIGKILL'],
    ['when a client crashes', killWriter, 1],
  ])('%s', async (_, end, code) => {
    const demo = run('--fault', 'failover', '--client', 'switchmaster-ioredis');
    const waitOptions = { timeoutMs: 120_000, intervalMs: 100, what: 'six servers and a writer' };
    await demo.whileRunning(until(() => children(demo).length === 7, waitOptions));
    const family = children(demo);

    end(demo);
    expect(await demo.end()).toBe(code);
    await eventually(() => expect(stillRunning(family)).toEqual([]), { intervalMs: 100 });
  });
});

function killWriter(demo: Program): void {
  const writer = children(demo).find(({ command }) => command.includes('writer-main'));
  if (writer) process.kill(writer.pid, 'SIGKILL');
}
