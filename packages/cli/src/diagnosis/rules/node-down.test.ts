import { expect, test } from 'vitest';
import { unreachable } from '../../../test/broken-snapshots.ts';
import { aNode, aSentinel, healthySnapshot, replicaRow } from '../../../test/healthy-snapshot.ts';
import { aContext } from '../../../test/program.ts';
import { createOutput } from '../../terminal/output.ts';
import { renderReport } from '../../commands/doctor/render.ts';
import { runRules } from '../run-rules.ts';
import { nodeDown } from './node-down.ts';

test.each([
  [['s_down,slave'], ['Was it decommissioned?']],
  [['s_down,slave', 's_down,slave'], ['Were all of them decommissioned?']],
  // Only this host cannot reach the third.
  [['s_down,slave', 's_down,slave', 'slave'], []],
])('for unreachable replicas with the flags %j, SENTINEL RESET is offered with %j', (allFlags, questions) => {
  const replicas = allFlags.map((flags, i) => replicaRow(`10.0.2.${i}`, { flags }));
  const nodes = allFlags.map((_, i) => aNode(`10.0.2.${i}`, { failure: unreachable }));
  const snapshot = healthySnapshot({
    sentinels: [aSentinel(1, { replicas })],
    nodes: [...healthySnapshot().nodes, ...nodes],
  });
  const output = createOutput(aContext().context, {});
  const report = renderReport(snapshot, runRules(snapshot, [nodeDown]), {
    areRulesNamed: false,
    ...output,
    width: 200,
    lines: () => [],
  });
  expect(report.match(/W\w+ [\w ]+ decommissioned\?(?= If so, run)/g) ?? []).toEqual(questions);
});
