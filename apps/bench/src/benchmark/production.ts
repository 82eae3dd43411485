import type { ClientSpec } from '../clients/types.ts';
import type { ClientOutcome } from '../production/application.ts';
import { runPlannedFailovers } from '../production/run.ts';
import { scenarioNamed } from '../scenario/scenarios.ts';
import { groupsOf } from './faults.ts';
import { resultOf, type Run, type ScenarioResult } from './results.ts';

/** Measures `SENTINEL FAILOVER` on the production deployment. Each client has its own process. */
export async function measureProduction(specs: readonly ClientSpec[], runs: number): Promise<ScenarioResult> {
  const numbers = Array.from({ length: runs }, (_, i) => i + 1);
  const outcomes: ClientOutcome[] = [];
  for (const group of groupsOf(scenarioNamed('S3'), specs)) {
    const processes = group.map((spec) => [spec]);
    await runPlannedFailovers(numbers, { procedure: 'failover', rate: 100, processes }, (round) =>
      outcomes.push(...round.flatMap(({ clients }) => clients)),
    );
  }
  return {
    scenario: 'production',
    title: 'planned failover on the production deployment',
    figures: [
      { name: 'writePauseMs', title: 'write pause', unit: 'ms' },
      { name: 'readPauseMs', title: 'read pause', unit: 'ms' },
      { name: 'lost', title: 'lost', unit: 'count' },
      { name: 'duplicated', title: 'duplicated', unit: 'count' },
      { name: 'rejected', title: 'rejected', unit: 'count' },
      { name: 'missed', title: 'missed reads', unit: 'count' },
    ],
    clients: specs.map((spec) =>
      resultOf(spec, outcomes.filter(({ client }) => client === spec.name).map(runOf)),
    ),
  };
}

function runOf(outcome: ClientOutcome, index: number): Run {
  const { writePauseMs, readPauseMs, lost, duplicated, rejected, missed } = outcome;
  return { run: index + 1, figures: { writePauseMs, readPauseMs, lost, duplicated, rejected, missed } };
}
