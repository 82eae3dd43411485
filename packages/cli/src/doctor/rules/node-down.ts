import { formatAddress } from '@switchmaster/core';
import { resetSentinels } from '../sentinel-reset.ts';
import { type MasterState, masterState } from '../outage.ts';
import type { Finding, Rule } from '../rule.ts';
import { isDown, masterOf, type NodeSnapshot, replicasOf, type Snapshot } from '../snapshot.ts';
import { recoveryAdvice } from '../recovery-advice.ts';
import { failureReason } from '../format.ts';

export const nodeDown: Rule = {
  name: 'node-down',
  summary: 'Nodes that neither the sentinels nor we can reach, and a master that hangs.',
  check(snapshot) {
    const replicas = replicasOf(snapshot).filter((node) => isDown(snapshot, node));
    return [...aboutMaster(snapshot), ...replicas.map((node) => aboutReplica(node, snapshot))];
  },
};

const signs: Readonly<Partial<Record<MasterState, string>>> = {
  dead: 'is down',
  gone: 'is out of reach',
  hung: 'hangs: it takes connections, and answers nothing',
};

function aboutMaster(snapshot: Snapshot): Finding[] {
  const master = masterOf(snapshot);
  const sign = signs[masterState(snapshot)];
  if (!master || sign === undefined) return [];
  return [
    {
      severity: 'problem',
      what: `The master ${formatAddress(master.address)} ${sign}: ${failureReason(master.failure)}.`,
      why: 'Nothing can be written until a replica is promoted.',
      todo: recoveryAdvice(snapshot),
      about: [formatAddress(master.address)],
    },
  ];
}

function aboutReplica(node: NodeSnapshot, snapshot: Snapshot): Finding {
  return {
    severity: 'warning',
    what: `Replica ${formatAddress(node.address)} is down: ${failureReason(node.failure)}.`,
    why: 'There is one less to promote, and one less copy of the data.',
    todo: resetSentinels('Start it again.', snapshot, 'Is it gone for good?', [node]),
    about: [formatAddress(node.address)],
  };
}
