import { expect, test } from 'vitest';
import { runRules } from '../src/diagnosis/run-rules.ts';
import { ofRule } from './doctor-support.ts';
import { config, healthySnapshot, nodes } from './healthy-snapshot.ts';

test.each([
  ['yes', true],
  ['no', false],
])('with appendonly %s, a sync delay of 0 is advised: %s', (appendonly, isAdvised) => {
  const settings = config({ appendonly, 'repl-diskless-sync': 'yes', 'repl-diskless-sync-delay': 5 });
  const [finding] = ofRule(
    'min-replicas',
    runRules(healthySnapshot(nodes({ '10.0.0.2': { config: settings } }))),
  );
  expect(finding?.todo.includes('repl-diskless-sync-delay 0')).toBe(isAdvised);
});
