import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, until } from '@switchmaster/testing';
import type { Client, Contestant } from '../contestants/contestant.ts';

/** What keeps a process busy during a planned failover. */
export interface Burden {
  readonly inFlight: number;
  /** How long the process computes in each turn of its event loop. */
  readonly turnMs: number;
}

export interface BusyOutcome {
  readonly acked: number;
  readonly lost: number;
  readonly failed: number;
  readonly longestTurnMs: number;
}

const patience = { timeoutMs: 60_000 };

/** One planned failover of an empty master. Each write has a key of its own, so the new master's keys tell how many are lost. */
export async function failOverUnder(
  cluster: Cluster,
  name: string,
  { connect }: Contestant,
  burden: Burden,
): Promise<BusyOutcome> {
  const old = await cluster.settled(name);
  const client = await connect({ name, sentinels: cluster.sentinels, address: old });
  const turns = monitorEventLoopDelay({ resolution: 5 });
  const over = new AbortController();
  const counts = { given: 0, acked: 0, failed: 0 };
  const lanes = Array.from({ length: burden.inFlight }, () => write(client, counts, over.signal));
  try {
    await until(() => counts.acked >= burden.inFlight, patience);
    turns.enable();
    lanes.push(compute(burden.turnMs, over.signal));
    await cluster.failover(name);
    const master = await cluster.masterAfter(old);
    over.abort();
    await Promise.all(lanes);
    const { acked, failed } = counts;
    const lost = Math.max(0, acked - Number(await master.command('DBSIZE')));
    // Otherwise the old master would copy all keys during a later failover.
    await master.command('FLUSHALL');
    return { acked, lost, failed, longestTurnMs: turns.max / 1e6 };
  } finally {
    over.abort();
    turns.disable();
    await client.close();
  }
}

async function write(
  client: Client,
  counts: Record<'given' | 'acked' | 'failed', number>,
  over: AbortSignal,
): Promise<void> {
  try {
    while (!over.aborted) {
      await client.set(`${counts.given++}`, '1');
      counts.acked++;
    }
  } catch {
    counts.failed++;
  }
}

async function compute(turnMs: number, over: AbortSignal): Promise<void> {
  if (turnMs === 0) return;
  while (!over.aborted) {
    for (const end = performance.now() + turnMs; performance.now() < end;);
    await sleep(1);
  }
}
