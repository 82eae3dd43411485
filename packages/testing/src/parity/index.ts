import { retryOnStall } from '../stalls/retry.ts';
import type { ConformanceRunner } from '../conformance/types.ts';
import { compareOptions } from './compare.ts';
import { losesMore } from './regressions.ts';
import { scenarios } from './scenarios.ts';
import type { ParityHarness, OptionSet, ParityScenario } from './types.ts';

export type { ParityClient, ParityHarness, OptionSet, SentinelDeployment, ParityScenario } from './types.ts';

/**
 * Registers tests that run each option set on the plain client and on yours, through a late start, a planned failover,
 * a crash, a hung master and an outage without a master. Both clients are closed at the end. Yours must do at least as
 * well as the plain one.
 */
export function optionParitySuite<Options>(
  runner: ConformanceRunner,
  harness: ParityHarness<Options>,
  sets: readonly OptionSet<Options>[],
  scenarioNames: readonly ParityScenario[] = Object.keys(scenarios) as ParityScenario[],
): void {
  runner.describe(`${harness.name}: options that work with the plain client`, () => {
    for (const scenario of scenarioNames) {
      // An event-loop stall can distort the measured times, so the test is retried after one, but never if
      // writes were lost.
      let hasLostWrites = false;
      const run = async (): Promise<void> => {
        const all = await compareOptions(harness, sets, scenario);
        const worse = all.filter(({ regressions }) => regressions.length > 0);
        if (worse.length === 0) return;
        hasLostWrites = worse.some(({ plain, subject }) => losesMore(plain, subject));
        throw new Error(
          worse.map(({ title, regressions }) => `${title}: ${regressions.join('; ')}`).join('\n'),
        );
      };
      runner.it(scenario, () => retryOnStall(run, { shouldRetry: () => !hasLostWrites }), 300_000);
    }
  });
}
