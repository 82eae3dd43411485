import { spawnSync } from 'node:child_process';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';

const program = await bundleProgram('packages/nestjs/test/programs/rejections.ts');

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
});
afterAll(() => cluster.stop());

/** Returns the program's lines, the errors that it printed, and its signal or exit code. */
function run(situation: string): string {
  const args = situation.split(' ');
  const { host = '127.0.0.1', port = closedPort } = args.includes('outage')
    ? {}
    : { ...cluster.sentinels[0] };
  const [flag, variable] = [/flag=(\S+)/, /env=(\S+)/].map((pattern) => pattern.exec(situation)?.[1]);
  const env = { ...process.env, NODE_OPTIONS: variable && `--unhandled-rejections=${variable}` };
  const { status, signal, stdout, stderr } = spawnSync(
    process.execPath,
    [...(flag ? ['--unhandled-rejections', flag] : []), program, JSON.stringify({ host, port }), ...args],
    { encoding: 'utf8', env, timeout: 55_000, killSignal: 'SIGKILL' },
  );
  const errors = stderr.match(/(?<=^|Warning: )\w*(Error: .*|Rejection(?=:))/gm) ?? [];
  return [...stdout.split('\n').filter(Boolean), ...errors, signal ?? status].join(', ');
}

const closed = 'Error: Connection is closed.';

/** The plain client is disconnected in the last hook. Without a third column, the module has the same result. */
const situations: [situation: string, plain: string, ours?: string][] = [
  // Nest's signal ends the process, so the last close cuts nothing short.
  ['signal', 'hook, SIGTERM'],
  ['signal blpop', 'hook, SIGTERM'],
  ['signal blpop two', 'hook, SIGTERM'],
  ['signal blpop listener', 'hook, SIGTERM'],
  // One client closes, and its loop fails, while the other still waits for a reply.
  ['signal two poll', 'hook, SIGTERM', 'hook, stored, SIGTERM'],
  // The process outlives the shutdown.
  ['signal blpop handler catch', 'hook, caught Error, 3'],
  ['close blpop', `hook, ${closed}, 1`, `hook, cleanup, ${closed}, 1`],
  ['close blpop exit', `hook, ${closed}, 1`, `hook, cleanup, ${closed}, 1`],
  ['signal blpop handler', `hook, ${closed}, 1`, `hook, ${closed}, 3`],
  ['close blpop listener', 'hook, listener, cleanup, 0'],
  ['close blpop catch', 'hook, caught Error, cleanup, 0'],
  ['close blpop vitest', 'hook, cleanup, 2'],
  // The module closes early, and the plain client's command stays queued.
  ['signal outage', 'hook, SIGTERM'],
  ['signal outage blpop', 'hook, SIGTERM', `hook, ${closed}, 1`],
  ['signal outage blpop catch', 'hook, SIGTERM', `hook, ${closed}, 1`],
  ['signal outage blpop hang', 'hook, SIGTERM', `${closed}, ${closed}, 1`],
  // The close has not caused the rejection.
  ['close bug', 'Error: bug, 1'],
  ['close string', 'UnhandledPromiseRejection, 1'],
  ['close bug listener', 'listener, hook, cleanup, 0'],
  ['close bug vitest', 'hook, cleanup, 2'],
  ['close job', `hook, ${closed}, 1`],
  ['signal outage bug catch', 'caught Error, hook, SIGTERM'],
  ['signal outage string catch', 'caught UnhandledPromiseRejection, hook, SIGTERM'],
  // Another mode of `--unhandled-rejections` is set.
  ['signal outage bug catch env=strict', 'caught Error, hook, Error: bug, SIGTERM'],
  ['close blpop env=warn', `hook, cleanup, ${closed}, 0`],
  ['close blpop exit env=warn-with-error-code', `hook, cleanup, ${closed}, 0`],
  ['close blpop env=throw flag=none', 'hook, cleanup, 0'],
];

test.for(situations)('%s', { timeout: 120_000 }, ([situation, plain, ours = plain]) => {
  expect({ plain: run(`${situation} plain`), ours: run(situation) }).toEqual({ plain, ours });
});
