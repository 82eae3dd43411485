import { execFile } from 'node:child_process';
import { readdirSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, type ClusterNode, until } from '@switchmaster/testing';
import { type CliProcess, startSwitchmaster } from '../scenario/cli-process.ts';
import { cliEnvironment, downAfterMs } from './deployment.ts';
import type { FaultKind, Round } from './plan.ts';

export interface Target {
  readonly cluster: Cluster;
  readonly master: ClusterNode;
  /** The index of the sentinel that leads the failover, where it can be chosen. */
  readonly leader: number;
  /** The path of the CLI. */
  readonly cli: string;
}

export const faults: Readonly<Record<FaultKind, (target: Target, round: Round) => Promise<unknown>>> = {
  switchover,
  failover: ({ cluster, leader }) => cluster.failover(undefined, { via: leader }),
  coordinated: ({ cluster, leader }) =>
    cluster.sentinelCommand(leader, 'SENTINEL', 'FAILOVER', cluster.name, 'COORDINATED'),
  crash: ({ cluster, master }) => cluster.kill(master),
  'guarded-crash': ({ cluster, master }) => cluster.kill(master),
  hang: ({ cluster, master }) => cluster.freeze(master),
  restart: (target) => restart(target),
  'lossy-restart': lossyRestart,
  'late-restart': lateRestart,
  'frozen-leader': freezeLeader,
};

/** systemd's default. */
const restartDelayMs = 100;

async function restart({ cluster, master }: Target, delayMs = restartDelayMs): Promise<void> {
  await cluster.kill(master);
  await sleep(delayMs);
  await cluster.restart(master);
}

/** The master returns without its last half second of writes, as if they had not reached the disk. */
async function lossyRestart(target: Target): Promise<void> {
  const [, folder] = (await target.master.command('CONFIG', 'GET', 'dir')) as [string, string];
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.aof'))
    .map((name) => ({ path: join(folder, name), size: statSync(join(folder, name)).size }));
  await sleep(500);
  await target.cluster.kill(target.master);
  for (const { path, size } of files) truncateSync(path, size);
  await restart(target);
}

/** Sentinels reconnect only once a second, so they may replace the master although it is back. */
async function lateRestart(target: Target, { restartLeadMs }: Round): Promise<void> {
  await restart(target, downAfterMs - restartLeadMs);
  // Until the election starts, the deployment would look settled.
  await sleep(restartLeadMs + 1500);
}

/** The leader stops between the promotion and its announcement. It resumes in TILT mode, and so never announces. */
async function freezeLeader({ cluster, leader }: Target): Promise<void> {
  const sentinel = cluster.sentinelHandles[leader];
  if (!sentinel) throw new Error(`There is no sentinel ${leader}.`);
  let isPromoting = false;
  using events = await sentinel.client({ onMessage: () => (isPromoting = true) });
  await events.command('SUBSCRIBE', '+failover-state-wait-promotion');
  await cluster.failover(undefined, { via: leader });
  await until(() => isPromoting, { intervalMs: 5, what: 'the promotion' });
  // The leader publishes the event before it sends the command.
  await sleep(30);
  await cluster.freeze(sentinel);
  await sleep(3000);
  await cluster.thaw(sentinel);
}

function switchover({ cluster, cli }: Target): Promise<void> {
  const args = [cli, 'switchover', '--yes', ...deploymentFlags(cluster)];
  return new Promise((resolve, reject) => {
    execFile(process.execPath, args, { env: cliEnvironment(cluster, 'default') }, (error, stdout, stderr) =>
      error ? reject(new Error(`The switchover failed:\n${stdout}${stderr}`.trimEnd())) : resolve(),
    );
  });
}

export function startGuard({ cluster, cli }: Target): Promise<CliProcess> {
  const args = ['guard', ...deploymentFlags(cluster)];
  return startSwitchmaster(
    args,
    (line) => line.includes('the master is'),
    cliEnvironment(cluster, 'default'),
    cli,
  );
}

function deploymentFlags({ name, sentinelHandles }: Cluster): string[] {
  return ['--name', name, '--sentinel', sentinelHandles.map(({ address }) => address).join(',')];
}
