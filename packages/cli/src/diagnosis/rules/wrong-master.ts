import { formatAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import { replicate } from '../advice.ts';
import { backupOf } from '../backup.ts';
import { masterIsHealthy, sentinelsAgree } from '../preconditions.ts';
import {
  deletionQuestion,
  hasUnrelatedData,
  isAheadOfPromotion,
} from '../../snapshot/replication-history.ts';
import { nodeAt } from '../../snapshot/upstream.ts';
import { fromReplica } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  isSameProcess,
  masterOf,
  type NodeSnapshot,
  replicasOf,
  type Snapshot,
} from '../../snapshot/snapshot.ts';

export const wrongMaster: Rule = {
  name: 'wrong-master',
  summary: 'Replicas that replicate a node other than the master.',
  evidence: [fromReplica('ROLE')],
  blocksSwitchover: false,
  check(snapshot) {
    const master = masterOf(snapshot);
    if (!master) return [];
    return [
      ...replicasOf(snapshot).flatMap((node) => checkReplica(node, master, snapshot)),
      ...snapshot.unmonitored.flatMap((node) => checkUnmonitored(node, master, snapshot)),
    ];
  },
};

function checkReplica(node: NodeSnapshot, master: NodeSnapshot, snapshot: Snapshot): Finding[] {
  const { address, replicates } = node;
  if (!replicates || sameAddress(replicates, master.address)) return [];
  const upstream = nodeAt(snapshot, replicates);
  // A node may have several addresses.
  if (upstream && isSameProcess(upstream, master)) return [];
  const mayHaveOwnData = hasUnrelatedData(node, master) || isAheadOfPromotion(node, master);
  const questions = [
    !upstream && `Is ${formatAddress(replicates)} a different node, and not a second address of the master?`,
    mayHaveOwnData && deletionQuestion(node),
  ];
  return [
    {
      severity: 'warning',
      what: `Replica ${formatAddress(address)} replicates ${formatAddress(replicates)} instead of the master ${formatAddress(master.address)}.`,
      why: 'It receives new writes late, or not at all.',
      todo: {
        backup: mayHaveOwnData ? backupOf(node, snapshot) : undefined,
        text: 'Make it replicate the master. The sentinels can wait for their failover-timeout before they do so.',
        question: questions.filter(Boolean).join(' ') || undefined,
        commands: replicate([node], master),
        preconditions: [masterIsHealthy, sentinelsAgree],
      },
      about: [formatAddress(address)],
    },
  ];
}

/** Sentinels discover only the direct replicas of the master. */
function checkUnmonitored(node: NodeSnapshot, master: NodeSnapshot, snapshot: Snapshot): Finding[] {
  const { address, replicates } = node;
  const upstream = replicates && nodeAt(snapshot, replicates);
  if (!upstream || upstream.role !== 'replica' || isSameProcess(upstream, master)) return [];
  return [
    {
      severity: 'note',
      what: `${formatAddress(address)} is a replica of the replica ${formatAddress(upstream.address)}.`,
      why: 'The sentinels do not know it, so they never promote or reconfigure it.',
      todo: {
        text: 'Make it replicate the master, unless the chain is intended (for example, for a backup replica).',
        question: hasUnrelatedData(node, master) ? deletionQuestion(node) : undefined,
        commands: replicate([node], master),
        preconditions: [masterIsHealthy, sentinelsAgree],
      },
      about: [formatAddress(address)],
    },
  ];
}
