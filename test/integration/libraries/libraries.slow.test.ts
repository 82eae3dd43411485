// Each library runs on the plain client and on ours, set up as the manual says. Ours must be no worse for its user.
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { isFullRun } from '@switchmaster/test-support/test-level';
import { startCluster, type ClusterNode } from '@switchmaster/testing';
import { beforeAll, describe, expect, test } from 'vitest';
import { RemoteProcess } from '@switchmaster/bench/util/remote';
import type { Application, Kind, Outcomes } from './application.ts';
import { situations, type Situation } from './situations.ts';
import { libraries } from './table.ts';
import type { Outcome } from './trial.ts';

const file = await bundleProgram('test/integration/libraries/application.ts');

/** A passing run does not wait this long. `finish` ends before BullMQ would recover a stalled job. */
const timeoutMs = { prepare: 60_000, finish: 25_000, defeated: 2000 } as const;

async function awaitReplica(master: ClusterNode): Promise<void> {
  using client = await master.client({ timeoutMs: 30_000 });
  await client.command('SET', 'marker', 1);
  expect(await client.command('WAIT', 1, 20_000)).toBe(1);
}

/** Runs all libraries through one situation, on one deployment. */
async function run({ name, act, defeatsPlainClient }: Situation): Promise<Record<Kind, Outcomes>> {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  const master = await cluster.settled();
  const deployment = { name: cluster.name, sentinels: [...cluster.sentinels] };
  await using ours = new RemoteProcess<Application>(file, { stderr: 'pipe' });
  await using plain = new RemoteProcess<Application>(file, { stderr: 'pipe' });
  const signal = (which: NodeJS.Signals): void => [ours, plain].forEach((one) => one.kill(which));
  try {
    const late = await Promise.all([
      ours.call('prepare', 'ours', deployment, name, timeoutMs.prepare),
      plain.call('prepare', 'plain', deployment, name, timeoutMs.prepare),
    ]);
    expect(late).toEqual([[], []]);
    await awaitReplica(master);
    await act({
      cluster,
      master,
      signal,
      proceed: () => Promise.all([ours.call('proceed'), plain.call('proceed')]),
    });
    const [oursOutcomes, plainOutcomes] = await Promise.all([
      ours.call('finish', timeoutMs.finish),
      plain.call('finish', defeatsPlainClient ? timeoutMs.defeated : timeoutMs.finish),
    ]);
    return { ours: oursOutcomes, plain: plainOutcomes };
  } finally {
    signal('SIGKILL');
  }
}

/**
 * The problems of ours that the plain client does not excuse. It never excuses a lost or stuck item, because the manual
 * promises more. What happens to both at random is not compared.
 */
function regressions(ours: Outcome, plain: Outcome, { repeatsWrites }: Situation): Partial<Outcome> {
  const random = repeatsWrites && { repeated: ours.repeated, rejected: ours.rejected };
  const allowed: Outcome = { ...plain, lost: [], stuck: [], ...random };
  const problems = Object.keys(ours) as (keyof Outcome)[];
  return Object.fromEntries(
    problems.filter((one) => ours[one].length > allowed[one].length).map((one) => [one, ours[one]]),
  );
}

describe.each(situations.filter(({ isRequired }) => isRequired || isFullRun))('$name', (situation) => {
  let outcomes: Record<Kind, Outcomes>;
  beforeAll(async () => void (outcomes = await run(situation)), 180_000);

  test.each(libraries.map(({ name }) => name))('%s', (name) => {
    const [ours, plain] = [outcomes.ours[name], outcomes.plain[name]] as [Outcome, Outcome];
    expect(regressions(ours, plain, situation)).toEqual({});
  });
});
