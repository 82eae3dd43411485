// Writes at a fixed rate in its own process, and sends the throughput and the p99 latency to its parent.

import { setTimeout as sleep } from 'node:timers/promises';
import { clientSpec } from '../clients/index.ts';
import type { Client, Deployment } from '../clients/types.ts';
import { serveCalls } from '../util/remote.ts';
import { writesPerSecond } from './conditions.ts';

export interface PacedResult {
  readonly perSecond: number;
  readonly p99Ms: number;
}

const value = 'x'.repeat(32);
const warmUpMs = 500;
/** A write that fails, or has no reply this long after the run, is not completed. */
const drainMs = 1000;

let client: Client;

export type PacedHost = { connect: typeof connect; write: typeof write };

serveCalls<PacedHost>(() => ({ connect, write }));

async function connect(name: string, deployment: Deployment): Promise<void> {
  client = await clientSpec(name).connect(deployment);
  await write(warmUpMs);
}

/** Latency counts from the time at which a write was due, so it includes the stalls of this process. */
async function write(forMs: number): Promise<PacedResult> {
  const count = Math.round((forMs * writesPerSecond) / 1000);
  const startAt = performance.now();
  const dueAt = (n: number): number => startAt + (n * 1000) / writesPerSecond;
  const latenciesMs = new Map<number, number>();
  const writes: Promise<unknown>[] = [];
  for (; writes.length < count; await sleep(1)) {
    for (let n = writes.length; n < count && dueAt(n) <= performance.now(); n++) {
      const record = (): unknown => latenciesMs.set(n, performance.now() - dueAt(n));
      writes.push(client.set(`key${n % 1000}`, value).then(record, () => {}));
    }
  }
  await Promise.race([Promise.all(writes), sleep(drainMs)]);
  const endAt = performance.now();
  const sorted = writes.map((_, n) => latenciesMs.get(n) ?? endAt - dueAt(n)).toSorted((a, b) => a - b);
  return {
    perSecond: (latenciesMs.size * 1000) / (endAt - startAt),
    p99Ms: sorted[Math.floor(count * 0.99)] ?? NaN,
  };
}
