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

export const servers = sources.flatMap(({ names }) => names).toSorted();

/** The servers that this machine can download. Prints to stderr what the others would need. */
export function availableServers() {
  return sources.flatMap(({ names, has, needs }) => {
    if (has()) return names;
    process.stderr.write(`matrix: skipping ${names.join(', ')}, which need ${needs}\n`);
    return [];
  });
}

/** Returns the path of a server, downloading it if necessary. */
export function findServer(name) {
  if (name === 'redis-8') return findServer(hasConda() ? 'redis-8.8' : 'redis-8.0');
  if (name === 'valkey-9') return findServer(hasConda() ? 'valkey-9.0' : 'valkey-9.1');
  const source = sources.find(({ names }) => names.includes(name));
  if (!source) throw new Error(`Unknown server ${name}. Use one of ${servers.join(', ')}, or a path.`);
  if (!source.has())
    throw new Error(`${name} needs ${source.needs}. Alternatively, pass the path of a server.`);
  return source.get(name);
}

function condaServer(name) {
  const [kind, version] = name.split('-');
  return condaProgram(`${kind}-server=${version}`, `${kind}-server`);
}
