import type { ClientSpec } from '../clients/types.ts';
import type { ClientOutcome } from '../production/application.ts';
import { formatRound } from '../production/format.ts';
import { planRound } from '../production/plan.ts';
import { buildRelease } from '../production/release.ts';
import type { RoundResult } from '../production/round.ts';
import { runRounds } from '../production/run.ts';
import { violationsOf } from '../production/verdict.ts';
import { figures, productionId, publishedFaults } from './production-tables.ts';
import { resultOf, type Run, type ScenarioResult } from './results.ts';

/** Measures the production deployment. All clients go through the same faults, each in its own process. */
export async function measureProduction(
  specs: readonly ClientSpec[],
  runs: number,
  keys: number,
): Promise<ScenarioResult[]> {
  const release = await buildRelease();
  const rounds = Array.from({ length: runs }, (_, i) => i + 1).flatMap((number) =>
    publishedFaults.map(({ kind }) => ({ ...planRound(kind, number), hasPlainClients: true })),
  );
  const results: RoundResult[] = [];
  await runRounds(rounds, {
    processes: specs.map(({ name, kind }) => ({
      release,
      role: kind === 'ours' ? 'running' : 'plain',
      workloads: [name],
    })),
    cli: release.cli,
    keys,
    rate: 100,
    demoteEarly: false,
    onResult: (result) => {
      const violations = violationsOf(result);
      results.push(result);
      process.stderr.write(`${formatRound(result, violations, false)}\n`);
      if (violations.length > 0) process.exitCode = 1;
    },
    onError: (message) => {
      process.stderr.write(`error: ${message}\n`);
      process.exitCode = 1;
    },
  });
  return publishedFaults.map(({ kind, title }) => {
    const outcomes = results
      .filter(({ round }) => round.kind === kind)
      .flatMap(({ processes }) => processes.flatMap(({ clients }) => clients));
    const clients = specs.map((spec) =>
      resultOf(spec, outcomes.filter(({ client }) => client === spec.name).map(runOf)),
    );
    return { scenario: productionId(kind), title, figures, clients };
  });
}

function runOf(outcome: ClientOutcome, index: number): Run {
  const { writePauseMs, readPauseMs, lost, duplicated, hung, missed } = outcome;
  const rejected = outcome.rejected - hung;
  return { run: index + 1, figures: { writePauseMs, readPauseMs, lost, duplicated, rejected, hung, missed } };
}
