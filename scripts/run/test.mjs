// pnpm test [--long | --all | --latest] [--watch] [Vitest arguments]
//   Runs the named files, or else all tests except the slow ones (*.slow.test.ts). --long includes the slow ones.
//   --all also runs every client in every scenario. --reporter=default lists every file, as for named files.
//   --latest runs only the tests that watch for new members of Node.js or of a peer (*.latest.test.ts).
// pnpm test:browser [--screenshots] [Vitest arguments]
//   Tests the example's page in Chromium. --screenshots regenerates the images of its README.

import { ensureChromium } from '../setup/ensure-chromium.mjs';
import { removeGlideLeftovers } from './glide-leftovers.mjs';
import { runNode } from './run-node.mjs';

const args = process.argv.slice(2);

/** Removes one of our own flags from the arguments for Vitest, and returns whether it was there. */
function takeFlag(option) {
  const at = args.indexOf(option);
  if (at >= 0) args.splice(at, 1);
  return at >= 0;
}

// Vitest kills its workers with a signal, so they cannot clean up themselves.
process.on('exit', () => removeGlideLeftovers());

// Node.js reads the extra certificates at every start, which can take 0.2 s. The tests start hundreds of programs that
// connect only locally.
const local = { NODE_EXTRA_CA_CERTS: undefined };

const mode = takeFlag('--watch') || takeFlag('-w') ? 'watch' : 'run';
const vitest = ['node_modules/vitest/vitest.mjs', mode];
if (takeFlag('--browser')) {
  const screenshots = takeFlag('--screenshots') ? { SCREENSHOTS: '1' } : {};
  await runNode([...vitest, '--root=apps/example/browser', ...args], {
    CHROMIUM_PATH: ensureChromium(),
    ...local,
    ...screenshots,
  });
} else {
  const isAll = takeFlag('--all');
  const isLong = takeFlag('--long');
  const isLatest = takeFlag('--latest');
  const isNamed = args.some((argument) => !argument.startsWith('-'));
  const isShort = !isAll && !isLong && !isLatest && !isNamed;
  if (process.platform !== 'linux')
    process.stderr.write(
      'Only Linux is tested. Tests that need loopback addresses other than 127.0.0.1 are skipped here.\n',
    );
  if (isShort) args.push('--mode=short');
  if (isLatest) args.push('--mode=latest');
  const level = isAll || isShort ? { SWITCHMASTER_TESTS: isAll ? 'all' : 'short' } : {};
  const reporter = isNamed ? 'default' : './test/support/quiet-reporter.ts';
  if (!args.some((argument) => argument.startsWith('--reporter'))) args.unshift(`--reporter=${reporter}`);
  // The tests of the latest releases query the registry.
  const variables = { ...(!isLatest && local), ...level };
  await runNode([...vitest, '--reporter=./test/support/retry-reporter.ts', ...args], variables);
}
