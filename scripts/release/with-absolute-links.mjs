// Runs a command that packs or publishes, from the root folder. Meanwhile, the links in each package's README lead to
// the `repository` of the root package.json, if it has one, because their targets are not in the tarball.
// This cannot be a `prepack` script, because the workspace runs no lifecycle scripts.
// The working tree is not clean in that time, so `pnpm publish` needs --no-git-checks.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import '../setup/native-pnpm.mjs';

const [command, ...args] = process.argv.slice(2);
const { repository } = JSON.parse(readFileSync('package.json', 'utf8'));
const site = repository?.url && webAddress(repository.url);
const originals = (site ? readdirSync('packages') : [])
  .map((name) => `packages/${name}/README.md`)
  .filter((path) => existsSync(path))
  .map((path) => [path, readFileSync(path, 'utf8')]);

// Ctrl+C ends only the command, so that the files are still restored.
process.on('SIGINT', () => {});
try {
  for (const [path, text] of originals) writeFileSync(path, withAbsoluteLinks(text, posix.dirname(path)));
  // On Windows, pnpm can be a batch file, which only a shell can start.
  const { status, error } = spawnSync(command, args, {
    stdio: 'inherit',
    shell: process.platform === 'win32',
  });
  if (error) throw error;
  process.exitCode = status ?? 1;
} finally {
  for (const [path, text] of originals) writeFileSync(path, text);
}

/** Accepts the HTTPS and SSH forms of a git URL. */
function webAddress(gitUrl) {
  const url = new URL(gitUrl.replace(/^git\+/, '').replace(/^git@([^:]+):/, 'ssh://$1/'));
  const origin = url.protocol.startsWith('http') ? url.origin : `https://${url.hostname}`;
  return origin + url.pathname.replace(/(\.git)?\/?$/, '');
}

function withAbsoluteLinks(text, folder) {
  const codeOrLink = /^```[^]*?^```|`[^`\n]*`|(?<=\]\()([^)\s]+)(?=\))/gm;
  return text.replaceAll(codeOrLink, (match, link) => {
    if (link === undefined || /^(\w+:|#)/.test(link)) return match;
    const view = /\.(svg|png|gif|jpe?g)$/.test(link) ? 'raw' : 'blob';
    return `${site}/${view}/HEAD/${posix.join(folder, link)}`;
  });
}
