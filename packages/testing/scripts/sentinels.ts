// pnpm sentinels [PORT…]: runs the deployment that the examples in the documentation use, until Ctrl-C.

import { spawnSync } from 'node:child_process';
import { resolveOptions } from '../src/cluster/cluster-options.ts';
import type { Cluster } from '../src/cluster/cluster.ts';
import { Servers } from '../src/cluster/servers.ts';
import { startOn } from '../src/cluster/start-cluster.ts';
import { documentedPorts, isFree } from '../src/process/ports.ts';

const host = '127.0.0.1';
const usage = `usage: npx --yes pnpm@12 sentinels [PORT…]
Runs a master, two replicas and a sentinel on each port until Ctrl-C. Default: ${documentedPorts.join(' ')}`;

function parsePorts(args: readonly string[]): readonly number[] {
  const ports = args.map(Number);
  const isValid = ports.every((port) => Number.isInteger(port) && port >= 1024 && port <= 65_535);
  if (!isValid || new Set(ports).size < ports.length)
    throw new Error(`Expected different ports from 1024 to 65535, got '${args.join(' ')}'.\n${usage}`);
  return ports.length > 0 ? ports : documentedPorts;
}

async function start(ports: readonly number[]): Promise<Cluster> {
  for (const port of ports) {
    if (!(await isFree(host, port)))
      throw new Error(
        `Port ${port} is in use. Stop the program that listens on it, or pass other ports.\n${usage}`,
      );
  }
  // The nodes have the settings of docs/compose.yaml.
  const nodeConfig = { appendonly: 'yes', 'repl-backlog-size': '64mb' };
  const options = resolveOptions({ sentinels: ports.length, failoverTimeoutMs: 5000, nodeConfig });
  return await startOn(options, new Servers(options), ports);
}

/** A server that was unpacked without root comes without a command-line client on `PATH`. */
function failoverCommand({ name, sentinels: [sentinel] }: Cluster): string {
  const command = `SENTINEL FAILOVER ${name}`;
  const client = ['redis-cli', 'valkey-cli'].find((one) => spawnSync(one, ['--version']).status === 0);
  return client
    ? `${client} -p ${sentinel?.port} ${command}`
    : `node -e 'net.connect(${sentinel?.port}, "${host}").on("data", function (reply) { console.log(String(reply)); this.end() }).write("${command}\\n")'`;
}

async function serve(ports: readonly number[]): Promise<void> {
  const interrupted = new Promise((resolve) => process.on('SIGINT', resolve).on('SIGTERM', resolve));
  await using cluster = await start(ports);
  process.stdout.write(`Master name  ${cluster.name}
Sentinels    ${cluster.sentinelHandles.map(({ address }) => address).join(', ')}
Nodes        ${cluster.nodes.map(({ address }) => address).join(', ')}
Logs         ${cluster.folder}

To start a failover, run this in another terminal:
  ${failoverCommand(cluster)}

Ctrl-C stops the servers and deletes their data.
`);
  // Neither the servers nor a signal handler keep this process alive.
  const keepAlive = setInterval(() => {}, 60_000);
  await interrupted;
  clearInterval(keepAlive);
}

const args = process.argv.slice(2);
try {
  if (args.includes('--help') || args.includes('-h')) process.stdout.write(`${usage}\n`);
  else await serve(parsePorts(args));
} catch (error) {
  process.stderr.write(`error: ${error instanceof Error ? error.message : String(error)}\n`);
  // The kit kills the servers that have started when this process exits.
  process.exitCode = 1;
}
