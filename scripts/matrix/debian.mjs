// Downloads servers from other Debian releases, and unpacks each into node_modules/.cache with the libraries that it
// was built against.

import { chmodSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { CACHE, FIND_FOLDER, libraryFolders, privateLists, run } from '../setup/ensure-redis.mjs';
import { onPath } from '../setup/on-path.mjs';

/** Keyed by the name that `--server` accepts. */
const PACKAGES = {
  'valkey-8.0': { release: 'bookworm-backports', libraries: 'bookworm', name: 'valkey-server' },
  'redis-8.0': { release: 'trixie', name: 'redis-server' },
  'redis-8.6': { release: 'experimental', libraries: 'sid', name: 'redis-server' },
  'valkey-8.1': { release: 'trixie', name: 'valkey-server' },
  'valkey-9.1': { release: 'sid', name: 'valkey-server' },
};

const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';

export const debianServers = Object.keys(PACKAGES);

/** Returns the path of a server, downloading it if necessary. */
export function debianServer(which) {
  const wanted = PACKAGES[which];
  const folder = join(CACHE, which);
  // A cached program named `server` was downloaded without a signature check, so it is replaced.
  const program = join(folder, 'verified-server');
  if (existsSync(program)) return program;
  const root = join(folder, 'root');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(root, { recursive: true });
  let files;
  try {
    files = download(wanted, folder);
  } catch (cause) {
    rmSync(folder, { recursive: true, force: true });
    const fix =
      'If apt rejects the signature, update the package debian-archive-keyring. If the release has expired, use another mirror. Or install micromamba (https://mamba.readthedocs.io), which provides redis-8 and valkey-9.';
    throw new Error(`${which} could not be downloaded and verified. ${fix}\n${cause.message}`, { cause });
  }
  for (const file of files) {
    run('dpkg', ['-x', join(folder, file), root]);
    rmSync(join(folder, file));
  }
  rmSync(join(folder, 'apt'), { recursive: true, force: true });
  writeFileSync(program, startScript(wanted, folder, root));
  chmodSync(program, 0o755);
  run(program, ['--version']);
  return program;
}

/** Downloads a package with all its dependencies, because this machine's libraries may be too old. */
function download({ release, libraries, name }, folder) {
  const apt = privateLists(join(folder, 'apt'));
  const sources = join(folder, 'apt', 'sources.list');
  const releases = [release, libraries].filter(Boolean);
  writeFileSync(
    sources,
    releases.map((one) => `deb [signed-by=${KEYRING}] ${mirror()} ${one} main\n`).join(''),
  );
  const empty = join(folder, 'apt', 'status');
  writeFileSync(empty, '');
  const own = [
    '-o',
    `Dir::Etc::sourcelist=${sources}`,
    '-o',
    'Dir::Etc::sourceparts=-',
    '-o',
    `Dir::State::status=${empty}`,
    // The downloaded programs are run, so they need a signature even if this machine's apt does not require one.
    '-o',
    'Acquire::AllowInsecureRepositories=false',
  ];
  run('apt-get', [...apt, ...own, '-qq', 'update']);
  const target = ['-t', release, '--no-install-recommends'];
  const plan = run('apt-get', [...apt, ...own, ...target, '-s', 'install', name]);
  const needed = plan.split('\n').flatMap((line) => {
    const [, found] = /^Inst (\S+)/.exec(line) ?? [];
    return found && (found === name || /^(lib|redis-tools|valkey-tools)/.test(found)) ? [found] : [];
  });
  run('apt-get', [...apt, ...own, '-t', release, '-qq', 'download', ...needed], { cwd: folder });
  return readdirSync(folder).filter((file) => file.endsWith('.deb'));
}

/** The Debian mirror that this machine uses, or `undefined` on another system. */
export function mirror() {
  if (!onPath('apt-get')) return undefined;
  const targets = run('apt-get', ['indextargets', '--format', '$(LABEL) $(SITE)']).split('\n');
  return targets.find((line) => line.startsWith('Debian '))?.split(' ')[1] ?? configuredMirror();
}

/** The labels come from the package lists, which a container image does not have before `apt-get update`. */
function configuredMirror() {
  const [system, release] = run('sh', ['-c', '. /etc/os-release; echo "$ID $VERSION_CODENAME"']).split(/\s/);
  if (system !== 'debian') return undefined;
  const filters = [`Release: ${release}`, 'Component: main'];
  const sites = run('apt-get', ['indextargets', '--no-release-info', '--format', '$(SITE)', ...filters]);
  return sites.split('\n').find(Boolean);
}

/** A shell script that starts the server with its own dynamic loader and C library. */
function startScript({ name }, folder, root) {
  const paths = [...new Set(libraryFolders(root))].map((path) => `$here/${relative(folder, path)}`);
  const loader = paths
    .map((path) => path.replace('$here', folder))
    .flatMap((path) => readdirSync(path).map((file) => join(path, file)))
    .find((file) => /\/ld-linux[^/]*\.so\.\d+$/.test(file));
  if (!loader) throw new Error(`${name}: the downloaded packages contain no dynamic loader`);
  return [
    '#!/bin/sh',
    FIND_FOLDER,
    `exec "$here/${relative(folder, loader)}" --library-path "${paths.join(':')}" "$here/root/usr/bin/${name}" "$@"`,
    '',
  ].join('\n');
}
