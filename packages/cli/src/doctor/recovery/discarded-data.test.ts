import { expect, it } from 'vitest';
import { healthySnapshot, info, nodes } from '../../../test/healthy-snapshot.ts';
import { runRules } from '../run-rules.ts';
import type { NodeSnapshot, Snapshot } from '../snapshot.ts';

type Fields = Record<string, string | number>;

/** The master has restarted from a snapshot of 100 keys, and its replicas have a higher offset. */
function restarted(linkDownSeconds: number, fields: Fields, more: Partial<NodeSnapshot> = {}): Snapshot {
  const master = info('10.0.0.1', {
    role: 'master',
    uptime_in_seconds: linkDownSeconds,
    db0: 'keys=5000',
    rdb_last_load_keys_loaded: 100,
    master_replid: 'bb',
    master_replid2: 'aa',
    second_repl_offset: 101,
    ...fields,
  });
  const replica = info('10.0.0.2', {
    db0: 'keys=100',
    master_replid: 'aa',
    slave_repl_offset: 200,
    master_link_status: 'down',
    master_link_down_since_seconds: linkDownSeconds,
  });
  return healthySnapshot(
    nodes({
      '10.0.0.1': { info: master, replicas: [], ...more },
      '10.0.0.2': { info: replica },
      '10.0.0.3': { info: replica },
    }),
  );
}

const adviceOf = (rule: string, snapshot: Snapshot): string | undefined =>
  runRules(snapshot).find((finding) => finding.rule === rule)?.todo;

it.each<[string, number, Fields]>([
  ['has no position', 5, { second_repl_offset: -1 }],
  ['may lack only hello messages', 5, {}],
  ['started empty an hour ago', 3600, { rdb_last_load_keys_loaded: 0 }],
  ['has refused writes for an hour', 3600, { min_slaves_good_slaves: 0 }],
])('the operator chooses if a restarted master %s', (_, seconds, fields) => {
  const snapshot = restarted(seconds, fields);
  expect(adviceOf('replica-link', snapshot)).toMatch(/^Back up .*1:6379 has 5000 keys.*2:6379 has 100 keys/);
  expect(runRules(snapshot).flatMap(({ commands }) => commands)).toEqual([]);
});

it('a master that has just started empty is replaced', () => {
  expect(adviceOf('replica-link', restarted(5, { rdb_last_load_keys_loaded: 0 }))).toMatch(/^Promote/);
});
