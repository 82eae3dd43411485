import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Observer } from '@switchmaster/testing';
import type { ClientStats } from './client-host.ts';
import type { ClientProcess } from './client-process.ts';
import type { Plan } from './plan.ts';
import { type Servers, UnsettledError } from './servers.ts';
import { isResetAfterSelection, violations } from './invariants.ts';

export interface EpisodeResult {
  readonly number: number;
  readonly plan: Plan;
  readonly clientStats: readonly ClientStats[];
  /** Faults that could not be injected, such as a failover while another is in progress. */
  readonly refused: readonly string[];
  readonly violations: readonly string[];
  /** Why the writes could not be verified, if `SENTINEL RESET` has broken the deployment. */
  readonly skipped: string | undefined;
  /** The longest event-loop stall of this process. */
  readonly maxStallMs: number;
  readonly tookMs: number;
}

export interface EpisodeContext {
  readonly servers: Servers;
  readonly clients: ClientProcess;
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
  const clientStats: ClientStats[] = [];
  const problems: string[] = [];
  const refused: string[] = [];
  let firstFaultMs = beganMs;
  let skipped: string | undefined;
  try {
    await clients.call('start', `chaos:${number}`, perSecond);
    await clients.call('more', 20);
    firstFaultMs = performance.now();
    refused.push(...(await injectFaults(context, plan)));
    await servers.restore();
    await clients.call('more', 50);
    await clients.call('stop', 30_000);
    // A sentinel that saw the master down can still begin a failover after the restore.
    const master = await servers.settled();
    clientStats.push(...(await clients.verify(master.addresses.listen)));
    await clients.call('fillJournals');
    await servers.flush();
  } catch (error) {
    if (error instanceof UnsettledError && isResetAfterSelection(observer.events)) skipped = error.message;
    else problems.push(messageOf(error));
  }
  delay.disable();
  const maxStallMs = Math.round(delay.max / 1e6);
  const masterChangesMs = [...masterRoleChanges(observer), ...replicaSelections(observer)];
  problems.push(...violations({ plan, beganMs: firstFaultMs, masterChangesMs, clientStats, maxStallMs }));
  const tookMs = performance.now() - beganMs;
  return { number, plan, clientStats, refused, violations: problems, skipped, maxStallMs, tookMs };
}

/** Resolves when the faults are injected and the stalls are over. Returns the faults that could not be injected. */
async function injectFaults({ servers, clients }: EpisodeContext, { steps }: Plan): Promise<string[]> {
  const refused: string[] = [];
  let stalls: Promise<unknown> = Promise.resolve();
  for (const { fault, afterMs, random, stall } of steps) {
    // A stall continues during the following faults. Stalls are chained, because the first SIGCONT would end them all.
    if (stall) {
      const due = sleep(Math.max(0, afterMs + stall.startMs));
      // If the client process has died, the next call reports it.
      stalls = Promise.all([stalls, due]).then(() => clients.stall(stall).catch(() => {}));
    }
    await sleep(afterMs);
    await fault
      .inject(servers, random)
      .catch((error: unknown) => refused.push(`${fault.name}: ${messageOf(error)}`));
  }
  await stalls;
  return refused;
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
