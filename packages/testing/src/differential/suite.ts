import type { ConformanceRunner } from '../conformance/types.ts';
import { retryOnStall } from '../stalls/retry.ts';
import { runDifferential, type DifferentialOptions, type DifferentialResult } from './run.ts';
import { formatReport } from './report.ts';
import type { DifferentialFault, DifferentialHarness } from './types.ts';

/** Options of {@link differentialSuite}. */
export interface DifferentialSuiteOptions extends Pick<DifferentialOptions, 'programs' | 'seed' | 'without'> {
  /** Each fault becomes one test. Default: only `planned`, which takes a few seconds. */
  readonly faults?: readonly DifferentialFault[] | undefined;
}

/** A client that hears of a promotion later than this may lose writes. */
const stillMs = 40;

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
      const run = async (): Promise<void> => judge(await runDifferential({ client, fault, ...rest }));
      const excuses = (error: unknown): boolean => error instanceof WrongReplies && error.isExcused;
      runner.it(titles[fault], () => retryOnStall(run, { shouldRetry: excuses }), timeoutMs);
    }
  });
}

const titles: Readonly<Record<DifferentialFault, string>> = {
  planned: 'in a planned failover, replies match those of a server that never fails',
  crash: 'in a crash, replies match those of a server that never fails, or are errors',
  hang: 'while the master hangs, replies match those of a server that never fails, or are errors',
};

class WrongReplies extends Error {
  /** Whether this process stood still each time. */
  readonly isExcused: boolean;

  constructor(result: DifferentialResult) {
    super(formatReport(result));
    this.isExcused = result.failures.every(({ stalledMs }) => stalledMs >= stillMs);
  }
}

function judge(result: DifferentialResult): void {
  if (result.failures.length > 0) throw new WrongReplies(result);
}
