import { setTimeout as sleep } from 'node:timers/promises';
import { startCluster } from '@switchmaster/testing';
import type { Client, ClientSpec } from '../clients/types.ts';
import type { Scenario } from '../scenario/scenarios.ts';
import { resultOf, type Run, type ScenarioResult } from './results.ts';

const intervalMs = 5;
const beforeFaultMs = 1000;
const afterFaultMs = 7000;
/** An entry is deleted this long after it was written, so that a fault can come in between. */
const lifetimeMs = 500;

/** Runs caches through one fault, and measures the slowest read and the deleted entries that are served again. */
export async function measureCaches(
  scenario: Scenario,
  specs: readonly ClientSpec[],
): Promise<ScenarioResult> {
  await using cluster = await startCluster({ downAfterMs: 1000 });
  const master = await cluster.settled();
  const deployment = { name: cluster.name, sentinels: cluster.sentinels, address: master };
  const caches = await Promise.all(
    specs.map(async (spec) => ({ spec, cache: await spec.connect(deployment) })),
  );
  try {
    const fault = sleep(beforeFaultMs).then(() => scenario.fault(cluster, master));
    const measured = caches.map(async ({ spec, cache }) =>
      resultOf(spec, [{ run: 1, figures: await runLoad(cache, spec.name) }]),
    );
    const [clients] = await Promise.all([Promise.all(measured), fault]);
    return {
      scenario: `cache-${scenario.id}`,
      title: `cache stores, ${scenario.title}`,
      figures: [
        { name: 'slowestRead', title: 'slowest read', unit: 'ms' },
        { name: 'deleted', title: 'deleted', unit: 'count' },
        { name: 'servedAgain', title: 'served again', unit: 'count' },
      ],
      clients,
    };
  } finally {
    await Promise.all(caches.map(({ cache }) => cache.close()));
  }
}

/** In each turn, reads and writes a new entry, and later deletes it. */
async function runLoad(cache: Client, prefix: string): Promise<Run['figures']> {
  const operations: Promise<unknown>[] = [];
  const deleted: string[] = [];
  const readsMs: number[] = [];
  const endAt = performance.now() + beforeFaultMs + afterFaultMs;
  for (let turn = 0; performance.now() < endAt; turn++, await sleep(intervalMs)) {
    const [key, at] = [`${prefix}:${turn}`, performance.now()];
    const remove = async (): Promise<void> => {
      await sleep(lifetimeMs);
      await cache.remove?.(key);
      deleted.push(key);
    };
    operations.push(
      cache
        .get(key)
        .finally(() => readsMs.push(performance.now() - at))
        .catch(() => {}),
      cache
        .set(key, 'value')
        .then(remove)
        .catch(() => {}),
    );
  }
  await Promise.all(operations);
  const values = (await cache.readBack?.(deleted)) ?? [];
  const servedAgain = values.filter((value) => value !== null).length;
  return { slowestRead: Math.max(...readsMs), deleted: deleted.length, servedAgain };
}
