import { availableParallelism } from 'node:os';
import type { ClientSpec } from '../clients/types.ts';
import { median } from '../util/numbers.ts';
import { outageOf } from '../scenario/gap.ts';
import type { WriterResult, Mode } from '../scenario/messages.ts';
import { failoverOf, runScenario, type ScenarioRun } from '../scenario/run.ts';
import type { Scenario } from '../scenario/scenarios.ts';
import { type Quantity, resultOf, type Run, type ScenarioResult } from './results.ts';

export interface FaultOptions {
  readonly mode: Mode;
  readonly runs: number;
  /** Also counts runs during which the machine was overloaded or the sentinels failed over twice. */
  readonly busy: boolean;
}

/**
 * All clients need CPU at the same moment of a failover. With more clients per core, the results would
 * measure CPU contention.
 */
const clientsPerCore = 5;
/** A median event-loop stall above this means that the machine, not a client, was the bottleneck. */
const stallThresholdMs = 100;

const quantities: readonly Quantity[] = [
  { name: 'outage', title: 'outage', unit: 'ms' },
  { name: 'acked', title: 'acknowledged', unit: 'count' },
  { name: 'lost', title: 'lost', unit: 'count' },
  { name: 'rejected', title: 'rejected', unit: 'count' },
  { name: 'hung', title: 'hung', unit: 'count' },
  { name: 'failovers', title: 'failovers', unit: 'count' },
  { name: 'stalled', title: 'event-loop stall', unit: 'ms' },
];

/** Runs a scenario several times. Clients share the servers unless the scenario says otherwise. */
export async function measureFault(
  scenario: Scenario,
  selected: readonly ClientSpec[],
  { runs, busy, ...options }: FaultOptions,
): Promise<ScenarioResult> {
  const mode = scenario.mode ?? options.mode;
  const clients = selected.filter(({ startProxy }) => mode !== 'reads' || !startProxy);
  const runsByClient = new Map<string, Run[]>(clients.map(({ name }) => [name, []]));
  for (let run = 1; run <= runs; run++)
    for (const group of groupsOf(scenario, clients)) {
      // The switchmaster clients stop writing to the old master before the promotion, so only runs with other clients wait
      // for the demotion. If a switchmaster client stayed on the old master, its later writes would still
      // count as lost.
      const demotes = scenario.demotes === true && group.some(({ kind }) => kind !== 'ours');
      const scenarioRun = await runScenario({ scenario: { ...scenario, demotes }, clients: group, mode });
      const apart = busy ? undefined : exclusionReason(scenarioRun, mode);
      for (const [{ name }, result] of scenarioRun.results ?? [])
        runsByClient
          .get(name)
          ?.push({ run, figures: measurementsOf(result, scenarioRun), errors: result.errors, apart });
    }
  return {
    scenario: scenario.id,
    variant: mode,
    title: `${scenario.title} (${scenario.action})`,
    figures: quantities,
    clients: clients.map((client) => resultOf(client, runsByClient.get(client.name) ?? [])),
  };
}

/**
 * Groups the clients that share a deployment. In a planned failover, only the switchmaster clients are
 * sensitive to millisecond timing. The other clients share one deployment, unless their load would saturate
 * it.
 */
export function groupsOf(
  { needsOwnServers, mode }: Scenario,
  clients: readonly ClientSpec[],
): ClientSpec[][] {
  const alone = clients.filter(({ kind }) => needsOwnServers && (kind === 'ours' || mode === 'bulk'));
  const others = clients.filter((client) => !alone.includes(client));
  const size = clientsPerCore * availableParallelism();
  const shared = Array.from({ length: Math.ceil(others.length / size) }, (_, i) =>
    others.slice(i * size, (i + 1) * size),
  );
  return [...alone.map((client) => [client]), ...shared];
}

function exclusionReason(scenarioRun: ScenarioRun, mode: Mode): string | undefined {
  if (failoverOf(scenarioRun).superseded) return 'the sentinels failed over twice';
  const medianStallMs = median(
    [...(scenarioRun.results?.values() ?? [])].map(({ maxStallMs }) => maxStallMs),
  );
  return medianStallMs > stallThresholdMs && mode !== 'bulk'
    ? `event loops stalled for ${Math.round(medianStallMs)} ms`
    : undefined;
}

function measurementsOf(
  result: WriterResult,
  { observer, faultAt, endAt = faultAt }: ScenarioRun,
): Run['figures'] {
  const { acks, acked, lost, failed: rejected, hung, maxStallMs } = result;
  const { ms, hasRecovered } = outageOf(acks, { from: faultAt, to: endAt });
  const failovers = observer.events.filter(({ channel }) => channel === '+selected-slave').length;
  return { outage: hasRecovered ? ms : null, acked, lost, rejected, hung, failovers, stalled: maxStallMs };
}
