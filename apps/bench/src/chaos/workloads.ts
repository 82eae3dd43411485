import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, until } from '@switchmaster/testing';
import type { Client, ClientSpec } from '../clients/types.ts';

/** The load on a client process during a planned failover. */
export interface Workload {
  readonly inFlight: number;
  /** CPU work per event-loop iteration. */
  readonly blockMs: number;
}

export interface BusyOutcome {
  readonly acked: number;
  readonly lost: number;
  readonly failed: number;
  readonly maxStallMs: number;
}

const longWait = { timeoutMs: 60_000 };

/**
 * Runs one planned failover, starting from an empty master. Each write uses a new key, so `DBSIZE` on the new
 * master shows how many were lost.
 */
export async function failOverUnder(
  cluster: Cluster,
  name: string,
  { connect }: ClientSpec,
  workload: Workload,
): Promise<BusyOutcome> {
  const old = await cluster.settled(name);
  const client = await connect({ name, sentinels: cluster.sentinels, address: old });
  const loopDelay = monitorEventLoopDelay({ resolution: 5 });
  const stop = new AbortController();
  const counts = { sent: 0, acked: 0, failed: 0 };
  const workers = Array.from({ length: workload.inFlight }, () => write(client, counts, stop.signal));
  try {
    await until(() => counts.acked >= workload.inFlight, longWait);
    loopDelay.enable();
    workers.push(blockEventLoop(workload.blockMs, stop.signal));
    await cluster.failover(name);
    const master = await cluster.masterAfter(old);
    stop.abort();
    await Promise.all(workers);
    const { acked, failed } = counts;
    const lost = Math.max(0, acked - Number(await master.command('DBSIZE')));
    // Otherwise the old master's full resync would slow down a later failover.
    await master.command('FLUSHALL');
    return { acked, lost, failed, maxStallMs: loopDelay.max / 1e6 };
  } finally {
    stop.abort();
    loopDelay.disable();
    await client.close();
  }
}

async function write(
  client: Client,
  counts: Record<'sent' | 'acked' | 'failed', number>,
  stop: AbortSignal,
): Promise<void> {
  try {
    while (!stop.aborted) {
      await client.set(`${counts.sent++}`, '1');
      counts.acked++;
    }
  } catch {
    counts.failed++;
  }
}

async function blockEventLoop(blockMs: number, stop: AbortSignal): Promise<void> {
  if (blockMs === 0) return;
  while (!stop.aborted) {
    for (const end = performance.now() + blockMs; performance.now() < end;);
    await sleep(1);
  }
}
