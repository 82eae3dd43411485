// pnpm test [--long | --all] [--watch] [vitest's arguments]: all tests but the long ones, or those of the files named.
// With --long, the long ones too (test/slow-tests.ts). With --all, each client also meets every scenario.
// pnpm test:browser [--screenshots] [vitest's arguments]: the example's page in a real Chromium. With --screenshots the
// pictures of its README are taken anew.

import { ensureChromium } from './ensure-chromium.mjs';
import { removeGlideLeftovers } from './glide-leftovers.mjs';
import { runNode } from './run.mjs';

const args = process.argv.slice(2);

/** Whether an option of ours was given. Vitest does not see it. */
function takes(option) {
  const at = args.indexOf(option);
  if (at >= 0) args.splice(at, 1);
  return at >= 0;
}

// Vitest ends its processes by a signal, so they cannot do it.
process.on('exit', removeGlideLeftovers);

// Node reads this file at each start, which can take 0.2 s. The tests start hundreds of programs, all on this machine.
const local = { NODE_EXTRA_CA_CERTS: undefined };

const mode = takes('--watch') || takes('-w') ? 'watch' : 'run';
const vitest = ['node_modules/vitest/vitest.mjs', mode];
if (takes('--browser')) {
  const screenshots = takes('--screenshots') ? { SCREENSHOTS: '1' } : {};
  await runNode([...vitest, '--root=apps/example/browser', ...args], {
    CHROMIUM_PATH: ensureChromium(),
    ...local,
    ...screenshots,
  });
} else {
  const isAll = takes('--all');
  const extent = isAll ? { SWITCHMASTER_TESTS: 'all' } : {};
  const isLong = takes('--long');
  const isNamed = args.some((argument) => !argument.startsWith('-'));
  if (!isAll && !isLong && !isNamed) args.push('--mode=short');
  if (!args.some((argument) => argument.startsWith('--reporter'))) args.unshift('--reporter=default');
  await runNode([...vitest, '--reporter=./test/retry-reporter.ts', ...args], { ...local, ...extent });
}
