import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ClusterNode, type Observer, Writer } from '@switchmaster/testing';
import type { Client } from '../clients/types.ts';
import type { Plan } from './plan.ts';
import type { Servers } from './servers.ts';
import { type ClientStats, violations } from './invariants.ts';

export interface EpisodeResult {
  readonly number: number;
  readonly plan: Plan;
  readonly clientStats: readonly ClientStats[];
  /** Faults that could not be injected, such as a failover while another is in progress. */
  readonly refused: readonly string[];
  readonly violations: readonly string[];
  /** The longest event-loop stall of this process. */
  readonly maxStallMs: number;
  readonly tookMs: number;
}

export interface EpisodeContext {
  readonly servers: Servers;
  readonly clients: Readonly<Record<string, Client>>;
  readonly perSecond: number;
}

/** Injects the planned faults, restores the deployment, and verifies every acknowledged write. */
export async function runEpisode(
  context: EpisodeContext,
  number: number,
  plan: Plan,
): Promise<EpisodeResult> {
  const { servers, clients, perSecond } = context;
  const beganMs = performance.now();
  const delay = monitorEventLoopDelay({ resolution: 5 });
  delay.enable();
  await using observer = await servers.cluster.observe();
  const writers = Object.entries(clients).map(([name, client]) => {
    const set = (key: string, value: string): Promise<unknown> => client.set(key, value);
    return { name, client, writer: new Writer({ set, prefix: `chaos:${number}:${name}:`, perSecond }) };
  });
  const forEachWriter = (action: (writer: Writer) => Promise<void>): Promise<unknown> =>
    Promise.all(writers.map(({ writer }) => action(writer)));
  const clientStats: ClientStats[] = [];
  const problems: string[] = [];
  const refused: string[] = [];
  let firstFaultMs = beganMs;
  try {
    for (const { writer } of writers) writer.start();
    await forEachWriter((writer) => writer.more(20));
    firstFaultMs = performance.now();
    for (const { fault, afterMs, random } of plan.steps) {
      await sleep(afterMs);
      await fault
        .inject(servers, random)
        .catch((error: unknown) => refused.push(`${fault.name}: ${messageOf(error)}`));
    }
    const master = await servers.restore();
    await forEachWriter((writer) => writer.more(50, { timeoutMs: 30_000 }));
    await forEachWriter((writer) => writer.stop({ timeoutMs: 30_000 }));
    for (const { name, client, writer } of writers) {
      const { acks: _, ...stats } = await writer.check(client.readBack ?? ((keys) => valuesOn(master, keys)));
      clientStats.push({ client: name, stats });
    }
    await master.command('FLUSHALL');
  } catch (error) {
    problems.push(messageOf(error));
  } finally {
    await forEachWriter((writer) => writer.stop({ timeoutMs: 0 }));
  }
  delay.disable();
  const maxStallMs = Math.round(delay.max / 1e6);
  const masterChangesMs = [...masterRoleChanges(observer), ...replicaSelections(observer)];
  problems.push(...violations({ plan, beganMs: firstFaultMs, masterChangesMs, clientStats, maxStallMs }));
  const tookMs = performance.now() - beganMs;
  return { number, plan, clientStats, refused, violations: problems, maxStallMs, tookMs };
}

export async function valuesOn(master: ClusterNode, keys: readonly string[]): Promise<(string | null)[]> {
  return (await master.command('MGET', ...keys)) as (string | null)[];
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function masterRoleChanges(observer: Observer): number[] {
  const masters = new Set<string>();
  return observer.roleChanges.flatMap(({ node, role, atMs }) => {
    const wasMaster = masters.has(node);
    if (role === 'master') masters.add(node);
    else masters.delete(node);
    return wasMaster === (role === 'master') ? [] : [atMs];
  });
}

/** Sentinel may select an old master that was never demoted. It then becomes master without a role change. */
function replicaSelections({ events }: Observer): number[] {
  return events.filter(({ channel }) => channel === '+selected-slave').map(({ atMs }) => atMs);
}
