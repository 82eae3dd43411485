import type { ConformanceRunner } from '../conformance/types.ts';
import { retryOnStall } from '../stalls/retry.ts';
import { runDifferential, type DifferentialOptions, type DifferentialResult } from './run.ts';
import { formatReport } from './report.ts';
import type { DifferentialFault, DifferentialHarness } from './types.ts';

/** Options of {@link differentialSuite}. */
export interface DifferentialSuiteOptions extends Pick<DifferentialOptions, 'programs' | 'seed' | 'without'> {
  /** Default: `planned` alone, which takes a few seconds. */
  readonly faults?: readonly DifferentialFault[] | undefined;
}

/** A client that hears of a promotion later than this may lose writes. */
const stillMs = 40;

/** Cutting down a program takes some failovers more. */
const timeoutMs = 300_000;

/**
 * Random programs, each played on a plain client with a server that never fails, and on yours with a deployment that fails in the
 * middle. Every answer has to be the same, or an honest error. A wrong one is reported with the few lines that it takes.
 *
 * @example
 * ```ts
 * import { describe, it } from 'vitest';
 *
 * adapterTwins({ describe, it }, {
 *   name: 'my-client',
 *   plain: ({ master }) => ({ connect: async () => ofIoredis(new Redis(master)) }),
 *   tried: ({ name, sentinels }) => ({ connect: async () => ofIoredis(createMyClient({ name, sentinels })) }),
 * });
 * ```
 */
export function differentialSuite(
  runner: ConformanceRunner,
  client: DifferentialHarness,
  options: DifferentialSuiteOptions = {},
): void {
  const { faults = ['planned'], ...rest } = options;
  runner.describe(`${client.name}: twins`, () => {
    for (const fault of faults) {
      const run = async (): Promise<void> => judge(await runDifferential({ client, fault, ...rest }));
      const excuses = (error: unknown): boolean => error instanceof WrongAnswers && error.isExcused;
      runner.it(titles[fault], () => retryOnStall(run, { shouldRetry: excuses }), timeoutMs);
    }
  });
}

const titles: Readonly<Record<DifferentialFault, string>> = {
  planned: 'in a planned failover, programs get the answers of a server that never fails',
  crash: 'in a crash, programs get the answers of a server that never fails, or an error',
  hang: 'while the master hangs, programs get the answers of a server that never fails, or an error',
};

class WrongAnswers extends Error {
  /** Whether this process stood still each time. */
  readonly isExcused: boolean;

  constructor(result: DifferentialResult) {
    super(formatReport(result));
    this.isExcused = result.failures.every(({ stalledMs }) => stalledMs >= stillMs);
  }
}

function judge(result: DifferentialResult): void {
  if (result.failures.length > 0) throw new WrongAnswers(result);
}
