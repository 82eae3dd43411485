import { isOnline, maxLagSeconds } from '../../servers/replica-rows.ts';
import { toNumber, type Row } from '../../servers/replies.ts';
import { fromMaster, onlineReplica } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { masterOf } from '../../snapshot/snapshot.ts';
import { bytes, duration, list } from '../../terminal/format.ts';

const maxLagBytes = 10 * 1024 * 1024;

export const replicaLag: Rule = {
  name: 'replica-lag',
  summary: 'Replicas that lag behind their master.',
  evidence: [fromMaster('INFO'), onlineReplica],
  blocksSwitchover: false,
  check(snapshot) {
    const master = masterOf(snapshot);
    const masterOffset = toNumber(master?.info.get('master_repl_offset')) ?? 0;
    const behind = (master?.replicas ?? [])
      .map((row) => describe(row, masterOffset))
      .filter((one) => one !== undefined);
    if (behind.length === 0) return [];
    return [
      {
        severity: 'warning',
        what: `${list(behind.map(({ address, lag }) => `Replica ${address} is ${lag}`))}.`,
        why: 'If the master crashes now and this replica is promoted, the missing writes are lost.',
        todo: 'Check the replica for a slow disk, network or command. To limit the loss, set min-replicas-to-write and min-replicas-max-lag.',
        about: behind.map(({ address }) => address),
      },
    ];
  },
};

function describe(row: Row, masterOffset: number): { address: string; lag: string } | undefined {
  const seconds = toNumber(row.get('lag')) ?? 0;
  const missing = masterOffset - (toNumber(row.get('offset')) ?? masterOffset);
  if (!isOnline(row) || (seconds < maxLagSeconds && missing < maxLagBytes)) return undefined;
  const lag = [
    ...(missing > 0 ? [`${bytes(missing)} behind`] : []),
    ...(seconds >= maxLagSeconds ? [`unresponsive for ${duration(seconds * 1000)}`] : []),
  ];
  return { address: `${row.get('ip')}:${row.get('port')}`, lag: list(lag) };
}
