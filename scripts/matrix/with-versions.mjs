// node scripts/matrix/with-versions.mjs NODE SERVER COMMAND…: runs a command with a major version of Node.js and a
// server, named as for `pnpm matrix`. Downloads them if necessary, and fails if it cannot.

import { spawnSync } from 'node:child_process';
import { delimiter, dirname } from 'node:path';
import { run } from '../setup/ensure-redis.mjs';
import { findNode } from './runtimes.mjs';
import { findServer } from './servers.mjs';

const [major, server, command, ...args] = process.argv.slice(2);
try {
  if (command === undefined) throw new Error('Usage: with-versions.mjs NODE SERVER COMMAND…');
  const PATH = [dirname(findNode(major)), process.env.PATH].join(delimiter);
  const env = { ...process.env, PATH, REDIS_SERVER: findServer(server) };
  for (const program of ['node', env.REDIS_SERVER])
    process.stderr.write(run(program, ['--version'], { env }));
  const { status, error } = spawnSync(command, args, { env, stdio: 'inherit' });
  if (error) throw error;
  process.exitCode = status ?? 1;
} catch ({ message }) {
  process.stderr.write(`${message}\n`);
  process.exitCode = 1;
}
