import { describe, expect, it } from 'vitest';
import { aNode, aSentinel, info, masterRow } from '../../test/healthy-snapshot.ts';
import { unreachable } from '../../test/broken-snapshots.ts';
import { formatCommand } from './advice.ts';
import type { NodeSnapshot, Snapshot } from './snapshot.ts';
import { recoveryAdvice } from './recovery-advice.ts';

const dead = (host: string): NodeSnapshot =>
  aNode(host, { failure: unreachable, role: undefined, replicates: undefined, info: new Map() });

/** The master is dead, and the sentinels have noticed. */
function outageOf(nodes: readonly NodeSnapshot[], others: readonly NodeSnapshot[] = []): Snapshot {
  const master = masterRow({ flags: 'master,s_down,o_down', 's-down-time': 60_000 });
  const sentinels = [1, 2, 3].map((number) => aSentinel(number, { master, replicas: [] }));
  return { name: 'mymaster', at: 0, nodes: [dead('10.0.0.1'), ...nodes], unmonitored: others, sentinels };
}

function promoted(host: string, formerId: string): NodeSnapshot {
  const ids = { master_replid: 'b'.repeat(40), master_replid2: formerId.repeat(40) };
  return aNode(host, { role: 'master', replicates: undefined, info: info(host, ids) });
}

describe('the way out of an outage', () => {
  it.each<[string, Snapshot, string]>([
    [
      'the only copy replicates a replica that is dead',
      outageOf([], [aNode('10.0.0.3', { replicates: { host: '10.0.0.2', port: 6379 } })]),
      'REPLICAOF NO ONE at 10.0.0.3',
    ],
    [
      'the only copy was promoted by hand',
      outageOf([promoted('10.0.0.2', 'a'), dead('10.0.0.3')]),
      'SENTINEL REMOVE mymaster at 10.0.1.1',
    ],
    [
      'the only copy was promoted by hand, and the sentinels have forgotten it',
      outageOf([], [promoted('10.0.0.2', 'a')]),
      'SENTINEL REMOVE mymaster at 10.0.1.1',
    ],
    [
      'a replica was started again without its configuration',
      outageOf([promoted('10.0.0.2', '0'), dead('10.0.0.3')]),
      'No replica answers either.',
    ],
  ])('%s', (_, snapshot, expected) => {
    const advice = recoveryAdvice(snapshot);
    const [first] = typeof advice === 'string' ? [] : advice.commands;
    const said = typeof advice === 'string' ? advice : first && `${formatCommand(first)} at ${first.at.host}`;
    expect(said).toContain(expected);
  });
});
