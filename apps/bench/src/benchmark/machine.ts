import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { serverBinary } from '@switchmaster/testing';

const libraries = ['ioredis', 'redis', '@valkey/valkey-glide', '@keyv/redis'];

/** Describes the CPU and the versions of Node.js, the server and the client libraries in one line. */
export function describeMachine(): string {
  // `Redis server v=7.0.15 sha=…`
  const server = execFileSync(serverBinary(), ['--version'], { encoding: 'utf8' });
  const [, name = 'server', version = server.trim()] = /^(\w+) server v=(\S+)/.exec(server) ?? [];
  return [
    `${cpus()[0]?.model ?? 'unknown processor'}, ${cpus().length} cores`,
    `Node ${process.versions.node}`,
    `${name} ${version}`,
    ...libraries.map((library) => `${library} ${versionOf(library)}`),
  ].join(', ');
}

/** Reads the file directly, because some packages do not export their `package.json`. */
function versionOf(name: string): string {
  const file = new URL(`../../node_modules/${name}/package.json`, import.meta.url);
  return (JSON.parse(readFileSync(file, 'utf8')) as { version: string }).version;
}
