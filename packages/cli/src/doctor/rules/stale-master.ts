import { formatAddress } from '@switchmaster/core';
import { type Advice, runAt } from '../advice.ts';
import { sharesReplicationId, keyCount, masterState, masterIsHealthy } from '../outage.ts';
import type { Finding, Rule } from '../rule.ts';
import { masterOf, type NodeSnapshot, replicasOf, type Snapshot } from '../snapshot.ts';
import { recoveryAdvice } from '../recovery-advice.ts';
import { count } from '../format.ts';

export const staleMaster: Rule = {
  name: 'stale-master',
  summary:
    'Nodes that say `master` though the sentinels name another one, and a master that does not say it.',
  check(snapshot) {
    const isWell = masterState(snapshot) === 'well';
    // In an outage, one of these nodes may be the real master.
    const stale = [...replicasOf(snapshot), ...(isWell ? snapshot.unmonitored : [])].filter(
      ({ role }) => role === 'master',
    );
    return [...aboutMaster(snapshot), ...stale.map((node) => aboutSecond(node, snapshot))];
  },
};

function aboutMaster(snapshot: Snapshot): Finding[] {
  const master = masterOf(snapshot);
  if (!master || masterState(snapshot) !== 'replica') return [];
  const where = formatAddress(master.address);
  const follows = master.replicates ? ` of ${formatAddress(master.replicates)}` : '';
  return [
    {
      severity: 'problem',
      what: `The sentinels name ${where} as the master, and it says it is a replica${follows}.`,
      why: 'Clients are led to a node that refuses their writes (READONLY).',
      todo: recoveryAdvice(snapshot),
      about: [where],
    },
  ];
}

function aboutSecond(node: NodeSnapshot, snapshot: Snapshot): Finding {
  const master = masterOf(snapshot);
  const current = master ? formatAddress(master.address) : 'another node';
  const where = formatAddress(node.address);
  return {
    severity: 'problem',
    what: `${where} says it is a master, while the sentinels name ${current}.`,
    why: 'It takes writes of whoever still is connected to it, and all of them are lost when it is demoted.',
    todo: master ? follow(node, master) : 'Wait until the sentinels name a master, and run this again.',
    about: [where],
  };
}

/** A demoted node drops its data. That is right for an old master, but not for the master of another deployment. */
function follow(node: NodeSnapshot, master: NodeSnapshot): Advice {
  const { host, port } = master.address;
  const keys = keyCount(node);
  const isStranger = keys !== 0 && !sharesReplicationId(node, master);
  const own = keys === undefined ? 'its own data' : `its own ${count(keys, 'key')}`;
  return {
    text: 'After a failover the sentinels demote it within ten seconds or so. If they do not, they cannot reach it: make it a replica.',
    question: isStranger
      ? `Does ${formatAddress(node.address)} belong to this deployment, and may ${own} go? It shares no history with the master, and may be that of another deployment.`
      : undefined,
    commands: runAt([node], ['REPLICAOF', host, port]),
    preconditions: [masterIsHealthy],
  };
}
