// Provides other versions of Redis and Valkey: from Debian, or else from conda-forge. Each is cached in
// node_modules/.cache.

import { condaProgram, hasConda } from './conda.mjs';
import { debianServer, debianServers, mirror } from './debian.mjs';

const condaServers = ['redis-6.2', 'redis-7.2', 'redis-7.4', 'redis-8.8', 'valkey-9.0'];
const sources = [
  { names: debianServers, get: debianServer, has: mirror, needs: 'a machine that runs Debian' },
  {
    names: condaServers,
    get: condaServer,
    has: hasConda,
    needs: 'micromamba on PATH (https://mamba.readthedocs.io)',
  },
];
/** The names that stand for any minor version, each with its versions in order of preference. */
const anyMinor = new Map([
  ['redis-8', ['redis-8.8', 'redis-8.0']],
  ['valkey-9', ['valkey-9.0', 'valkey-9.1']],
]);

export const servers = sources.flatMap(({ names }) => names).toSorted();

/** The servers that this machine can download. Prints to stderr what the others would need. */
export function availableServers() {
  return sources.flatMap(({ names, has, needs }) => {
    if (has()) return names;
    process.stderr.write(`matrix: skipping ${names.join(', ')}, which need ${needs}\n`);
    return [];
  });
}

/** Returns the path of a server, downloading it if necessary. With `acceptsPath`, `name` may be a path already. */
export function findServer(name, { acceptsPath = false } = {}) {
  if (acceptsPath && name.includes('/')) return name;
  const { source, version } = chooseServer(name, { acceptsPath });
  return source.get(version);
}

/** Returns the source and the version to use for a name, or throws if this machine has none. Downloads nothing. */
export function chooseServer(name, { acceptsPath = false } = {}) {
  const versions = anyMinor.get(name) ?? [name];
  const choices = versions.flatMap((version) =>
    sources.filter(({ names }) => names.includes(version)).map((source) => ({ source, version })),
  );
  const orPath = acceptsPath ? ' Alternatively, pass the path of a server.' : '';
  if (choices.length === 0)
    throw new Error(`Unknown server ${name}. Use one of ${servers.join(', ')}.${orPath}`);
  const choice = choices.find(({ source }) => source.has());
  if (choice) return choice;
  const needed = choices.map(({ source }) => source.needs).join(', or ');
  const other = sources.find((one) => choices.every(({ source }) => source !== one));
  const orOther = other ? ` With ${other.needs}, you can use ${other.names.join(', ')}.` : '';
  throw new Error(`${name} needs ${needed}.${orOther}${orPath}`);
}

function condaServer(name) {
  const [kind, version] = name.split('-');
  return condaProgram(`${kind}-server=${version}`, `${kind}-server`);
}
