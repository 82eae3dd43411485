import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Cluster } from '@switchmaster/testing';
import { startOurProxy } from '../clients/proxies.ts';
import type { Access, ClientSpec } from '../clients/types.ts';
import { RemoteProcess } from '../util/remote.ts';
import type { Application, Outcome } from './application.ts';
import { administrator, application, cliEnvironment, startProduction } from './deployment.ts';
import { failOver, type Procedure } from './procedures.ts';

const program = fileURLToPath(new URL('application-main.ts', import.meta.url));
const warmUpMs = 1000;
/** Time for the clients of the old master to reconnect after its demotion, and for the final `loss` event. */
const afterDemotionMs = 2500;

export interface ProductionRun {
  readonly procedure: Procedure;
  /** Writes per second of each client, and as many reads. */
  readonly rate: number;
  /** The clients of each application process. */
  readonly processes: readonly (readonly ClientSpec[])[];
  /** The server's executable. Default: the one that tests use. */
  readonly server?: string | undefined;
}

/** Starts a production deployment, and runs one planned failover on it for each of `numbers`. */
export async function runPlannedFailovers(
  numbers: Iterable<number>,
  run: ProductionRun,
  onResult: (outcomes: readonly Outcome[], number: number) => void,
): Promise<void> {
  const { processes, server } = run;
  await using cluster = await startProduction(server);
  const needsProxy = processes.flat().some(({ startProxy }) => startProxy);
  await using proxy = needsProxy
    ? await startOurProxy(cluster, cliEnvironment(cluster, application))
    : undefined;
  const children = processes.map(() => new RemoteProcess<Application>(program));
  try {
    const { name, sentinels } = cluster;
    const { host, port } = proxy?.address ?? (await cluster.master());
    for (const [i, child] of children.entries())
      for (const spec of processes[i] ?? [])
        await child.call('connect', spec.name, {
          name,
          sentinels,
          address: { host, port },
          access: accessOf(spec),
        });
    for (const number of numbers) onResult(await runFailover(cluster, children, run, number), number);
  } finally {
    await Promise.all(children.map((child) => child[Symbol.asyncDispose]()));
  }
}

function accessOf({ kind, startProxy }: ClientSpec): Access {
  if (startProxy) return { ...application, node: { ...application.node, tls: undefined } };
  // The libraries' own Sentinel clients need other permissions than switchmaster.
  return kind === 'ours' ? application : { ...application, sentinel: administrator.sentinel };
}

async function runFailover(
  cluster: Cluster,
  children: readonly RemoteProcess<Application>[],
  { procedure, rate }: ProductionRun,
  number: number,
): Promise<Outcome[]> {
  const old = await cluster.settled();
  await Promise.all(children.map((child) => child.call('start', number, rate)));
  await sleep(warmUpMs);
  const { host, port } = await failOver(procedure, cluster, old, number);
  await sleep(afterDemotionMs);
  const { username, password, tls } = administrator.node;
  return await Promise.all(
    children.map((child) => child.call('finish', { host, port, username, password, ...tls })),
  );
}
