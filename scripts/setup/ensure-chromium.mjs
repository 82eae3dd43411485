// Finds Chromium for this repository's scripts, and installs the distribution's package if it is missing.
//
//   node scripts/setup/ensure-chromium.mjs           prints one line about what was found or installed
//   node scripts/setup/ensure-chromium.mjs --print   prints the path of the browser and nothing else, on stdout

import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isExecutable, onPath } from './on-path.mjs';

const BROWSERS = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome'];
const MANUAL = 'put chromium on PATH, or its path in CHROMIUM_PATH, and run this again';
const NOT_FOUND = `Chromium was not found and cannot be installed automatically: ${MANUAL}`;
const isRoot = process.getuid?.() === 0;

const log = (line) => process.stderr.write(`ensure-chromium: ${line}\n`);

/** Returns the path of the browser, installing it first if necessary. */
export function ensureChromium() {
  checkChromium();
  const path = findChromium()?.path ?? installWithApt();
  if (path) return path;
  throw new Error(NOT_FOUND);
}

/** Throws unless the browser is present or can be installed. Installs nothing. */
export function checkChromium() {
  if (findChromium()) return;
  if (process.platform !== 'linux' || !onPath('apt-get')) throw new Error(NOT_FOUND);
  if (!isRoot && !(onPath('sudo') && run('sudo', '-n', 'true'))) {
    throw new Error(
      `Chromium is missing, and only root may install it (apt-get install chromium): ${MANUAL}`,
    );
  }
}

function findChromium() {
  const named = process.env.CHROMIUM_PATH;
  if (named) {
    if (isExecutable(named)) return { path: named, where: 'CHROMIUM_PATH' };
    throw new Error(`CHROMIUM_PATH is ${named}, which is not an executable file: correct it or unset it`);
  }
  const path = BROWSERS.map(onPath).find(Boolean);
  return path ? { path, where: 'PATH' } : undefined;
}

/** Installs the package on Debian and its derivatives. Needs root or passwordless sudo. */
function installWithApt() {
  const sudo = isRoot ? [] : ['sudo', '-n'];
  log('installing the package chromium with apt-get');
  const apt = [...sudo, 'env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get', '-qq'];
  const done = run(...apt, 'update') && run(...apt, '-y', '--no-install-recommends', 'install', 'chromium');
  if (!done) throw new Error(`apt-get could not install chromium: ${MANUAL}`);
  return onPath('chromium');
}

/** Runs a command, and prints its output only if it fails. */
function run(command, ...args) {
  const { status, stdout, stderr, error } = spawnSync(command, args, { encoding: 'utf8', timeout: 300_000 });
  if (status === 0) return true;
  log(
    `${[command, ...args].join(' ')}: ${error?.message ?? `exit code ${status}`}\n${stdout ?? ''}${stderr ?? ''}`,
  );
  return false;
}

if (process.argv[1] && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  try {
    const before = findChromium();
    const path = before?.path ?? ensureChromium();
    if (process.argv.includes('--print')) process.stdout.write(`${path}\n`);
    else log(before ? `using ${path} (from ${before.where})` : `using ${path}`);
  } catch (error) {
    log(error.message);
    process.exitCode = 1;
  }
}
