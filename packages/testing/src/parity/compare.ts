import { setTimeout as sleep } from 'node:timers/promises';
import { startCluster } from '../cluster/start-cluster.ts';
import { findRegressions } from './regressions.ts';
import { Probe } from './probe.ts';
import { scenarios } from './scenarios.ts';
import type { RunResult, ParityHarness, OptionSet, ParityScenario } from './types.ts';

/** The results of one option set, for the plain client and for yours. */
export interface ParityResult {
  readonly title: string;
  readonly plain: RunResult;
  readonly subject: RunResult;
  /** The ways in which your client is worse. Empty if it is at least as good, or if the difference is declared. */
  readonly regressions: readonly string[];
}

/** Runs one scenario with every option set, on both the plain client and yours. */
export async function compareOptions<Options>(
  harness: ParityHarness<Options>,
  sets: readonly OptionSet<Options>[],
  scenario: ParityScenario,
): Promise<readonly ParityResult[]> {
  const { cluster: options, before, fault, durationMs, startsLate } = scenarios[scenario];
  await using cluster = await startCluster(options);
  await before?.(cluster);
  const deployment = { name: cluster.name, sentinels: cluster.sentinels };
  const pairs = sets.map((set, i) => ({
    set,
    plain: new Probe(harness.plain(deployment, set.options), `plain${i}:`),
    subject: new Probe(harness.subject(deployment, set.options), `subject${i}:`),
  }));
  const probes = pairs.flatMap(({ plain, subject }) => [plain, subject]);
  // Start one client at a time, so that they do not slow each other down. In `late start`, `start()` is not awaited.
  for (const probe of probes) await (startsLate ? Promise.race([probe.start(), sleep(1)]) : probe.start());
  await sleep(500);
  for (const probe of probes) probe.markFault();
  await fault(cluster);
  await sleep(durationMs);
  await Promise.all(probes.map((probe) => probe.end()));
  const master = scenario === 'no master' ? undefined : await (await cluster.settled()).client();
  try {
    return await Promise.all(
      pairs.map(async ({ set, ...pair }) => {
        const [plain, subject] = await Promise.all([pair.plain.result(master), pair.subject.result(master)]);
        const regressions = set.differs?.[scenario] === undefined ? findRegressions(plain, subject) : [];
        return { title: set.title, plain, subject, regressions };
      }),
    );
  } finally {
    master?.close();
  }
}
