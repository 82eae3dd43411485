import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Address, type Cluster, connectRedis, eventually } from '@switchmaster/testing';
import { type CliProcess, startSwitchmaster } from '../scenario/cli-process.ts';
import type { StartedProxy } from './types.ts';

/** Starts `switchmaster proxy` in a child process. */
export async function startOurProxy(
  { name, sentinels }: Pick<Cluster, 'name' | 'sentinels'>,
  env?: NodeJS.ProcessEnv,
  bundle?: string,
): Promise<StartedProxy & CliProcess> {
  const sentinelFlags = sentinels.flatMap(({ host, port }) => ['--sentinel', `${host}:${port}`]);
  const args = ['proxy', '--listen', '0', '--json', '--name', name, ...sentinelFlags];
  const proxy = await startSwitchmaster(args, undefined, env, bundle);
  const { address } = JSON.parse(proxy.output[0] ?? '') as { address: Address };
  return { ...proxy, address };
}

/** A shell script that kills HAProxy when its stdin closes, which happens when this process exits. */
const supervisorScript = '"$0" -db -f "$1" </dev/null >/dev/null & echo $!; read -r _; kill -9 $!';

/** Starts HAProxy, routing to the node that reports `role:master`. */
export async function startHaproxy({ nodes }: Cluster): Promise<StartedProxy> {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-haproxy-'));
  const address = { host: '127.0.0.1', port: await freePort() };
  const file = join(folder, 'haproxy.cfg');
  writeFileSync(file, configuration(address, nodes));
  // Detached, because Ctrl-C would otherwise kill the shell and leave HAProxy running.
  const child = spawn('sh', ['-c', supervisorScript, 'haproxy', file], {
    stdio: ['pipe', 'pipe', 'ignore'],
    detached: true,
  });
  const [pid] = (await once(child.stdout, 'data')) as [Buffer];
  const stop = async (): Promise<void> => {
    const exited = once(child, 'exit');
    child.stdin.end();
    await exited;
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    // HAProxy starts with all backends up, and routes only to the master after its first health checks.
    const what = 'HAProxy to route to the master (is it installed?)';
    await eventually(() => Promise.all(nodes.map(() => expectMaster(address))), { what });
    return { address, pid: Number(pid), [Symbol.asyncDispose]: stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function expectMaster(address: Address): Promise<void> {
  using client = await connectRedis({ ...address, timeoutMs: 5000 });
  const [role] = (await client.command('ROLE')) as readonly unknown[];
  if (role !== 'master') throw new Error(`HAProxy routed to a ${String(role)}`);
}

/**
 * The common Redis configuration, with shorter check intervals and, like our proxy, one thread. Connections
 * to a node are closed when it stops being master.
 */
function configuration({ host, port }: Address, nodes: readonly Address[]): string {
  return `global
  maxconn 1000
  nbthread 1
defaults
  mode tcp
  timeout connect 1s
  timeout client 1h
  timeout server 1h
listen redis
  bind ${host}:${port}
  option tcp-check
  tcp-check connect
  tcp-check send PING\\r\\n
  tcp-check expect string +PONG
  tcp-check send info\\ replication\\r\\n
  tcp-check expect string role:master
  tcp-check send QUIT\\r\\n
  tcp-check expect string +OK
  default-server check inter 500ms fall 1 rise 1 on-marked-down shutdown-sessions
${nodes.map((node, i) => `  server node${i} ${node.host}:${node.port}`).join('\n')}
`;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}
