import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Cluster,
  type ClusterNode,
  eventually,
  startCluster,
  startProxy,
  type TcpProxy,
} from '@switchmaster/testing';
import { Command } from 'commander';
import { read, wholeNumber } from '../program/options.ts';
import { type Started, startGuard } from '../trial/switchmaster.ts';

const { each } = read(
  new Command('chaos guard')
    .description('False alarms for the guard: what looks like a crash, and is none.')
    .option('--each <number>', 'how often each kind', wholeNumber(1, 1000), 5),
).opts<{ each: number }>();

interface Scene {
  readonly cluster: Cluster;
  readonly master: ClusterNode;
  readonly guard: Started;
  /** The proxy through which the guard alone reaches the master. */
  readonly way: TcpProxy;
}

interface Alarm {
  readonly title: string;
  /** Resolves with how long the master was gone, in milliseconds, if it was gone. */
  readonly give: (scene: Scene) => Promise<number | void>;
  /** The guard's `--grace`. Default: 200, which a restart on a busy machine exceeds. */
  readonly graceMs?: number;
}

/** Events that look like a crash of the master. */
const alarms: readonly Alarm[] = [
  {
    title: 'a busy master',
    give: async ({ master }) => void (await master.command('EVAL', 'for i = 1, 2e7 do end', 0)),
  },
  { title: 'DEBUG SLEEP', give: async ({ master }) => void (await master.command('DEBUG', 'SLEEP', '0.9')) },
  { title: 'SHUTDOWN, and a restart', graceMs: 2000, give: restart },
  {
    title: 'a full backlog',
    give: async ({ cluster, master }) => {
      await cluster.freeze(master);
      const dial = (): ReturnType<typeof connect> => connect(master.port, master.host).on('error', () => {});
      const sockets = Array.from({ length: 30 }, dial);
      await sleep(800);
      await cluster.thaw(master);
      for (const socket of sockets) socket.destroy();
    },
  },
  {
    title: "a lost route on the guard's side",
    give: async ({ way }) => {
      await way.setMode('refuse');
      await sleep(800);
      await way.setMode('pass');
    },
  },
  {
    title: 'a paused guard, and a restart',
    give: async (scene) => {
      scene.guard.pause();
      await restart(scene);
      scene.guard.resume();
      // The guard was paused, so the master was not gone for it.
    },
  },
];

async function restart({ cluster, master }: Scene): Promise<number> {
  const begun = performance.now();
  await master.command('SHUTDOWN', 'NOSAVE').catch(() => {});
  await cluster.restart(master);
  return performance.now() - begun;
}

for (const alarm of alarms) {
  const sum = { given: 0, failovers: 0, late: 0 };
  while (sum.given < each && sum.late <= each) await playUntilFailover(alarm, sum);
  const { given, failovers, late } = sum;
  const apart = late > 0 ? `, ${late} more in which the master was gone for longer than the grace` : '';
  process.stdout.write(`${alarm.title}: ${given} alarms, ${failovers} failovers${apart}\n`);
  if (failovers > 0) process.exitCode = 1;
}

/** Gives alarms to one guard. The sentinels wait for 30 s before they fail over, so every failover is the guard's. */
async function playUntilFailover(
  { give, graceMs = 200 }: Alarm,
  sum: { given: number; failovers: number; late: number },
): Promise<void> {
  await using cluster = await startCluster({
    downAfterMs: 30_000,
    nodeConfig: { 'enable-debug-command': 'yes', 'repl-diskless-sync-delay': '0', 'tcp-backlog': '2' },
  });
  await using observer = await cluster.observe({ pollMs: 50 });
  const master = await cluster.master();
  await using way = await startProxy({ to: master });
  const mapped = `${master.host}:${master.port}=${way.host}:${way.port}`;
  const flags = ['--map-address', mapped, '--timeout-ms', '500', '--grace', `${graceMs}`];
  await using guard = await startGuard(cluster, flags);
  while (sum.given < each && sum.late <= each) {
    const goneMs = (await give({ cluster, master, guard, way })) ?? 0;
    await isWell(master);
    const failedOver = observer.events.some(({ channel }) => channel === '+try-failover');
    // An alarm in which the master was gone for longer than the grace was not false. It is given again.
    const late = goneMs >= graceMs;
    sum[late ? 'late' : 'given'] += 1;
    if (failedOver && !late) sum.failovers += 1;
    if (failedOver) return;
  }
}

/** Resolves when both replicas are connected, so that a failover is possible again, or when the master was replaced. */
async function isWell(master: ClusterNode): Promise<void> {
  await eventually(async () => {
    const [role, , replicas] = (await master.command('ROLE')) as readonly unknown[];
    return role !== 'master' || (Array.isArray(replicas) && replicas.length === 2);
  });
}
