import type { ConformanceRunner } from '../conformance/types.ts';
import { runDifferential, type DifferentialOptions } from './run.ts';
import { formatReport } from './report.ts';
import type { DifferentialFault, DifferentialHarness } from './types.ts';

/** Options of {@link differentialSuite}. */
export interface DifferentialSuiteOptions extends Pick<DifferentialOptions, 'programs' | 'seed' | 'without'> {
  /** Each fault becomes one test. Default: only `planned`, which takes a few seconds. */
  readonly faults?: readonly DifferentialFault[] | undefined;
}

/** Generous, because shrinking a failing program takes several more failovers. */
const timeoutMs = 300_000;

/**
 * Registers tests that run random programs with the plain client on a server that never fails, and with your client on
 * a deployment that fails midway. Each reply must be the same, or an error. A wrong reply is reported with the few
 * lines that reproduce it.
 *
 * @example
 * ```ts
 * import { describe, it } from 'vitest';
 *
 * differentialSuite({ describe, it }, {
 *   name: 'my-client',
 *   plain: ({ master }) => ({ connect: async () => ofIoredis(new Redis(master)) }),
 *   subject: ({ name, sentinels }) => ({ connect: async () => ofIoredis(createMyClient({ name, sentinels })) }),
 * });
 * ```
 */
export function differentialSuite(
  runner: ConformanceRunner,
  client: DifferentialHarness,
  options: DifferentialSuiteOptions = {},
): void {
  const { faults = ['planned'], ...rest } = options;
  runner.describe(`${client.name}: differential tests`, () => {
    for (const fault of faults) {
      const run = async (): Promise<void> => {
        const result = await runDifferential({ client, fault, ...rest });
        if (result.failures.length > 0) throw new Error(formatReport(result));
      };
      runner.it(titles[fault], run, timeoutMs);
    }
  });
}

const titles: Readonly<Record<DifferentialFault, string>> = {
  planned: 'in a planned failover, replies match those of a server that never fails',
  crash: 'in a crash, replies match those of a server that never fails, or are errors',
  hang: 'while the master hangs, replies match those of a server that never fails, or are errors',
};
