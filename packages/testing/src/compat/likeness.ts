/* The deprecated entry point `/likeness`. Its successor is `/parity`. */
import type { ConformanceRunner } from '../conformance/types.ts';
import * as parity from '../parity/index.ts';

export type { OptionSet, SentinelDeployment } from '../parity/index.ts';

/** @deprecated Use `RunResult` from `/parity`. */
export type Course = parity.RunResult;
/** @deprecated Use `ParityClient` from `/parity`. */
export type LikenessClient = parity.ParityClient;
/** @deprecated Use `ParityScenario` from `/parity`. */
export type Situation = parity.ParityScenario;

/** @deprecated Use `ParityHarness` from `/parity`, where `tried` is named `subject`. */
export interface LikenessHarness<Options> {
  readonly name: string;
  plain(deployment: parity.SentinelDeployment, options: Options): LikenessClient;
  tried(deployment: parity.SentinelDeployment, options: Options): LikenessClient;
}

/** @deprecated Use `ParityResult` from `/parity`. */
export interface Likeness {
  readonly title: string;
  readonly plain: Course;
  readonly tried: Course;
  readonly complaints: readonly string[];
}

/** @deprecated Use `compareOptions()` from `/parity`. */
export async function compareOptions<Options>(
  harness: LikenessHarness<Options>,
  sets: readonly parity.OptionSet<Options>[],
  situation: Situation,
): Promise<readonly Likeness[]> {
  const results = await parity.compareOptions(upgrade(harness), sets, situation);
  return results.map(({ subject, regressions, ...rest }) => ({
    ...rest,
    tried: subject,
    complaints: regressions,
  }));
}

/** @deprecated Use `optionParitySuite()` from `/parity`. */
export function adapterLikeness<Options>(
  runner: ConformanceRunner,
  harness: LikenessHarness<Options>,
  sets: readonly parity.OptionSet<Options>[],
  situations?: readonly Situation[],
): void {
  parity.optionParitySuite(runner, upgrade(harness), sets, situations);
}

function upgrade<Options>(harness: LikenessHarness<Options>): parity.ParityHarness<Options> {
  return { name: harness.name, plain: harness.plain.bind(harness), subject: harness.tried.bind(harness) };
}
