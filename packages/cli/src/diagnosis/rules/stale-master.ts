import { formatAddress } from '@switchmaster/core';
import { type Advice, replicate } from '../advice.ts';
import { backupOf } from '../backup.ts';
import { masterState } from '../../snapshot/master-state.ts';
import { masterIsHealthy, sentinelsAgree } from '../preconditions.ts';
import { deletionQuestion, hasUnrelatedData, keyCount } from '../../snapshot/replication-history.ts';
import { recoveryAdvice } from '../recovery/advice.ts';
import { fromNode } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { resetSentinels } from '../sentinel-reset.ts';
import {
  isSameProcess,
  masterOf,
  type NodeSnapshot,
  replicasOf,
  type Snapshot,
} from '../../snapshot/snapshot.ts';

export const staleMaster: Rule = {
  name: 'stale-master',
  summary: 'A second master, a master that is a replica, or a master that is also listed as its own replica.',
  evidence: [fromNode('ROLE')],
  blocksSwitchover: true,
  check(snapshot) {
    const master = masterOf(snapshot);
    const state = masterState(snapshot);
    // In an outage, an unmonitored node may be the real master.
    const otherMasters = [
      ...replicasOf(snapshot),
      ...(state === 'healthy' ? snapshot.unmonitored : []),
    ].filter((node) => node.role === 'master' && !(master && isSameProcess(node, master)));
    const aliases = snapshot.nodes.filter((node) => master && node !== master && isSameProcess(node, master));
    return [
      ...(master && state === 'replica' ? [masterIsReplica(master, snapshot)] : []),
      ...aliases.map((alias) => masterAlias(alias, snapshot)),
      ...otherMasters.map((node) => secondMaster(node, snapshot)),
    ];
  },
};

function masterIsReplica(master: NodeSnapshot, snapshot: Snapshot): Finding {
  const address = formatAddress(master.address);
  const upstream = master.replicates ? ` of ${formatAddress(master.replicates)}` : '';
  return {
    severity: 'problem',
    what: `The sentinels report ${address} as the master, but it is a replica${upstream}.`,
    why: 'Clients connect to a node that rejects their writes (READONLY).',
    todo: recoveryAdvice(snapshot),
    about: [address],
  };
}

function masterAlias({ address }: NodeSnapshot, snapshot: Snapshot): Finding {
  return {
    severity: 'problem',
    what: `The sentinels list ${formatAddress(address)} as a replica, but it is a second address of the master (same run_id).`,
    why: 'They will make the master a replica of itself, which stops all writes.',
    todo: resetSentinels('Make the sentinels forget that address.', snapshot),
    about: [formatAddress(address)],
  };
}

function secondMaster(node: NodeSnapshot, snapshot: Snapshot): Finding {
  const master = masterOf(snapshot);
  const address = formatAddress(node.address);
  return {
    severity: 'problem',
    what: `${address} is a master, but the sentinels report ${master ? formatAddress(master.address) : 'another node'}.`,
    why: 'It accepts writes from clients that are still connected to it. Its demotion deletes every write that the master lacks.',
    todo: master
      ? demote(node, master, snapshot)
      : 'Wait until the sentinels report a master, then run the doctor again.',
    about: [address],
  };
}

/** A demoted node discards its data. One that the sentinels do not know may have been accepting writes for a long time. */
function demote(node: NodeSnapshot, master: NodeSnapshot, snapshot: Snapshot): Advice {
  const hasData = keyCount(node) !== 0;
  const mustAsk = snapshot.unmonitored.includes(node) ? hasData : hasUnrelatedData(node, master);
  return {
    backup: hasData ? backupOf(node, snapshot) : undefined,
    text: `After a failover, the sentinels demote it within about 10 s. If they do not, make it a replica${hasData ? ' once the backup has succeeded' : ''}.`,
    question: mustAsk ? deletionQuestion(node) : undefined,
    commands: replicate([node], master),
    preconditions: [masterIsHealthy, sentinelsAgree],
  };
}
