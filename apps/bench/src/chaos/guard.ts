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
import { parseCommandLine, integerParser } from '../util/options.ts';
import { type CliProcess, startGuard } from '../scenario/cli-process.ts';

const { each } = parseCommandLine(
  new Command('chaos guard')
    .description('Checks that the guard does not fail over on events that only look like a crash.')
    .option('--each <number>', 'repetitions of each event', integerParser(1, 1000), 5),
).opts<{ each: number }>();

interface Fixture {
  readonly cluster: Cluster;
  readonly master: ClusterNode;
  readonly guard: CliProcess;
  /** A TCP proxy between the guard and the master. Nothing else uses it. */
  readonly proxy: TcpProxy;
}

interface Alarm {
  readonly title: string;
  /** Resolves with the master's downtime in milliseconds, if it was down. */
  readonly trigger: (fixture: Fixture) => Promise<number | void>;
  /** The guard's grace period. Default: 200, which is too short for a restart on a busy machine. */
  readonly graceMs?: number;
}

/** Events that look like a crash of the master. */
const alarms: readonly Alarm[] = [
  {
    title: 'a busy master',
    trigger: async ({ master }) => void (await master.command('EVAL', 'for i = 1, 2e7 do end', 0)),
  },
  {
    title: 'DEBUG SLEEP',
    trigger: async ({ master }) => void (await master.command('DEBUG', 'SLEEP', '0.9')),
  },
  { title: 'SHUTDOWN, and a restart', graceMs: 2000, trigger: restart },
  {
    title: 'a full backlog',
    trigger: async ({ cluster, master }) => {
      await cluster.freeze(master);
      const dial = (): ReturnType<typeof connect> => connect(master.port, master.host).on('error', () => {});
      const sockets = Array.from({ length: 30 }, dial);
      await sleep(800);
      await cluster.thaw(master);
      for (const socket of sockets) socket.destroy();
    },
  },
  {
    title: 'no route from the guard to the master',
    trigger: async ({ proxy }) => {
      await proxy.setMode('refuse');
      await sleep(800);
      await proxy.setMode('pass');
    },
  },
  {
    title: 'a paused guard, and a restart',
    trigger: async (fixture) => {
      fixture.guard.pause();
      await restart(fixture);
      fixture.guard.resume();
      // No downtime is returned, because the guard was paused for the whole restart.
    },
  },
];

async function restart({ cluster, master }: Fixture): Promise<number> {
  const startedAt = performance.now();
  await master.command('SHUTDOWN', 'NOSAVE').catch(() => {});
  await cluster.restart(master);
  return performance.now() - startedAt;
}

for (const alarm of alarms) {
  const counts = { triggered: 0, failovers: 0, excluded: 0 };
  while (counts.triggered < each && counts.excluded <= each) await runUntilFailover(alarm, counts);
  const { triggered, failovers, excluded } = counts;
  const note =
    excluded > 0 ? `, ${excluded} excluded because the master was down for longer than the grace period` : '';
  process.stdout.write(`${alarm.title}: ${triggered} alarms, ${failovers} failovers${note}\n`);
  if (failovers > 0) process.exitCode = 1;
}

/**
 * Triggers false alarms for one guard. `down-after-milliseconds` is 30 s, so only the guard can have started
 * a failover.
 */
async function runUntilFailover(
  { trigger, graceMs = 200 }: Alarm,
  counts: { triggered: number; failovers: number; excluded: number },
): Promise<void> {
  await using cluster = await startCluster({
    downAfterMs: 30_000,
    nodeConfig: { 'enable-debug-command': 'yes', 'repl-diskless-sync-delay': '0', 'tcp-backlog': '2' },
  });
  await using observer = await cluster.observe({ pollMs: 50 });
  const master = await cluster.master();
  await using proxy = await startProxy({ to: master });
  const mapped = `${master.host}:${master.port}=${proxy.host}:${proxy.port}`;
  const flags = ['--map-address', mapped, '--timeout-ms', '500', '--grace-ms', `${graceMs}`];
  await using guard = await startGuard(cluster, flags);
  while (counts.triggered < each && counts.excluded <= each) {
    const downMs = (await trigger({ cluster, master, guard, proxy })) ?? 0;
    await waitForReplicas(master);
    const failedOver = observer.events.some(({ channel }) => channel === '+try-failover');
    // If the master was down for longer than the grace period, a failover is correct. Exclude the event and
    // repeat it.
    const excluded = downMs >= graceMs;
    counts[excluded ? 'excluded' : 'triggered'] += 1;
    if (failedOver && !excluded) counts.failovers += 1;
    if (failedOver) return;
  }
}

/** Resolves when both replicas are connected, so that a failover is possible again, or when the master was replaced. */
async function waitForReplicas(master: ClusterNode): Promise<void> {
  await eventually(async () => {
    const [role, , replicas] = (await master.command('ROLE')) as readonly unknown[];
    return role !== 'master' || (Array.isArray(replicas) && replicas.length === 2);
  });
}
