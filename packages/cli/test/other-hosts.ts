import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Cluster, connectRedis, eventually, type Reply, serverBinary } from '@switchmaster/testing';
import { setInfoPeriod } from './switchover-support.ts';

type Command = (...command: readonly [string, ...(string | number)[]]) => Promise<Reply>;

/** Also for the cluster's own sentinels. After a split vote, they wait twice this time before they vote again. */
export const failoverTimeoutMs = 3000;

/** Adds servers on other loopback addresses to a cluster that runs on 127.0.0.1, reusing its ports. */
export class OtherHosts implements AsyncDisposable {
  readonly #cluster: Cluster;
  readonly #processes: ChildProcess[] = [];

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  async startReplica(host: string): Promise<Command> {
    const master = await this.#cluster.master();
    return await this.#start(host, master.port, [
      `replicaof ${master.host} ${master.port}`,
      `replica-announce-ip ${host}`,
      'appendonly yes',
      'repl-diskless-sync no',
    ]);
  }

  async startSentinel(host: string): Promise<void> {
    const { name, sentinels } = this.#cluster;
    const master = await this.#cluster.master();
    const lines = [
      `sentinel monitor ${name} ${master.host} ${master.port} 2`,
      `sentinel down-after-milliseconds ${name} 1000`,
      `sentinel failover-timeout ${name} ${failoverTimeoutMs}`,
      `sentinel announce-ip ${host}`,
    ];
    const command = await this.#start(host, sentinels[0]?.port ?? 0, lines, '--sentinel');
    await setInfoPeriod([{ command }], 'PUBLISH-PERIOD', 100);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const server of this.#processes) {
      const exited = once(server, 'exit');
      if (server.kill('SIGKILL')) await exited;
    }
  }

  async #start(
    host: string,
    port: number,
    lines: readonly string[],
    ...flags: readonly string[]
  ): Promise<Command> {
    const folder = join(this.#cluster.folder, `${host}-${port}`);
    await mkdir(folder);
    const file = join(folder, 'redis.conf');
    await writeFile(file, [`bind ${host}`, `port ${port}`, 'protected-mode no', ...lines, ''].join('\n'));
    this.#processes.push(spawn(serverBinary(), [file, ...flags], { cwd: folder, stdio: 'ignore' }));
    // One connection per command, because a promotion closes all connections.
    const send: Command = async (...command) => {
      using client = await connectRedis({ host, port });
      return await client.command(...command);
    };
    await eventually(() => send('PING'));
    return send;
  }
}
