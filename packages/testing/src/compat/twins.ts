/* The deprecated entry point `/twins`. Its successor is `/differential`. */
import type { ConformanceRunner } from '../conformance/types.ts';
import * as differential from '../differential/index.ts';
import type { Step } from '../differential/steps/index.ts';
import type { Args } from '../differential/types.ts';

export { ofAddress, ofGlide, ofIoredis, ofNodeRedis } from '../differential/index.ts';
export type { DifferentialClient, DifferentialFault } from '../differential/index.ts';
export type { GlideLibrary, GlideLike, IoredisLike, NodeRedisLike } from '../differential/index.ts';

/** @deprecated Use `DifferentialClient` from `/differential`. */
export type TwinClient = differential.DifferentialClient;
/** @deprecated Use `DifferentialDeployment` from `/differential`. */
export type TwinDeployment = differential.DifferentialDeployment;
/** @deprecated Use `DifferentialFault` from `/differential`. */
export type TwinFault = differential.DifferentialFault;
/** @deprecated Use `DifferentialSuiteOptions` from `/differential`. */
export type TwinsOptions = differential.DifferentialSuiteOptions;

/** @deprecated Use `DifferentialSide` from `/differential`. */
export interface TwinSide {
  connect(): Promise<TwinClient>;
  close?(): Promise<void>;
}

/** @deprecated Use `DifferentialHarness` from `/differential`, where `tried` is named `subject`. */
export interface TwinHarness {
  readonly name: string;
  plain(deployment: TwinDeployment): TwinSide | Promise<TwinSide>;
  tried(deployment: TwinDeployment): TwinSide | Promise<TwinSide>;
}

/** @deprecated Use `DifferentialOptions` from `/differential`, where `atOnce` is named `concurrency`. */
export interface PlayOptions extends Omit<differential.DifferentialOptions, 'client' | 'concurrency'> {
  readonly client: TwinHarness;
  readonly atOnce?: number | undefined;
}

/** A step that also has the old names of `args` and `commands`. */
type LegacyStep<S = Step> = S extends { readonly args: Args }
  ? S & { readonly words: Args }
  : S extends { readonly commands: readonly Args[] }
    ? S & { readonly all: readonly Args[] }
    : S;

/** @deprecated Use `DifferentialFailure` from `/differential`. */
export interface Finding {
  readonly name: string;
  readonly program: { readonly steps: readonly LegacyStep[]; readonly faultAt: number };
  readonly complaint: { readonly at: number; readonly expected: unknown; readonly got: unknown };
  readonly repeats: number | undefined;
  readonly stoodStillMs: number;
}

/** @deprecated Use `DifferentialResult` from `/differential`. */
export interface TwinVerdict {
  readonly programs: number;
  readonly findings: readonly Finding[];
  readonly errors: ReadonlyMap<string, number>;
}

/** @deprecated Use `runDifferential()` from `/differential`. */
export async function playTwins({ client, atOnce, ...options }: PlayOptions): Promise<TwinVerdict> {
  const { failures, ...result } = await differential.runDifferential({
    ...options,
    client: upgrade(client),
    concurrency: atOnce,
  });
  return { ...result, findings: failures.map(toFinding) };
}

/** @deprecated Use `formatReport()` from `/differential`. */
export function reportOf({ findings, ...result }: TwinVerdict): string {
  return differential.formatReport({ ...result, failures: findings.map(toFailure) });
}

/** @deprecated Use `differentialSuite()` from `/differential`. */
export function adapterTwins(runner: ConformanceRunner, client: TwinHarness, options?: TwinsOptions): void {
  differential.differentialSuite(runner, upgrade(client), options);
}

function upgrade(harness: TwinHarness): differential.DifferentialHarness {
  return { name: harness.name, plain: harness.plain.bind(harness), subject: harness.tried.bind(harness) };
}

function toFinding(failure: differential.DifferentialFailure): Finding {
  const { name, program, mismatch, reproductions, stalledMs } = failure;
  return {
    name,
    program: { ...program, steps: program.steps.map(toLegacyStep) },
    complaint: { at: mismatch.at, expected: mismatch.expected, got: mismatch.actual },
    repeats: reproductions,
    stoodStillMs: stalledMs,
  };
}

function toFailure({
  name,
  program,
  complaint,
  repeats,
  stoodStillMs,
}: Finding): differential.DifferentialFailure {
  const mismatch = { at: complaint.at, expected: complaint.expected, actual: complaint.got };
  return { name, program, mismatch, reproductions: repeats, stalledMs: stoodStillMs };
}

function toLegacyStep(step: Step): LegacyStep {
  if ('args' in step) return { ...step, words: step.args };
  return 'commands' in step ? { ...step, all: step.commands } : step;
}
