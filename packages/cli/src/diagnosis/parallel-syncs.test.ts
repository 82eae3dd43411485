import { expect, test } from 'vitest';
import { aNode, aSentinel, healthySnapshot, masterRow, replicaRow } from '../../test/healthy-snapshot.ts';
import { unreachable } from '../../test/broken-snapshots.ts';
import { formatCommand } from './advice.ts';
import { nodeDown } from './rules/node-down.ts';
import { runRules } from './run-rules.ts';

test.each<[limit: number, down: number, commands: string[] | undefined]>([
  [1, 0, undefined],
  [1, 1, ['SENTINEL SET mymaster parallel-syncs 50']],
  [2, 1, undefined],
  [50, 30, undefined],
  [50, 50, ['SENTINEL SET mymaster parallel-syncs 99']],
  [50, 99, []],
  // The command would overwrite the settings that a switchover has stored.
  [1_000_500_001, 30, undefined],
])('parallel-syncs %i beside %i replicas that are down', (limit, down, commands) => {
  const hosts = Array.from({ length: down }, (_, i) => `10.0.2.${i}`);
  const master = masterRow({ 'parallel-syncs': limit });
  const replicas = hosts.map((host) => replicaRow(host, { flags: 's_down,slave' }));
  const snapshot = healthySnapshot({
    sentinels: [aSentinel(1, { master, replicas })],
    nodes: [...healthySnapshot().nodes, ...hosts.map((host) => aNode(host, { failure: unreachable }))],
  });
  const finding = runRules(snapshot, [nodeDown]).find(({ what }) => what.includes('parallel-syncs'));
  expect(finding && (finding.commands ?? []).map((one) => formatCommand(one))).toEqual(commands);
});
