import { bundleProgram } from '@switchmaster/test-support/bundle';
import { Program } from '@switchmaster/test-support/program';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { regressions } from './regressions.ts';

// Each new reply takes several round trips to a server, which are slow on a busy machine.
vi.setConfig({ testTimeout: 300_000 });

const main = await bundleProgram('test/explorer/src/main.ts');

interface Ended {
  readonly code: unknown;
  readonly output: string;
}

const explore = (...args: readonly string[]): Promise<Ended> => run(main, args);

async function run(file: string, args: readonly string[]): Promise<Ended> {
  const program = new Program(file, args);
  // SIGTERM lets the explorer stop its servers.
  onTestFinished(async () => void (program.child.kill() && (await program.end())));
  return { code: await program.end(), output: program.stdout + program.stderr };
}

describe.runIf(isRedis7OrLater)('the explorer', () => {
  test('finds nothing with fixed seeds', async () => {
    const { code, output } = await explore('--seed=2000', '--schedules=500', '--rounds=2');

    expect(output).toMatch(/^500 schedules \(ioredis \d+, node-redis \d+, stream \d+\) .*: 0 findings\n$/);
    expect(code).toBe(0);
  });

  test('finds nothing in the programs of earlier findings', async () => {
    const { code, output } = await explore(
      '--rounds=4',
      '--search',
      ...regressions.map((one) => JSON.stringify(one)),
    );

    expect(output).toMatch(/^\d{3,} schedules .*: 0 findings\n$/);
    expect(code).toBe(0);
  });

  test('reports an exception in a step as a finding, with its replay', async () => {
    const options = { inFlight: 'harmless', order: 785_034_520 };
    const scenario = { client: 'ioredis', program: 'GET,RPUSH log #', faults: ['luckyCrash'], options };
    const flags = ['--plant=invalid-command-changed', '--bail', '--no-shrink'];

    const { code, output } = await run('scripts/run/explore.mjs', [
      ...flags,
      '--search',
      JSON.stringify(scenario),
    ]);

    expect(output).toMatch(/^FINDING ioredis: uncaughtException: TypeError[^]*^ {2}pnpm explore --replay '/m);
    expect(code).toBe(1);
  });

  test('replays a schedule step by step', async () => {
    const options = { inFlight: 'reject', order: 'server first', reconnect: true };
    const schedule = { client: 'stream', program: 'RPUSH log #', faults: ['drop'], gaps: [1], options };

    const { code, output } = await explore('--replay', JSON.stringify(schedule));

    expect(output).toMatch(
      /client sends RPUSH log t1[^]*FAULT drop[^]*A1 runs GET none[^]*No rule is broken/,
    );
    expect(code).toBe(0);
  });
});
