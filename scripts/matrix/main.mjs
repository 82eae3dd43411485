// pnpm matrix: runs the tests on other versions of Node.js, on other servers, and on Bun and Deno. See --help.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { ensureRedis } from '../setup/ensure-redis.mjs';
import { removeGlideLeftovers } from '../run/glide-leftovers.mjs';
import { findNode, findRuntime, runtimes } from './runtimes.mjs';
import { availableServers, findServer, servers } from './servers.mjs';
import '../setup/require-dependencies.mjs';

const { Command } = await import('commander');

/** The tests whose result can depend on the server's version. */
const SERVER_TESTS = [
  'packages/core/test',
  'packages/testing',
  'conformance',
  'packages/cache-manager/test',
  'packages/cli/test/doctor',
  'packages/cli/test/switchover',
];
const FAILOVER_TESTS = [
  // Each failover needs new handshakes, and the servers differ in their replies.
  'packages/core/test/auth/auth.test.ts',
  'packages/core/test/resolver/failover',
  'packages/ioredis/test/conformance.test.ts',
  'packages/node-redis/test/conformance-6-ports.test.ts',
  'packages/valkey-glide/test/conformance',
  'packages/proxy/test/conformance',
  'packages/proxy/test/failover',
  'packages/cli/test/switchover.slow.test.ts',
];
const RUNTIME_TESTS = ['test/integration/runtime.slow.test.ts'];

const list = (text) =>
  text
    .split(',')
    .map((one) => one.trim())
    .filter(Boolean);
const command = new Command('matrix')
  .description(
    'Runs all tests on Node.js, the server tests on each server, and a smoke test on each other runtime. Without options, it uses everything that this machine can download.',
  )
  .argument('[files...]', 'run only these test files')
  .option('--node <majors>', 'major versions of Node.js, such as 26,27', list)
  .option(
    '--server <servers>',
    `${servers.join(', ')}, redis-8 or valkey-9 (any minor version), or paths`,
    list,
  )
  .option('--runtime <runtimes>', `${runtimes.join(', ')}, or paths`, list)
  .option('--failovers', 'run only the failover tests, on each pair of --node and --server')
  .configureHelp({ helpWidth: 80 })
  .parse();

process.on('exit', () => removeGlideLeftovers());
const defaults = { node: process.versions.node.split('.')[0], server: await ensureRedis(), level: 'all' };
for (const cell of planCells(command.opts(), command.args)) {
  const { ok, summary } = runCell({ ...defaults, ...cell });
  process.stdout.write(`${ok ? 'ok    ' : 'FAILED'}  ${summary}\n`);
  if (!ok) process.exitCode = 1;
}

function planCells({ failovers, ...selected }, files) {
  const filesOr = (usual) => (files.length > 0 ? files : usual);
  if (failovers) {
    const { node: nodes = [defaults.node], server: names = [defaults.server] } = selected;
    return nodes.flatMap((node) =>
      names.map((server) => ({ node, server, level: '', files: filesOr(FAILOVER_TESTS) })),
    );
  }
  const everything = () => ({
    node: [defaults.node],
    server: availableServers(),
    runtime: runtimes,
  });
  const axes = Object.keys(selected).length > 0 ? selected : everything();
  return [
    ...(axes.node ?? []).map((node) => ({ node, files })),
    ...(axes.server ?? []).map((server) => ({ server, files: filesOr(SERVER_TESTS) })),
    ...(axes.runtime ?? []).map((runtime) => ({ runtime, files: RUNTIME_TESTS })),
  ];
}

/** Runs Vitest on one version of Node.js with one server. With `runtime`, the tests start their program on that. */
function runCell({ node, server, runtime, level, files }) {
  const work = mkdtempSync(join(tmpdir(), 'switchmaster-matrix-'));
  const report = join(work, 'report.json');
  try {
    const nodePath = findNode(node);
    const serverPath = findServer(server, { acceptsPath: true });
    const runtimePath = runtime && (runtime.includes('/') ? runtime : findRuntime(runtime));
    const reporters = ['--reporter=dot', '--reporter=json', `--outputFile.json=${report}`];
    const { status } = spawnSync(
      nodePath,
      ['node_modules/vitest/vitest.mjs', 'run', ...reporters, ...files],
      {
        env: {
          ...process.env,
          REDIS_SERVER: serverPath,
          SWITCHMASTER_TESTS: level,
          SWITCHMASTER_RUNTIME: runtimePath,
          CI: 'true',
        },
        stdio: ['ignore', process.stderr.fd, process.stderr.fd],
        timeout: 45 * 60_000,
      },
    );
    const { numPassedTests, numTotalTests, numPendingTests } = JSON.parse(readFileSync(report, 'utf8'));
    const skipped = numPendingTests > 0 ? `, ${numPendingTests} skipped` : '';
    const tests = `${numPassedTests} of ${numTotalTests} tests${skipped}`;
    return {
      ok: status === 0,
      summary: `${versionOf(runtimePath ?? nodePath)}  ${versionOf(serverPath)}  ${tests}`,
    };
  } catch (error) {
    return {
      ok: false,
      summary: `${runtime ?? `node ${node}`}  ${server}  ${error.message.split('\n', 1)[0]}`,
    };
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/** The program's name and version, such as `Valkey 9.0.1`. */
function versionOf(program) {
  const { stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  const name = /^(Redis|Valkey) server/.exec(stdout)?.[1] ?? basename(program);
  return `${name} ${/\d+\.\d+\.\d+/.exec(stdout)?.[0] ?? '(unknown version)'}`;
}
