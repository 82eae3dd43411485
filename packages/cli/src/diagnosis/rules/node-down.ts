import { formatAddress } from '@switchmaster/core';
import { resetSentinels } from '../sentinel-reset.ts';
import { type MasterState, masterState } from '../../snapshot/master-state.ts';
import { checkParallelSyncs } from '../parallel-syncs.ts';
import { fromSentinel } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { isDown, masterOf, type NodeSnapshot, replicasOf, type Snapshot } from '../../snapshot/snapshot.ts';
import { recoveryAdvice } from '../recovery/advice.ts';
import { failureReason } from '../../terminal/format.ts';

export const nodeDown: Rule = {
  name: 'node-down',
  summary: 'Nodes that are down, and a master that hangs.',
  evidence: [fromSentinel('SENTINEL REPLICAS')],
  blocksSwitchover: true,
  check(snapshot) {
    const replicas = replicasOf(snapshot).filter((node) => isDown(snapshot, node));
    return [
      ...masterDown(snapshot),
      ...replicas.map((node) => replicaDown(node, replicas, snapshot)),
      ...checkParallelSyncs(snapshot, replicas),
    ];
  },
};

const symptoms: Readonly<Partial<Record<MasterState, string>>> = {
  dead: 'is down',
  unreachable: 'is unreachable',
  hung: 'accepts connections but does not reply',
};

function masterDown(snapshot: Snapshot): Finding[] {
  const master = masterOf(snapshot);
  const symptom = symptoms[masterState(snapshot)];
  if (!master || symptom === undefined) return [];
  return [
    {
      severity: 'problem',
      what: `Master ${formatAddress(master.address)} ${symptom}: ${failureReason(master.failure)}.`,
      why: 'Writes are unavailable until it returns or a replica is promoted.',
      todo: recoveryAdvice(snapshot),
      about: [formatAddress(master.address)],
    },
  ];
}

function replicaDown(node: NodeSnapshot, down: readonly NodeSnapshot[], snapshot: Snapshot): Finding {
  return {
    severity: 'warning',
    what: `Replica ${formatAddress(node.address)} is down: ${failureReason(node.failure)}.`,
    why: 'The deployment has one fewer copy of the data, and one fewer replica that can be promoted.',
    todo: restartOrForget(down, snapshot),
    about: [formatAddress(node.address)],
  };
}

/** A reset drops every replica that is down. So all get the same advice, which the report prints once. */
function restartOrForget(down: readonly NodeSnapshot[], snapshot: Snapshot): Finding['todo'] {
  if (down.length === 1)
    return resetSentinels(
      'Restart it, or make the sentinels forget it.',
      snapshot,
      'Was it decommissioned?',
      down,
    );
  const text = 'Restart the replicas that are down, or make the sentinels forget them.';
  return resetSentinels(text, snapshot, 'Were all of them decommissioned?', down);
}
