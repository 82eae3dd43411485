// node scripts/ci/preflight.mjs [--against-release] GROUP…: fails unless this machine has, or can install, what these
// groups of .ci/run need. It downloads nothing, so that it is quick.

import { spawnSync } from 'node:child_process';
import { checkChromium } from '../setup/ensure-chromium.mjs';
import { checkRedis } from '../setup/ensure-redis.mjs';
import { chooseServer } from '../matrix/servers.mjs';
import { onPath } from '../setup/on-path.mjs';

const selected = process.argv.slice(2);

/** Runs the program, because some systems have one of the same name that takes other options. */
const program =
  (origin, command, ...args) =>
  () => {
    if (spawnSync(command, args, { stdio: 'ignore' }).status !== 0)
      throw new Error(`${origin} was not found: put it on PATH, and run this again`);
  };
const timeout = program('`timeout` from GNU coreutils', 'timeout', '--kill-after=30', '30', 'true');
const script = program('`script` from util-linux', 'script', '--version');
const git = program('`git`', 'git', '--version');
const openssl = program('`openssl`', 'openssl', 'version');
/** As root, `tests` installs fish with apt-get, which depends on `ps`. It runs before `packaging`. */
const installsPs = selected.includes('tests') && process.getuid?.() === 0 && onPath('apt-get');
const ps = installsPs ? () => {} : program('`ps`', 'ps', '-A');
const redis8 = () => chooseServer('redis-8');
const valkey9 = () => chooseServer('valkey-9');

const NEEDS = {
  static: [timeout],
  tests: [timeout, git, ps, openssl, checkRedis],
  faults: [timeout, checkRedis, redis8, valkey9, checkChromium],
  packaging: [timeout, git, ps, checkRedis, redis8, script],
  '--against-release': [git],
};

for (const check of new Set(selected.flatMap((name) => NEEDS[name]))) {
  try {
    check();
  } catch ({ message }) {
    process.stderr.write(`${message}\n`);
    process.exitCode = 1;
  }
}
if (process.exitCode)
  process.stderr.write('Alternatively, push and wait for the workflow `ci`, which runs all groups.\n');
