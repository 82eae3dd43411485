import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { startCluster } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { at } from './support.ts';

const manifest = await readFile(new URL('../../../docs/kubernetes/redis.yaml', import.meta.url), 'utf8');
const hook = /stop\.sh: \|\n((?: {4}.*\n)+)/.exec(manifest)?.[1] ?? 'exit 1';

it.runIf(process.platform === 'linux').each([
  { sentinels: 2, leader: "another pod's sentinel" },
  { sentinels: 1, leader: 'its own sentinel if there is no other' },
])(
  "the manifest's preStop hook fails over only in the master's pod, at $leader, and waits for the end",
  async ({ sentinels }) => {
    await using cluster = await startCluster({ replicas: 1, sentinels });
    const sentinel = at(cluster.sentinelHandles, 0);
    const leader = at(cluster.sentinelHandles, sentinels - 1);
    const reportedPort = async (): Promise<unknown> =>
      sentinel.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', cluster.name);
    const old = await cluster.master();
    const replica = at(
      cluster.nodes.filter((node) => node !== old),
      0,
    );
    // All nodes share one host here, so the port identifies the pod.
    const runInPodOf = (port: number): Promise<unknown> =>
      promisify(execFile)('sh', [
        '-c',
        hook
          .replace('$(hostname).redis', String(port))
          .replaceAll('-p 6379', `-h ${old.host} -p ${port}`)
          .replaceAll('-p 26379', `-h ${sentinel.host} -p ${sentinel.port}`)
          .replaceAll('mymaster', cluster.name),
      ]);

    const pauses = async (): Promise<number> =>
      JSON.stringify(await old.command('SLOWLOG', 'GET', 10_000)).split('"PAUSE","2000","WRITE"').length - 1;
    await old.command('CONFIG', 'SET', 'slowlog-max-len', 10_000);
    await old.command('CONFIG', 'SET', 'slowlog-log-slower-than', 0);

    await runInPodOf(replica.port);
    expect(await reportedPort()).toContain(String(old.port));

    await Promise.all([runInPodOf(old.port), runInPodOf(old.port)]);
    expect(await reportedPort()).toContain(String(replica.port));
    expect(JSON.stringify(await leader.command('SENTINEL', 'MASTER', cluster.name))).not.toContain(
      'failover_in_progress',
    );
    // Only the container whose failover was accepted pauses writes.
    expect(await pauses()).toBe(1);
    expect(leader.process.logTail(100)).toContain('+promoted-slave');
  },
);
