import { runCrashes } from '../chaos/crashes.ts';
import { clientSpec } from '../clients/index.ts';
import { resultOf, type ScenarioResult } from './results.ts';

const setups = {
  'switchmaster-ioredis6': { client: 'ioredis', durable: undefined },
  'switchmaster-ioredis6-durable': { client: 'ioredis', durable: { replicas: 1 } },
} as const;

const kills = 10;

/** Counts the writes that ten crashes lose in total, with and without `durable`. */
export async function measureDurable(): Promise<ScenarioResult> {
  const crashes = await runCrashes(Object.values(setups), kills);
  const names = ['acked', 'lost', 'rejected'] as const;
  const clients = Object.entries(setups).map(([client, setup]) => {
    const own = crashes.filter((crash) => crash.setup === setup);
    const sums = names.map((name) => [name, own.reduce((sum, crash) => sum + crash[name], 0)] as const);
    return resultOf(clientSpec(client), [{ run: 1, figures: Object.fromEntries(sums) }]);
  });
  return {
    scenario: 'durable',
    title: `${kills} crashes with 50 writes in flight`,
    figures: names.map((name) => ({ name, title: name, unit: 'count' })),
    clients,
  };
}
