import { closing } from './closing.ts';
import { crashes } from './crash.ts';
import { rotations } from './credentials.ts';
import { demotions } from './demotion.ts';
import { features } from './features.ts';
import { leaders } from './leader.ts';
import { planned } from './planned.ts';
import { sentinels } from './sentinels.ts';
import { stalls } from './stalls.ts';
import { timeouts } from './timeouts.ts';
import { ScenarioRun, type Scenario } from './scenario.ts';
import type {
  ConformanceHarness,
  ConformanceOptions,
  ConformanceResolver,
  ConformanceRunner,
  ConformanceSentinelSet,
} from './types.ts';

export type {
  ConformanceCapabilities,
  ConformanceClient,
  ConformanceStats,
  ConformanceHarness,
  ConformanceOptions,
  ConformanceResolver,
  ConformanceResolverOptions,
  ConformanceRunner,
  ConformanceSentinelSet,
  ConnectWithCredentials,
  RotatingClient,
} from './types.ts';
export type { Addressing, ClusterOptions, ClusterTls } from '../index.ts';

const groups: Readonly<Record<string, readonly Scenario[]>> = {
  'planned failovers': planned,
  crashes,
  sentinels,
  'leader failures': leaders,
  'unannounced demotions': demotions,
  features,
  closing,
};

/** These groups test only the resolver, and not the adapter. */
const resolverOnly: ReadonlySet<string> = new Set(['sentinels', 'leader failures']);

/** Generous, because a scenario can take long on a busy machine. */
const timeoutMs = 90_000;

/**
 * Registers the tests that every adapter must pass. Each one starts its own Sentinel deployment.
 *
 * @example
 * ```ts
 * import { describe, it } from 'vitest';
 *
 * adapterConformance<Resolver, SentinelSet>({ describe, it }, {
 *   name: 'my-client',
 *   createResolver,
 *   createSentinelSet,
 *   connect: async (resolver, { role }) => wrap(createMyClient(resolver, { role })),
 * });
 * ```
 */
export function adapterConformance<
  Resolver extends ConformanceResolver,
  SentinelSet extends ConformanceSentinelSet,
>(
  runner: ConformanceRunner,
  harness: ConformanceHarness<Resolver, SentinelSet>,
  options: ConformanceOptions = {},
): void {
  const credentials = Object.entries(harness.rotations ?? {}).flatMap(([method, connect]) =>
    rotations(method, connect),
  );
  const all = { ...groups, credentials, timeouts: timeouts(harness), stalls: stalls(options.seed) };
  for (const [group, scenarios] of Object.entries(all)) {
    if (options.scenarios === 'client' && resolverOnly.has(group)) continue;
    const supported = scenarios.filter(
      ({ needs, brief, skip }) =>
        !skip &&
        (needs === undefined || options.capabilities?.[needs] !== false) &&
        (brief || options.scenarios !== 'brief'),
    );
    if (supported.length === 0) continue;
    runner.describe(`${harness.name}: ${group}`, () => {
      for (const scenario of supported) {
        runner.it(scenario.title, () => ScenarioRun.run(scenario, harness, options), timeoutMs);
      }
    });
  }
}
